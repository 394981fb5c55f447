package hotline.flight;

import hotline.airspace.Extent;
import hotline.airspace.TimeInterval;
import java.util.List;

/**
 * The range of delays with which an aircraft may fly its volumes. Times are in microseconds, and an
 * early aircraft has a negative delay.
 */
public record Timing(long earliestUs, long latestUs) {
  /** The timing of an aircraft that flies as declared. */
  public static final Timing DECLARED = exactly(0);

  /** How long before its take-off a flight may be activated, for example while it taxis. */
  public static final long TAXI_MAX_US = 15 * 60_000_000L;

  public static Timing exactly(long delayUs) {
    return new Timing(delayUs, delayUs);
  }

  /**
   * Returns the timing of a flight that was reported as flying with a delay in the given range. An
   * aircraft that is reported early may still be on the ground.
   */
  public static Timing ofReport(long earliestUs, long latestUs) {
    return new Timing(earliestUs, latestUs < 0 ? Math.min(0, latestUs + TAXI_MAX_US) : latestUs);
  }

  public boolean isAsDeclared() {
    return equals(DECLARED);
  }

  /** Returns this timing and the declared one, at both of which a flight is protected. */
  public List<Timing> withDeclared() {
    return isAsDeclared() ? List.of(DECLARED) : List.of(DECLARED, this);
  }

  /** Returns the delays of an aircraft with this timing, as seen from one with another timing. */
  public Timing relativeTo(Timing other) {
    return new Timing(earliestUs - other.latestUs, latestUs - other.earliestUs);
  }

  Timing plus(long delayUs) {
    return new Timing(earliestUs + delayUs, latestUs + delayUs);
  }

  /** Returns the period in which the aircraft may fly what was declared for the given period. */
  public TimeInterval applyTo(TimeInterval times) {
    long startUs = Math.clamp(times.startUs() + earliestUs, 0, TimeInterval.MAX_US - 1);
    return new TimeInterval(
        startUs, Math.clamp(times.endUs() + latestUs, startUs + 1, TimeInterval.MAX_US));
  }

  /** Works like {@link #applyTo(TimeInterval)} for each of some extents. */
  public List<Extent> applyTo(List<Extent> extents) {
    return extents.stream()
        .map(each -> new Extent(each.cells(), each.heights(), applyTo(each.times())))
        .toList();
  }
}
