package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.report.AircraftLimits;
import org.jspecify.annotations.Nullable;

/**
 * Derives speed, track and vertical rate from successive positions and heights when no feed reports
 * them. Some aircraft never report a vertical rate, and a hovering aircraft has no track.
 *
 * <p>Positions and heights are quantised, so they are compared with values at least ten seconds
 * old, and a change in height of less than {@link Snapshot#ON_LEVEL_FT} is ignored. This class is
 * not thread-safe.
 */
final class DerivedMotion {
  private static final long BASELINE_MIN_US = 10_000_000;
  private static final long BASELINE_MAX_US = 40_000_000;

  /** The earlier observation with which a new one is compared. */
  private Tracker.@Nullable Sight before;

  /** The observation that replaces {@link #before} once it is {@link #BASELINE_MIN_US} old. */
  private Tracker.@Nullable Sight next;

  /** Returns the observation with its missing values filled in, where they can be derived. */
  Tracker.Sight withDerivedValues(Tracker.Sight sight) {
    if (next == null || sight.timeUs() - next.timeUs() >= BASELINE_MIN_US) {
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
    if (from == null || sight.timeUs() - from.timeUs() > BASELINE_MAX_US) {
      return with(sight, knots, degrees, climbFpm);
    }
    double sinceS = (sight.timeUs() - from.timeUs()) / 1e6;
    double north =
        (sight.latDegrees() - from.latDegrees()) * Ellipsoid.northPerDegree(sight.latDegrees());
    double east =
        Snapshot.wrapLongitude(sight.lngDegrees() - from.lngDegrees())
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
