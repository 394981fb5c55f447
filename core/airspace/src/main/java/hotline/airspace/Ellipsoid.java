package hotline.airspace;

/**
 * The constants of the W84 ellipsoid (NGA.STND.0036: a = 6,378,137 m, 1/f = 298.257223563), and
 * bounds that relate lengths on it to angles on the unit sphere of normals ({@link Vec}).
 *
 * <p>A step of dφ north measures M dφ on the ground, and a step of cos φ dλ east measures N cos φ
 * dλ, where the radii of curvature M and N both lie between b²/a and a²/b. A curve or distance of
 * length θ on the sphere therefore measures between {@link #CURVATURE_RADIUS_MIN_M}·θ and {@link
 * #CURVATURE_RADIUS_MAX_M}·θ on the ground.
 *
 * <p>A geodesic of the ellipsoid is nearly a great circle of that sphere. With w = 1 − e² sin²φ and
 * q = M/N = (1 − e²)/w, writing Clairaut's relation in the sphere's metric gives its geodesic
 * curvature there as
 *
 * <pre>k = (q e²/w) sin φ cos φ sin α (cos²α + q sin²α) / (cos²α + q² sin²α)^(3/2)</pre>
 *
 * <p>Since cos²α + q² sin²α ≥ q (cos²α + q sin²α) and ≥ q² sin²α, |k| ≤ e²/(2 q w) = e'²/2, which
 * is {@link #GEODESIC_CURVATURE_MAX}.
 */
public final class Ellipsoid {
  /** The equatorial radius a, in metres. */
  public static final double EQUATOR_M = 6_378_137.0;

  /** The flattening, f = 1 − b/a. */
  public static final double FLATTENING = 1 / 298.257223563;

  private static final double ECCENTRICITY_SQUARED = FLATTENING * (2 - FLATTENING);
  static final double POLAR_RADIUS_M = EQUATOR_M * (1 - FLATTENING);

  /**
   * The smallest radius of curvature, b²/a = 6,335,439.3 m, which is that of a meridian at the
   * equator.
   */
  static final double CURVATURE_RADIUS_MIN_M = POLAR_RADIUS_M * POLAR_RADIUS_M / EQUATOR_M;

  /** The largest radius of curvature, a²/b = 6,399,593.6 m, which occurs at the poles. */
  static final double CURVATURE_RADIUS_MAX_M = EQUATOR_M * EQUATOR_M / POLAR_RADIUS_M;

  /**
   * The maximum curvature of a geodesic when it is mapped onto the unit sphere by its surface
   * normals: e'²/2, where e'² = a²/b² − 1.
   */
  static final double GEODESIC_CURVATURE_MAX =
      0.5 * (EQUATOR_M * EQUATOR_M / (POLAR_RADIUS_M * POLAR_RADIUS_M) - 1);

  private Ellipsoid() {}

  /** Returns the Earth-centred, Earth-fixed x, y and z of a point on the ellipsoid, in metres. */
  public static double[] ecef(double latDegrees, double lngDegrees) {
    double[] point = new double[3];
    put(latDegrees, lngDegrees, point, 0);
    return point;
  }

  /** Writes the three {@link #ecef} coordinates into an array, starting at {@code offset}. */
  public static void put(double latDegrees, double lngDegrees, double[] into, int offset) {
    Vec point = toEcef(Vec.ofDegrees(latDegrees, lngDegrees));
    into[offset] = point.x();
    into[offset + 1] = point.y();
    into[offset + 2] = point.z();
  }

  /**
   * Returns the point of the ellipsoid that has the given outward normal, in Earth-centred metres.
   */
  static Vec toEcef(Vec normal) {
    double radius = EQUATOR_M / curvatureDenominator(normal.z());
    return new Vec(
        radius * normal.x(), radius * normal.y(), radius * (1 - ECCENTRICITY_SQUARED) * normal.z());
  }

  /**
   * Returns the outward normal at an Earth-centred point. It is exact for points on the ellipsoid.
   */
  static Vec outwardNormalAt(Vec point) {
    return new Vec(point.x(), point.y(), point.z() / (1 - ECCENTRICITY_SQUARED)).normalised();
  }

  /** Returns the length in metres of one degree of latitude at the given latitude. */
  public static double northPerDegree(double latDegrees) {
    double w = curvatureDenominator(Math.sin(Math.toRadians(latDegrees)));
    return Math.toRadians(EQUATOR_M * (1 - ECCENTRICITY_SQUARED) / (w * w * w));
  }

  /** Returns the length in metres of one degree of longitude at the given latitude. */
  public static double eastPerDegree(double latDegrees) {
    double lat = Math.toRadians(latDegrees);
    return Math.toRadians(EQUATOR_M / curvatureDenominator(Math.sin(lat)) * Math.cos(lat));
  }

  private static double curvatureDenominator(double sinLat) {
    return Math.sqrt(1 - ECCENTRICITY_SQUARED * sinLat * sinLat);
  }

  /**
   * Returns the maximum deviation, in radians, of a geodesic from the great circle through its
   * ends, which are {@code angle} radians apart (below 2.5). Among curves with |k| ≤ κ, the one of
   * constant curvature κ deviates most. Solving y'' + y = κ with y(±θ/2) = 0 gives κ (1/cos(θ/2) −
   * 1), to which 2 % is added for the terms that the linear equation omits.
   */
  static double geodesicDeviationRadians(double angle) {
    double cosHalf = Math.cos(angle / 2);
    // 1/c − 1 loses precision for small angles, so use the equivalent sin²/(c(1+c)).
    double sinHalf = Math.sin(angle / 2);
    return 1.02 * GEODESIC_CURVATURE_MAX * sinHalf * sinHalf / (cosHalf * (1 + cosHalf));
  }
}
