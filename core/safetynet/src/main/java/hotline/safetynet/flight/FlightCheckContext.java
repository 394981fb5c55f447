package hotline.safetynet.flight;

import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.conformance.Tolerance;
import hotline.traffic.track.Track;
import java.util.List;
import java.util.function.Predicate;

/**
 * What all flights of one conformance check have in common.
 *
 * @param nowUs the present time on the clock of the tracks
 * @param clockOffsetUs what must be added to a time on that clock to obtain UTC
 * @param isEndangered tests whether an aircraft is in an alarm that has not ended
 */
record FlightCheckContext(
    ConformanceLimits limits,
    long datumMarginFt,
    long nowUs,
    long clockOffsetUs,
    Predicate<Strip> isEndangered) {
  private static final long DAY_US = 86_400_000_000L;

  /** Returns volumes with their times on the clock of the tracks. */
  List<Volume> onTrackClock(List<Volume> volumes) {
    return clockOffsetUs == 0
        ? volumes
        : volumes.stream()
            .map(each ->
                new Volume(
                    each.footprint(),
                    each.heights(),
                    new TimeInterval(
                        each.times().startUs() - clockOffsetUs,
                        each.times().endUs() - clockOffsetUs)))
            .toList();
  }

  /**
   * Returns the tolerance for a track, whose position may be as old as its feed's timestamps say.
   */
  Tolerance toleranceFor(Track track) {
    Tolerance usual = limits.tolerance();
    return new Tolerance(
        usual.horizontalMm(),
        usual.verticalFeet(),
        Math.min(usual.timeUs() + track.assessment().delayUs(), DAY_US));
  }
}
