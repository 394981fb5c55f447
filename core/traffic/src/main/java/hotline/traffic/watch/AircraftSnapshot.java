package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.traffic.separation.RelativeMotion;
import org.jspecify.annotations.Nullable;

/**
 * The estimated state of one aircraft at one instant, used as the input for prediction.
 *
 * @param latDegrees the W84 latitude
 * @param lngDegrees the W84 longitude
 * @param heightFt the pressure altitude, or the geometric height if {@code geometricOnly}
 * @param speedMps the ground speed
 * @param trackRadians the ground track, clockwise from true north
 * @param climbFps the reported vertical rate, in feet per second
 * @param filteredClimbFps the filtered vertical rate, which is 0 if recent heights show level
 *     flight
 * @param turnRadiansPerS the recent rate of turn, clockwise; 0 if unknown
 * @param clearedFt the cleared or selected pressure altitude; NaN if unknown
 * @param declaredPath its future path according to its declaration; null if it follows none
 * @param geometricOnly whether the aircraft reports no pressure altitude
 * @param geometricOffsetFt the geometric height minus {@code heightFt}; NaN if it reports none. If
 *     {@code geometricOnly} is set too, the height is an altitude corrected for QNH. It is infinite
 *     if the aircraft reports no height at all, in which case {@code heightFt} has no meaning
 * @param eastMps the eastward part of the ground speed, which is stored because it is costly to
 *     compute
 * @param northMps the northward part
 */
record AircraftSnapshot(
    double latDegrees,
    double lngDegrees,
    double heightFt,
    double speedMps,
    double trackRadians,
    double climbFps,
    double filteredClimbFps,
    double turnRadiansPerS,
    double clearedFt,
    LevelHistory levelHistory,
    @Nullable DeclaredPathSamples declaredPath,
    boolean geometricOnly,
    double geometricOffsetFt,
    double eastMps,
    double northMps) {
  /**
   * Information derived from earlier reports.
   *
   * @param lastLevelFt the height at which the aircraft last flew level; NaN if it has not
   * @param oddLevelPreference how strongly aircraft in its direction prefer odd levels here; see
   *     {@link CruisingLevelStatistics}
   */
  record LevelHistory(double lastLevelFt, double oddLevelPreference) {
    static final LevelHistory NONE = new LevelHistory(Double.NaN, 0);
  }

  /** The assumed vertical rate of an aircraft that leaves its level: 1,500 ft/min. */
  static final double LEVEL_DEPARTURE_RATE_FPS = 1_500 / 60.0;

  /**
   * An aircraft within this distance of a level counts as being at it, because reported heights
   * jitter by 100 ft.
   */
  static final double LEVEL_TOLERANCE_FT = 200;

  /** Creates a snapshot, and computes the parts of its ground speed. */
  AircraftSnapshot(
      double latDegrees,
      double lngDegrees,
      double heightFt,
      double speedMps,
      double trackRadians,
      double climbFps,
      double filteredClimbFps,
      double turnRadiansPerS,
      double clearedFt,
      LevelHistory levelHistory,
      @Nullable DeclaredPathSamples declaredPath,
      boolean geometricOnly,
      double geometricOffsetFt) {
    this(
        latDegrees,
        lngDegrees,
        heightFt,
        speedMps,
        trackRadians,
        climbFps,
        filteredClimbFps,
        turnRadiansPerS,
        clearedFt,
        levelHistory,
        declaredPath,
        geometricOnly,
        geometricOffsetFt,
        speedMps * Math.sin(trackRadians),
        speedMps * Math.cos(trackRadians));
  }

  /** Creates a snapshot without a declared path, trend or geometric height. */
  AircraftSnapshot(
      double latDegrees,
      double lngDegrees,
      double heightFt,
      double speedMps,
      double trackRadians,
      double climbFps,
      double filteredClimbFps,
      double turnRadiansPerS,
      double clearedFt) {
    this(
        latDegrees,
        lngDegrees,
        heightFt,
        speedMps,
        trackRadians,
        climbFps,
        filteredClimbFps,
        turnRadiansPerS,
        clearedFt,
        LevelHistory.NONE,
        null,
        false,
        Double.NaN);
  }

  /** Returns a copy with the given declared path. */
  AircraftSnapshot withDeclaredPath(@Nullable DeclaredPathSamples by) {
    if (by == null && declaredPath == null) {
      return this;
    }
    return new AircraftSnapshot(
        latDegrees,
        lngDegrees,
        heightFt,
        speedMps,
        trackRadians,
        climbFps,
        filteredClimbFps,
        turnRadiansPerS,
        clearedFt,
        levelHistory,
        by,
        geometricOnly,
        geometricOffsetFt,
        eastMps,
        northMps);
  }

  /** Returns a copy with another height and height reference. */
  AircraftSnapshot withHeight(double feet, boolean onlyGeometric, double offsetFt) {
    return new AircraftSnapshot(
        latDegrees,
        lngDegrees,
        feet,
        speedMps,
        trackRadians,
        climbFps,
        filteredClimbFps,
        turnRadiansPerS,
        clearedFt,
        levelHistory,
        declaredPath,
        onlyGeometric,
        offsetFt,
        eastMps,
        northMps);
  }

  AircraftSnapshot withoutHeight() {
    return withHeight(heightFt, true, Double.POSITIVE_INFINITY);
  }

  boolean hasNoHeight() {
    return Double.isInfinite(geometricOffsetFt);
  }

  private boolean hasOnlyQnhAltitude() {
    return geometricOnly && Double.isNaN(geometricOffsetFt);
  }

  /** Returns how the heights of the two aircraft can be compared. */
  HeightBasis heightBasisWith(AircraftSnapshot other) {
    if (!geometricOnly && !other.geometricOnly) {
      return HeightBasis.PRESSURE;
    }
    if (hasNoHeight() || other.hasNoHeight()) {
      return HeightBasis.UNKNOWN;
    }
    return Double.isNaN(geometricOffsetFt + other.geometricOffsetFt)
            && !(hasOnlyQnhAltitude() && other.hasOnlyQnhAltitude())
        ? HeightBasis.MIXED
        : HeightBasis.GEOMETRIC;
  }

  /** Returns what must be added to this height to compare it with that of the other aircraft. */
  double heightOffsetToFt(AircraftSnapshot other) {
    if (hasNoHeight() || other.hasNoHeight()) {
      return other.heightFt - heightFt;
    }
    return heightBasisWith(other) == HeightBasis.GEOMETRIC && !hasOnlyQnhAltitude()
        ? geometricOffsetFt - other.geometricOffsetFt
        : 0;
  }

  /**
   * Converts a geometric height into the other aircraft's pressure height, if that aircraft reports
   * both. Their difference is then the geometric one, and the other's flight levels stay valid.
   */
  AircraftSnapshot withHeightAlignedTo(AircraftSnapshot other) {
    if (hasNoHeight()) {
      return withHeight(other.heightFt, true, geometricOffsetFt);
    }
    double shiftFt = geometricOnly && !other.hasNoHeight() ? heightOffsetToFt(other) : 0;
    return shiftFt == 0 ? this : withHeight(heightFt + shiftFt, true, -shiftFt);
  }

  AircraftState toAircraftState(String id) {
    double geometricFt = hasOnlyQnhAltitude() ? heightFt : heightFt + geometricOffsetFt;
    return new AircraftState(
        id,
        Math.clamp(latDegrees, -90, 90),
        lngDegrees,
        geometricOnly ? Double.NaN : heightFt,
        hasNoHeight() ? Double.NaN : geometricFt,
        eastMps(),
        northMps(),
        filteredClimbFps);
  }

  /** Returns a copy whose declared path is marked as this party's own, or as another party's. */
  AircraftSnapshot withOwnDeclaration(boolean own) {
    return declaredPath == null || declaredPath.isOwnDeclaration() == own
        ? this
        : withDeclaredPath(declaredPath.withOwnDeclaration(own));
  }

  /** Returns whether the aircraft is level but cleared to another level. */
  boolean isClearedToLeaveLevel() {
    return filteredClimbFps == 0 && Math.abs(clearedFt - heightFt) > LEVEL_TOLERANCE_FT;
  }

  /** Returns whether the aircraft is climbing or descending towards its cleared level. */
  boolean isMovingToClearedLevel() {
    return filteredClimbFps != 0
        && (clearedFt - heightFt) * Math.signum(filteredClimbFps) > LEVEL_TOLERANCE_FT;
  }

  /**
   * Returns the signed vertical rate that the aircraft has, or is expected to have when it leaves
   * its level.
   */
  double intendedClimbFps() {
    return isClearedToLeaveLevel()
        ? Math.copySign(LEVEL_DEPARTURE_RATE_FPS, clearedFt - heightFt)
        : filteredClimbFps;
  }

  /**
   * Returns this state extrapolated in a straight line by the given time, without its declared
   * path.
   */
  AircraftSnapshot extrapolatedBy(double seconds) {
    return extrapolatedBy(
        seconds, Ellipsoid.northPerDegree(latDegrees), Ellipsoid.eastPerDegree(latDegrees));
  }

  /** Returns the same, given the lengths of a degree at this state's latitude. */
  AircraftSnapshot extrapolatedBy(double seconds, double northPerDegreeM, double eastPerDegreeM) {
    return new AircraftSnapshot(
        latDegrees + seconds * northMps / northPerDegreeM,
        lngDegrees + seconds * eastMps / eastPerDegreeM,
        heightFt + seconds * filteredClimbFps,
        speedMps,
        trackRadians,
        climbFps,
        filteredClimbFps,
        turnRadiansPerS,
        clearedFt,
        levelHistory,
        null,
        geometricOnly,
        geometricOffsetFt,
        eastMps,
        northMps);
  }

  /**
   * A declared path that deviates from straight flight by at most this distance is treated as
   * straight.
   */
  static final double STRAIGHT_PATH_TOLERANCE_M = 200;

  /** Returns whether the aircraft has a declared path that is not straight. */
  boolean hasCurvedDeclaredPath() {
    return declaredPath != null && declaredPath.deviatesFromStraightFlight(eastMps(), northMps());
  }

  /** Returns the maximum ground distance that the aircraft may cover in the given time. */
  double maxTravelDistanceM(double seconds) {
    double straight = speedMps * seconds;
    return declaredPath == null ? straight : DeclaredWay.maxTravelDistanceM(straight);
  }

  /** Returns the maximum change in height in the given time. */
  double maxHeightChangeFt(double seconds) {
    double climbs = Math.abs(intendedClimbFps()) * seconds;
    return declaredPath == null ? climbs : Math.max(climbs, declaredPath.maxDeviationFt(heightFt));
  }

  /**
   * Returns the offset from the other aircraft to this one, in metres east and north. It uses a
   * plane at their mean latitude, whose error is below 0.1 % within 100 km and below 60° of
   * latitude.
   */
  double[] horizontalOffsetFrom(AircraftSnapshot other) {
    double middle = (latDegrees + other.latDegrees) / 2;
    return new double[] {
      wrapLongitude(lngDegrees - other.lngDegrees) * Ellipsoid.eastPerDegree(middle),
      (latDegrees - other.latDegrees) * Ellipsoid.northPerDegree(middle)
    };
  }

  /**
   * Returns this aircraft's straight-line motion relative to the other, in the plane of {@link
   * #horizontalOffsetFrom}.
   */
  RelativeMotion relativeTo(AircraftSnapshot other) {
    double[] apart = horizontalOffsetFrom(other);
    return new RelativeMotion(
        apart[0],
        apart[1],
        eastMps() - other.eastMps(),
        northMps() - other.northMps(),
        heightFt - other.heightFt,
        filteredClimbFps - other.filteredClimbFps);
  }

  /** Wraps a difference of longitudes into the range −180° to 180°. */
  static double wrapLongitude(double lngDegrees) {
    return lngDegrees > 180 ? lngDegrees - 360 : lngDegrees < -180 ? lngDegrees + 360 : lngDegrees;
  }
}
