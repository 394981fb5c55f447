package hotline.traffic;

import hotline.traffic.report.Place;

/**
 * The position and height of an aircraft at one instant.
 *
 * @param timeUs µs since 1970 UTC
 * @param latNanodegrees W84, in 10⁻⁹ degree, −90° to 90°
 * @param lngNanodegrees W84, in 10⁻⁹ degree, −180° to 180°
 * @param heightFt the pressure altitude on 1013.25 hPa, in feet
 */
public record TrackPoint(long timeUs, long latNanodegrees, long lngNanodegrees, int heightFt) {
  static final long LNG_LIMIT_NANODEGREES = 180_000_000_000L;

  /** Rejects a latitude or longitude that is out of range. */
  public TrackPoint {
    if (!Place.onTheGlobe(latNanodegrees, lngNanodegrees)) {
      throw new IllegalArgumentException(
          "latitude or longitude is out of range: " + latNanodegrees + ", " + lngNanodegrees);
    }
  }
}
