package hotline.traffic.report;

/**
 * A geographic position on the W84 ellipsoid.
 *
 * @param latNanodegrees the latitude in 10⁻⁹ degree, from −90° to 90°
 * @param lngNanodegrees the longitude in 10⁻⁹ degree, from −180° to 180°
 */
public record Place(long latNanodegrees, long lngNanodegrees) {
  private static final long MAX_LAT_NANODEGREES = 90_000_000_000L;
  private static final long MAX_LNG_NANODEGREES = 180_000_000_000L;

  /** Rejects a latitude or longitude that is out of range. */
  public Place {
    if (!onTheGlobe(latNanodegrees, lngNanodegrees)) {
      throw new IllegalArgumentException(
          "latitude or longitude is out of range: " + latNanodegrees + ", " + lngNanodegrees);
    }
  }

  /** Returns whether the latitude and longitude are within their valid ranges. */
  public static boolean onTheGlobe(long latNanodegrees, long lngNanodegrees) {
    return latNanodegrees >= -MAX_LAT_NANODEGREES
        && latNanodegrees <= MAX_LAT_NANODEGREES
        && lngNanodegrees >= -MAX_LNG_NANODEGREES
        && lngNanodegrees <= MAX_LNG_NANODEGREES;
  }
}
