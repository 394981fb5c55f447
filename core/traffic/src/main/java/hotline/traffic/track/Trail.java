package hotline.traffic.track;

import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;

/**
 * The recent positions of one aircraft in one source, with the velocity and the scatter that they
 * imply. This class is not thread-safe.
 */
final class Trail {
  private static final double POSITION_TOLERANCE_M = 500;

  /** By how much the time of a position may be wrong. */
  private static final double TIMING_ERROR_S = 2;

  private static final double FAST_SOURCE_S = 7;
  private static final double ACCELERATION_MAX_MPS2 = 30;
  private static final double SPEED_GAIN_MAX_MPS = 50;
  private static final double SCATTER_MULTIPLE = 4;
  private static final double SCATTER_MAX_M = 1_000;
  private static final double SCATTER_SMOOTHING = 0.1;

  /** The velocity is derived over one to two times this period, once the trail is long enough. */
  private static final long BASELINE_US = 10_000_000;

  private static final long BASELINE_MIN_US = 2_000_000;
  private static final long BASELINE_SETTLED_US = 8_000_000;
  private static final long BASELINE_MAX_US = 40_000_000;

  private Place place;
  private double latDegrees;
  private double lngDegrees;
  private long timeUs;
  private double eastMetresPerDegree;

  // The start of the baseline, and the position that replaces it once it is old enough.
  private double referenceLat;
  private double referenceLng;
  private long referenceUs;
  private double nextReferenceLat;
  private double nextReferenceLng;
  private long nextReferenceUs;

  private long baselineUs;
  private double eastMps = Double.NaN;
  private double northMps = Double.NaN;
  private double scatterM;
  private long movedUs;
  private long length = 1;

  Trail(Place first, long firstUs) {
    place = first;
    timeUs = firstUs;
    movedUs = firstUs;
    moveTo(first);
    shiftReferences();
    shiftReferences();
  }

  private void moveTo(Place to) {
    place = to;
    latDegrees = to.latNanodegrees() * 1e-9;
    lngDegrees = to.lngNanodegrees() * 1e-9;
    eastMetresPerDegree = Kinematics.eastMetresPerDegree(latDegrees);
  }

  private void shiftReferences() {
    referenceLat = nextReferenceLat;
    referenceLng = nextReferenceLng;
    referenceUs = nextReferenceUs;
    nextReferenceLat = latDegrees;
    nextReferenceLng = lngDegrees;
    nextReferenceUs = timeUs;
  }

  /** Returns whether a position exactly repeats the last one. */
  boolean endsAt(Place other) {
    return other.latNanodegrees() * 1e-9 == latDegrees
        && other.lngNanodegrees() * 1e-9 == lngDegrees;
  }

  /** Returns how far a position lies east of the last one. */
  double eastM(Place to) {
    return Kinematics.wrap(to.lngNanodegrees() * 1e-9 - lngDegrees) * eastMetresPerDegree;
  }

  /** Returns how far a position lies north of the last one. */
  double northM(Place to) {
    return (to.latNanodegrees() * 1e-9 - latDegrees) * Kinematics.METRES_PER_DEGREE;
  }

  /**
   * Returns the distance of a position from where the aircraft is expected. Of the reported and the
   * derived velocity, the one that fits better is used, because either can be wrong.
   */
  double residualM(Place to, long atUs, ReportedValues values) {
    double seconds = (atUs - timeUs) / 1e6;
    double east = eastM(to);
    double north = northM(to);
    double byDerived = Kinematics.length(east - eastMps * seconds, north - northMps * seconds);
    double byReported =
        Kinematics.length(
            east - values.eastMps(timeUs) * seconds, north - values.northMps(timeUs) * seconds);
    if (Double.isNaN(byDerived)) {
      return Double.isNaN(byReported) ? Kinematics.length(east, north) : byReported;
    }
    return byReported < byDerived ? byReported : byDerived;
  }

  /**
   * Returns whether a position continues the trail. Any aircraft must be able to reach it. If the
   * velocity is known, this aircraft must also be able to reach it by manoeuvring.
   */
  boolean isContinuedBy(Place to, long atUs, double residualM, ReportedValues values) {
    double seconds = Math.abs(atUs - timeUs) / 1e6;
    if (Kinematics.length(eastM(to), northM(to))
        > POSITION_TOLERANCE_M + AircraftLimits.FASTEST_MPS * seconds) {
      return false;
    }
    if (residualM <= POSITION_TOLERANCE_M
        || seconds * 1e6 > Tracks.LOST_US
        || Double.isNaN(eastMps)) {
      return true;
    }
    if (Double.isNaN(values.eastMps(timeUs))) {
      // The derived velocity lags in a turn, so it only reveals the outliers of a fast source.
      return !isVelocitySettled()
          || seconds > FAST_SOURCE_S
          || residualM <= POSITION_TOLERANCE_M + 2 * scatterM + (seconds + 1) * speedMps() / 2;
    }
    double speedMps = Math.max(speedMps(), values.knots(timeUs) * AircraftLimits.MPS_PER_KNOT);
    double manoeuvreM =
        seconds * Math.min(ACCELERATION_MAX_MPS2 * seconds / 2, 2 * speedMps + SPEED_GAIN_MAX_MPS);
    return residualM
        <= POSITION_TOLERANCE_M
            + TIMING_ERROR_S * speedMps
            + SCATTER_MULTIPLE * scatterM
            + manoeuvreM;
  }

  /** Appends a position that is newer than the last one. */
  void add(Place to, long atUs, double residualM) {
    if (isVelocitySettled() && atUs - timeUs <= Tracks.HELD_US) {
      scatterM += SCATTER_SMOOTHING * (Math.min(residualM, SCATTER_MAX_M) - scatterM);
    }
    movedUs = endsAt(to) ? movedUs : atUs;
    timeUs = atUs;
    moveTo(to);
    length++;
    if (atUs - nextReferenceUs >= BASELINE_US) {
      shiftReferences();
      if (atUs - referenceUs > BASELINE_MAX_US) {
        shiftReferences();
      }
    }
    baselineUs = atUs - referenceUs;
    double seconds = baselineUs < BASELINE_MIN_US ? Double.NaN : baselineUs / 1e6;
    eastMps = Kinematics.wrap(lngDegrees - referenceLng) * eastMetresPerDegree / seconds;
    northMps = (latDegrees - referenceLat) * Kinematics.METRES_PER_DEGREE / seconds;
  }

  Place place() {
    return place;
  }

  long timeUs() {
    return timeUs;
  }

  /** Returns for how long the last position has been repeated exactly, and so may be stale. */
  double frozenS() {
    return (timeUs - movedUs) / 1e6;
  }

  /** Returns the number of positions that have been added. */
  long length() {
    return length;
  }

  /** Returns the mean distance of recent positions from where they were expected. */
  double scatterM() {
    return scatterM;
  }

  /** Returns whether the velocity spans enough time to predict from. */
  boolean isVelocitySettled() {
    return baselineUs >= BASELINE_SETTLED_US && speedMps() <= AircraftLimits.FASTEST_MPS;
  }

  double eastMps() {
    return eastMps;
  }

  double northMps() {
    return northMps;
  }

  double speedMps() {
    return Kinematics.length(eastMps, northMps);
  }
}
