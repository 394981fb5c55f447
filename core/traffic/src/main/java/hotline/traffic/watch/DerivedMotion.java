package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.report.AircraftLimits;
import org.jspecify.annotations.Nullable;

/**
 * Derives speed, track and vertical rate from successive positions and heights when no feed reports
 * them. Some aircraft never report a vertical rate, and a hovering aircraft has no track.
 *
 * <p>Positions and heights are quantised, so they are compared with values at least ten seconds
 * old, and a change in height of less than {@link AircraftSnapshot#LEVEL_TOLERANCE_FT} is ignored.
 * This class is not thread-safe.
 */
final class DerivedMotion {
  private static final long COMPARISON_AGE_MIN_US = 10_000_000;
  private static final long COMPARISON_AGE_MAX_US = 40_000_000;

  /** The earlier observation with which a new one is compared. */
  private Tracker.@Nullable Observation referenceObservation;

  /**
   * The observation that replaces {@link #referenceObservation} once it is {@link
   * #COMPARISON_AGE_MIN_US} old.
   */
  private Tracker.@Nullable Observation nextReferenceObservation;

  private long nextReferenceUs;

  /**
   * Returns the observation with its missing values filled in, where they can be derived.
   *
   * @param isSlow whether the source is slow, so that its previous report counts however old it is
   */
  Tracker.Observation withDerivedValues(Tracker.Observation observation, boolean isSlow) {
    if (nextReferenceObservation == null
        || observation.timeUs() - nextReferenceUs >= COMPARISON_AGE_MIN_US) {
      referenceObservation = nextReferenceObservation;
      nextReferenceObservation = observation;
      nextReferenceUs = observation.timeUs();
    }
    double knots = observation.speedKnots();
    double degrees = observation.trackDegrees();
    double climbFpm = observation.climbFpm();
    if (!Double.isNaN(knots + degrees + climbFpm)) {
      return observation;
    }
    if (knots == 0) {
      degrees = 0;
    }
    Tracker.Observation from = referenceObservation;
    if (from == null || (!isSlow && observation.timeUs() - from.timeUs() > COMPARISON_AGE_MAX_US)) {
      return withMotion(observation, knots, degrees, climbFpm);
    }
    double sinceS = (observation.timeUs() - from.timeUs()) / 1e6;
    double north =
        (observation.latDegrees() - from.latDegrees())
            * Ellipsoid.northPerDegree(observation.latDegrees());
    double east =
        AircraftSnapshot.wrapLongitude(observation.lngDegrees() - from.lngDegrees())
            * Ellipsoid.eastPerDegree(observation.latDegrees());
    double mps = Math.hypot(north, east) / sinceS;
    if (Double.isNaN(knots + degrees) && mps <= AircraftLimits.FASTEST_MPS) {
      knots = Double.isNaN(knots) ? mps * AircraftLimits.KNOTS_PER_MPS : knots;
      degrees = Math.toDegrees(Math.atan2(east, north));
    }
    double feet = observation.heightFt() - from.heightFt();
    if (Double.isNaN(climbFpm) && Math.abs(feet) <= Tracker.MAX_VERTICAL_RATE_FPS * sinceS) {
      climbFpm = Math.abs(feet) < AircraftSnapshot.LEVEL_TOLERANCE_FT ? 0 : feet / sinceS * 60;
    }
    return withMotion(observation, knots, degrees, climbFpm);
  }

  private static Tracker.Observation withMotion(
      Tracker.Observation observation, double knots, double trackDegrees, double climbFpm) {
    return new Tracker.Observation(
        observation.timeUs(),
        observation.latDegrees(),
        observation.lngDegrees(),
        observation.isPositionRepeated(),
        observation.heightFt(),
        knots,
        trackDegrees,
        climbFpm,
        observation.clearedFt());
  }
}
