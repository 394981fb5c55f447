package hotline.api.view.casefile;

import hotline.api.view.Views;
import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Views of the line's statistics. See {@link Views} for the units. */
public final class StatisticViews {
  private StatisticViews() {}

  /**
   * Statistics of the line. They are computed from the record alone, so they are the same at every
   * node.
   *
   * @param entries the number of entries that they cover
   */
  public record Statistics(
      long entries, List<AnswerTimes> answers, List<WeekCount> weeks, List<PlaceCount> places) {}

  /**
   * One party's response times, in milliseconds, for one kind of message.
   *
   * @param count the number of messages that it has answered
   * @param unanswered the number of messages that it has not answered
   */
  public record AnswerTimes(
      String party,
      String kind,
      long count,
      long unanswered,
      @Nullable Long medianMs,
      @Nullable Long p90Ms) {}

  /**
   * One party's numbers of flights, late declarations and breach claims in one week, such as {@code
   * 2026-W47}.
   *
   * @param notices the total number of declared flights, against which the other counts can be
   *     compared
   * @param lateNotices flights declared with less advance notice than the terms require
   * @param crossings flights whose approximate extent may cross an agreed boundary line or use a
   *     corridor
   * @param lateCrossings crossings declared with less advance notice than that boundary line
   *     requires
   * @param missedChecks line checks that were not answered within the interval in the terms
   * @param breachesClaimed breach claims against this party, including those since withdrawn
   * @param flown how many of the flights were activated, and what became of their conflicts
   */
  public record WeekCount(
      String week,
      String party,
      long notices,
      long lateNotices,
      long crossings,
      long lateCrossings,
      long missedChecks,
      long breachesClaimed,
      long breachesAccepted,
      long breachesDisputed,
      long breachesWithdrawn,
      FlightOutcomes flown) {}

  /**
   * What became of one party's flights of one week. Each pair of conflicting flights counts once,
   * with its latest result.
   *
   * @param activated the flights that the party has activated
   * @param wilco the conflicts that it answered with WILCO
   * @param unable the conflicts that it answered with UNABLE
   * @param arranged the conflicts for which a proposal of either party was agreed
   * @param overtaken the requests to move that an amendment overtook before they were answered
   * @param disputes the disputes of its flights, counting each flight once for each disputing party
   */
  public record FlightOutcomes(
      long activated, long wilco, long unable, long arranged, long overtaken, long disputes) {}

  /**
   * The numbers of one party's notices, and of breach claims against it, in one area. The area is
   * either a zone, or the surroundings of a reference point in the terms.
   */
  public record PlaceCount(Sentence place, String party, long notices, long breachesClaimed) {}
}
