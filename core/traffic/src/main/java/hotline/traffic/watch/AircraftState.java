package hotline.traffic.watch;

import hotline.traffic.track.Kinematics;

/**
 * The estimated position and motion of an airborne aircraft. Only a {@linkplain
 * Scene#possibleStates possible state} can lack both heights.
 *
 * @param id the identifier of its track
 * @param pressureFt the height on 1013.25 hPa; NaN if unknown
 * @param geometricFt the height above the W84 ellipsoid; NaN if unknown
 * @param eastMps the eastward component of its ground speed
 * @param northMps the northward component of its ground speed
 * @param climbFps the vertical rate in feet per second; 0 in level flight
 */
public record AircraftState(
    String id,
    double latDegrees,
    double lngDegrees,
    double pressureFt,
    double geometricFt,
    double eastMps,
    double northMps,
    double climbFps) {
  /** Returns this state in the form in which tracks are compared for identity. */
  public Kinematics toMotion() {
    return new Kinematics(
        latDegrees, lngDegrees, pressureFt, geometricFt, eastMps, northMps, climbFps, 0);
  }
}
