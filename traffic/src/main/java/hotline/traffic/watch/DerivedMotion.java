package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.report.AircraftLimits;
import org.jspecify.annotations.Nullable;

/**
 * How an aircraft moves by its places and heights alone, for values that no feed reports: some
 * aircraft never report a vertical rate, and one that hovers has no track.
 *
 * <p>Places and heights have steps, so they are compared with those of ten seconds or more ago, and
 * a height that has changed by less than {@link Snapshot#ON_LEVEL_FT} since has not changed. Not
 * thread-safe.
 */
final class DerivedMotion {
  private static final long LEAST_US = 10_000_000;
  private static final long MOST_US = 40_000_000;

  /** The sight that a new one is compared with. */
  private Tracker.@Nullable Sight before;

  /** The next sight to compare with, once it is {@link #LEAST_US} old. */
  private Tracker.@Nullable Sight next;

  /** The same with the unreported values that can be derived. */
  Tracker.Sight added(Tracker.Sight sight) {
    if (next == null || sight.timeUs() - next.timeUs() >= LEAST_US) {
      before = next;
      next = sight;
    }
    double knots = sight.knots();
    double degrees = sight.trackDegrees();
    double climbFpm = sight.climbFpm();
    if (!Double.isNaN(knots + degrees + climbFpm)) {
      return sight;
    }
    if (knots == 0) {
      degrees = 0;
    }
    Tracker.Sight from = before;
    if (from == null || sight.timeUs() - from.timeUs() > MOST_US) {
      return with(sight, knots, degrees, climbFpm);
    }
    double sinceS = (sight.timeUs() - from.timeUs()) / 1e6;
    double north =
        (sight.latDegrees() - from.latDegrees()) * Ellipsoid.northPerDegree(sight.latDegrees());
    double east =
        Snapshot.shortWay(sight.lngDegrees() - from.lngDegrees())
            * Ellipsoid.eastPerDegree(sight.latDegrees());
    double mps = Math.hypot(north, east) / sinceS;
    if (Double.isNaN(knots + degrees) && mps <= AircraftLimits.FASTEST_MPS) {
      knots = Double.isNaN(knots) ? mps * AircraftLimits.KNOTS_PER_MPS : knots;
      degrees = Math.toDegrees(Math.atan2(east, north));
    }
    double feet = sight.heightFt() - from.heightFt();
    if (Double.isNaN(climbFpm) && Math.abs(feet) <= Tracker.FASTEST_CLIMB_FPS * sinceS) {
      climbFpm = Math.abs(feet) < Snapshot.ON_LEVEL_FT ? 0 : feet / sinceS * 60;
    }
    return with(sight, knots, degrees, climbFpm);
  }

  private static Tracker.Sight with(
      Tracker.Sight sight, double knots, double trackDegrees, double climbFpm) {
    return new Tracker.Sight(
        sight.timeUs(),
        sight.latDegrees(),
        sight.lngDegrees(),
        sight.samePlace(),
        sight.heightFt(),
        knots,
        trackDegrees,
        climbFpm,
        sight.clearedFt());
  }
}
