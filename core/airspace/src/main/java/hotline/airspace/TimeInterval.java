package hotline.airspace;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A span of UTC, in microseconds since 1970-01-01T00:00Z without leap seconds.
 *
 * @param startUs the start of the interval, which must not be negative
 * @param endUs the end of the interval, which must be after the start and before the year 10000
 */
public record TimeInterval(long startUs, long endUs) {
  /** The latest valid instant: 9999-12-31T23:59:59.999999Z. */
  public static final long MAX_US = 253_402_300_799_999_999L;

  /** Rejects an empty interval, and one outside the years 1970 to 9999. */
  public TimeInterval {
    ValueChecks.requireValid(check(startUs, endUs));
  }

  /** Returns the reason why the times are not a valid interval, or empty if they are. */
  public static Optional<String> check(long startUs, long endUs) {
    if (startUs < 0 || endUs > MAX_US) {
      return Optional.of(
          "give times in the years 1970 to 9999, not %d to %d us".formatted(startUs, endUs));
    }
    if (startUs >= endUs) {
      return Optional.of(
          "give an end after the start, not %s after %s"
              .formatted(toInstant(endUs), toInstant(startUs)));
    }
    return Optional.empty();
  }

  private static Instant toInstant(long us) {
    return Instant.EPOCH.plus(us, ChronoUnit.MICROS);
  }

  /** Returns whether the two intervals overlap. Touching does not count. */
  public boolean overlaps(TimeInterval other) {
    return startUs < other.endUs && other.startUs < endUs;
  }

  /** Returns whether the two intervals overlap or touch. */
  public boolean meets(TimeInterval other) {
    return startUs <= other.endUs && other.startUs <= endUs;
  }

  /** Returns this interval, extended if necessary so that it ends after {@code timeUs}. */
  public TimeInterval including(long timeUs) {
    return new TimeInterval(
        Math.min(startUs, timeUs), Math.min(MAX_US, Math.max(endUs, timeUs + 1)));
  }

  /** Returns the intersection of the two intervals, or empty if they do not overlap. */
  public Optional<TimeInterval> common(TimeInterval other) {
    return overlaps(other)
        ? Optional.of(
            new TimeInterval(Math.max(startUs, other.startUs), Math.min(endUs, other.endUs)))
        : Optional.empty();
  }

  /**
   * Returns this interval extended at each end by {@code us}, which must not be negative. The
   * result is clamped to the range of valid times.
   */
  public TimeInterval widenedBy(long us) {
    if (us < 0) {
      throw new IllegalArgumentException("give a margin of 0 or more, not " + us + " us");
    }
    return new TimeInterval(
        Math.max(0, startUs - Math.min(us, startUs)), endUs + Math.min(us, MAX_US - endUs));
  }
}
