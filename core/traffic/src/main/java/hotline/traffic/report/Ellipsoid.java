package hotline.traffic.report;

/**
 * Delegates to {@link hotline.airspace.Ellipsoid}. This class is retained for compatibility with
 * earlier releases.
 */
public final class Ellipsoid {
  private Ellipsoid() {}

  /** Returns the Earth-centred, Earth-fixed x, y and z of a point on the ellipsoid, in metres. */
  public static double[] ecef(double latDegrees, double lngDegrees) {
    return hotline.airspace.Ellipsoid.ecef(latDegrees, lngDegrees);
  }

  /** Writes the three {@link #ecef} coordinates into an array, starting at {@code offset}. */
  public static void put(double latDegrees, double lngDegrees, double[] into, int offset) {
    hotline.airspace.Ellipsoid.put(latDegrees, lngDegrees, into, offset);
  }

  /** Returns the length in metres of one degree of latitude at the given latitude. */
  public static double northPerDegree(double latDegrees) {
    return hotline.airspace.Ellipsoid.northPerDegree(latDegrees);
  }

  /** Returns the length in metres of one degree of longitude at the given latitude. */
  public static double eastPerDegree(double latDegrees) {
    return hotline.airspace.Ellipsoid.eastPerDegree(latDegrees);
  }
}
