package hotline.line.planning;

import hotline.line.terms.AgreedLine;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * A flight's actual or possible crossing of a boundary line or corridor that the terms define.
 *
 * @param exact true if exact volumes show the crossing; false if the notice's extents only show
 *     that it is possible
 * @param atUs the earliest time of the crossing, in microseconds since 1970 UTC
 * @param leadTimeUs the time from the signing of the notice to the crossing; negative if the notice
 *     was signed afterwards
 */
public record LineCrossing(AgreedLine line, boolean exact, long atUs, long leadTimeUs) {
  private static final long MINUTE_US = 60_000_000;

  /**
   * Returns whether the notice was declared less far in advance of the crossing than the terms
   * require.
   */
  public boolean isDeclaredTooLate() {
    return leadTimeUs < line.crossingLeadUs();
  }

  /** Returns a description of the crossing that compares the required and actual lead times. */
  public Sentence describe() {
    String key =
        line.sort() == AgreedLine.Sort.CORRIDOR
            ? exact ? "crossing.uses" : "crossing.may-use"
            : exact ? "crossing.crosses" : "crossing.may-cross";
    Sentence crossing = Sentence.of(key, line.title());
    if (line.crossingLeadUs() == 0) {
      return crossing;
    }
    Duration requiredLead = Duration.of(line.crossingLeadUs(), ChronoUnit.MICROS);
    return leadTimeUs < 0
        ? Sentence.of("crossing.no-notice", crossing, requiredLead)
        : Sentence.of(
            isDeclaredTooLate() ? "crossing.late" : "crossing.in-time",
            crossing,
            requiredLead,
            Duration.of(leadTimeUs - leadTimeUs % leadTimeRoundingUnitUs(), ChronoUnit.MICROS));
  }

  /**
   * Returns the unit, in microseconds, to which the lead time is rounded down for display. It is a
   * minute, or a second if the lead time is less than a minute.
   */
  private long leadTimeRoundingUnitUs() {
    return leadTimeUs >= MINUTE_US ? MINUTE_US : 1_000_000;
  }
}
