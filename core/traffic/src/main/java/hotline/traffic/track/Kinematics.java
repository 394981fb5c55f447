package hotline.traffic.track;

import hotline.traffic.report.Place;

/**
 * The position and velocity of an aircraft at one instant, according to one source. Unknown values
 * are NaN.
 *
 * @param pressureFt the pressure altitude
 * @param geometricFt the height above the W84 ellipsoid
 * @param climbFps the vertical rate in feet per second; 0 if unknown
 * @param scatterM by how much the source's positions ordinarily stray
 */
public record Kinematics(
    double latDegrees,
    double lngDegrees,
    double pressureFt,
    double geometricFt,
    double eastMps,
    double northMps,
    double climbFps,
    double scatterM) {
  /** The length of a degree on a sphere. Its error of up to 0.6% does not matter to comparisons. */
  static final double METRES_PER_DEGREE = 111_195;

  /** Returns whether the horizontal velocity is known. */
  public boolean hasVelocity() {
    return !Double.isNaN(eastMps + northMps);
  }

  /** Returns the ground speed, or 0 if it is unknown. */
  public double speedMps() {
    return hasVelocity() ? length(eastMps, northMps) : 0;
  }

  /** Returns the state after straight flight for the given time. */
  public Kinematics after(double seconds) {
    double northM = hasVelocity() ? northMps * seconds : 0;
    double eastM = hasVelocity() ? eastMps * seconds : 0;
    return new Kinematics(
        Math.clamp(latDegrees + northM / METRES_PER_DEGREE, -90, 90),
        wrap(lngDegrees + eastM / eastMetresPerDegree(latDegrees)),
        pressureFt + climbFps * seconds,
        geometricFt + climbFps * seconds,
        eastMps,
        northMps,
        climbFps,
        scatterM);
  }

  /** Returns this state with a larger scatter, which allows for a further error. */
  Kinematics widenedBy(double errorM) {
    return new Kinematics(
        latDegrees,
        lngDegrees,
        pressureFt,
        geometricFt,
        eastMps,
        northMps,
        climbFps,
        scatterM + errorM);
  }

  Kinematics withHeights(double newPressureFt, double newGeometricFt) {
    return new Kinematics(
        latDegrees,
        lngDegrees,
        newPressureFt,
        newGeometricFt,
        eastMps,
        northMps,
        climbFps,
        scatterM);
  }

  Kinematics withVelocity(double newEastMps, double newNorthMps) {
    return new Kinematics(
        latDegrees,
        lngDegrees,
        pressureFt,
        geometricFt,
        newEastMps,
        newNorthMps,
        climbFps,
        scatterM);
  }

  double distanceM(Kinematics other) {
    return length(
        wrap(lngDegrees - other.lngDegrees)
            * eastMetresPerDegree((latDegrees + other.latDegrees) / 2),
        (latDegrees - other.latDegrees) * METRES_PER_DEGREE);
  }

  /** Returns how far another state lies to the side of this one, which is all around in a hover. */
  double distanceAbeamM(Kinematics other) {
    double eastM = wrap(other.lngDegrees - lngDegrees) * eastMetresPerDegree(latDegrees);
    double northM = (other.latDegrees - latDegrees) * METRES_PER_DEGREE;
    double mps = speedMps();
    return mps == 0 ? length(eastM, northM) : Math.abs(eastM * northMps - northM * eastMps) / mps;
  }

  /** Returns the magnitude of the relative horizontal velocity, or NaN if either is unknown. */
  double relativeSpeedMps(Kinematics other) {
    return length(eastMps - other.eastMps, northMps - other.northMps);
  }

  /**
   * Returns the vertical distance, or NaN if either has no height. If the two have no common kind
   * of height, the distance is reduced by the margin.
   */
  double heightDifferenceFt(Kinematics other, long datumMarginFt) {
    if (!Double.isNaN(pressureFt - other.pressureFt)) {
      return Math.abs(pressureFt - other.pressureFt);
    }
    if (!Double.isNaN(geometricFt - other.geometricFt)) {
      return Math.abs(geometricFt - other.geometricFt);
    }
    return Math.abs(anyHeightFt() - other.anyHeightFt()) - datumMarginFt;
  }

  /** Returns the pressure altitude if it is known, and otherwise the geometric height. */
  public double anyHeightFt() {
    return Double.isNaN(pressureFt) ? geometricFt : pressureFt;
  }

  Place toPlace() {
    return new Place(Math.round(latDegrees * 1e9), Math.round(lngDegrees * 1e9));
  }

  static double eastMetresPerDegree(double latDegrees) {
    return METRES_PER_DEGREE * Math.max(1e-6, Math.cos(Math.toRadians(latDegrees)));
  }

  /** Reduces a longitude, or a difference of longitudes, to the range from −180° to 180°. */
  static double wrap(double degrees) {
    return Math.abs(degrees) <= 180 ? degrees : Math.IEEEremainder(degrees, 360);
  }

  static double length(double east, double north) {
    return Math.sqrt(east * east + north * north);
  }
}
