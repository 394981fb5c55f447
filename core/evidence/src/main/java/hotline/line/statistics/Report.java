package hotline.line.statistics;

import hotline.line.body.Kind;
import java.util.List;

/**
 * The statistics for a range of weeks.
 *
 * @param asOfUs the time up to which missed line checks are counted
 * @param activities the counts by week, place and party, without empty rows
 * @param answers the answer times by kind of message and addressed party, over the whole range
 * @param answersByWeek the answer times for each week
 * @param checks the line checks by week and party
 * @param conflicts the answers to conflicts, and the disputes, by week and party
 */
public record Report(
    long asOfUs,
    List<Activity> activities,
    List<Answers> answers,
    List<WeeklyAnswers> answersByWeek,
    List<Checks> checks,
    List<Conflicts> conflicts) {
  public Report {
    activities = List.copyOf(activities);
    answers = List.copyOf(answers);
    answersByWeek = List.copyOf(answersByWeek);
    checks = List.copyOf(checks);
    conflicts = List.copyOf(conflicts);
  }

  /**
   * The counts of a party's notices and alleged breaches for one week and place.
   *
   * @param week the week in which the flight starts, or in which the breach began according to its
   *     claimant
   */
  public record Activity(Week week, CountedPlace place, String party, PartyCounts figures) {}

  /**
   * How quickly a party answered, measured from the signing of a message to the signing of its
   * final answer, each by its signer's clock.
   *
   * @param asked the number of messages of this kind addressed to the party
   * @param answered the number with a final answer; unanswered messages do not affect the times
   * @param medianMs the median answer time; at most 1/64 too high, and never too low
   * @param ninetyMs the 90th percentile of the answer times, with the same accuracy
   */
  public record Answers(
      Kind kind, String party, long asked, long answered, long medianMs, long ninetyMs) {}

  /** The answer times for the messages signed in one week. */
  public record WeeklyAnswers(Week week, Answers answers) {}

  /**
   * A party's line checks in one week.
   *
   * @param proven the number of checks that it answered
   * @param missed the number of times that the interval required by the terms passed without an
   *     answer
   */
  public record Checks(Week week, String party, long proven, long missed) {}

  /**
   * How a party has answered the conflicts of its flights of one week. Each pair of flights counts
   * once, with its latest result.
   *
   * @param arranged the pairs for which a proposal of either party was answered AFFIRM in time
   * @param overtaken the pairs for which an amendment has overtaken an unanswered request to move
   * @param disputes the disputes of its flights, counting each flight once for each disputing party
   */
  public record Conflicts(
      Week week,
      String party,
      long wilco,
      long unable,
      long arranged,
      long overtaken,
      long disputes) {}
}
