package hotline.node.api;

import hotline.text.Sentence;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Views of own aircraft and their notices. */
public final class ConformanceViews {
  private ConformanceViews() {}

  /**
   * Where another party's aircraft is that does not fly as declared, as that party tells it.
   *
   * @param at when it was there, by that party's traffic
   * @param words place, level, track and speed in one line
   */
  public record Seen(Instant at, Views.Place place, Sentence words) {}

  /**
   * The identifiers of a notice's aircraft; private to this party.
   *
   * @param callsign as it is transmitted; else the label of the notice is it
   * @param address transponder address, six hex digits
   * @param squawk four octal digits, of one aircraft alone
   * @param track a track of this node, which then comes first
   */
  public record FlownBy(
      @Nullable String callsign,
      @Nullable String address,
      @Nullable String squawk,
      @Nullable String track) {}

  /**
   * One own notice and the aircraft that flies it.
   *
   * @param entity the notice
   * @param label private label of the notice
   * @param aircraft the track that flies it; null if none is known
   * @param matchedBy null without a track
   * @param since since when that holds, by the time of the traffic
   * @param outsideMm from the nearest volume in plan; with it the next two, from the same volume
   * @param outsideFt from its heights; null if nothing can be said of the height
   * @param outsideMs after its end; before its start if negative
   * @param datumsDiffer whether the height was held against a band of the other datum, by the
   *     margin of the terms
   * @param leavesInS seconds until it leaves, straight on; null if that is not foreseen
   * @param proposal the state that an officer should send: {@code ACTIVATED NONCONFORMING
   *     CONTINGENT}
   * @param words all that in one sentence
   */
  public record Flight(
      String entity,
      String reference,
      int version,
      NoticeStatus noticeState,
      @Nullable String label,
      FlownBy flownBy,
      TrafficViews.@Nullable Aircraft aircraft,
      @Nullable MatchedBy matchedBy,
      ConformanceState state,
      Instant since,
      @Nullable Long outsideMm,
      @Nullable Long outsideFt,
      @Nullable Long outsideMs,
      boolean datumsDiffer,
      @Nullable Integer leavesInS,
      @Nullable NoticeStatus proposal,
      Sentence words) {}
}
