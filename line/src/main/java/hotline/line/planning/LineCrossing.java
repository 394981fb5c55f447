package hotline.line.planning;

import hotline.line.terms.AgreedLine;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * A notice crosses, or may cross, an agreed line or corridor.
 *
 * @param exact whether exact volumes say so; false: the coarse cells allow it, no more is known
 * @param atUs when, at the earliest, µs since 1970 UTC
 * @param givenUs from the signing of the notice to then; negative if it was signed after
 */
public record LineCrossing(AgreedLine line, boolean exact, long atUs, long givenUs) {
  private static final long MINUTE_US = 60_000_000;

  /** Whether less notice was given than the terms ask for. */
  public boolean isLate() {
    return givenUs < line.crossingLeadUs();
  }

  /** For example {@code crosses the river: 10 min notice is asked, 4 min given: late}. */
  public Sentence words() {
    String key =
        line.sort() == AgreedLine.Sort.CORRIDOR
            ? exact ? "crossing.uses" : "crossing.may-use"
            : exact ? "crossing.crosses" : "crossing.may-cross";
    Sentence crossing = Sentence.of(key, line.title());
    if (line.crossingLeadUs() == 0) {
      return crossing;
    }
    Duration asked = Duration.of(line.crossingLeadUs(), ChronoUnit.MICROS);
    return givenUs < 0
        ? Sentence.of("crossing.no-notice", crossing, asked)
        : Sentence.of(
            isLate() ? "crossing.late" : "crossing.in-time",
            crossing,
            asked,
            Duration.of(givenUs - givenUs % minutes(), ChronoUnit.MICROS));
  }

  /** Whole minutes from one minute on; never rounded up. */
  private long minutes() {
    return givenUs >= MINUTE_US ? MINUTE_US : 1_000_000;
  }
}
