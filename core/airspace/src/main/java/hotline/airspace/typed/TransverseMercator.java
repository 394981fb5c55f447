package hotline.airspace.typed;

import static hotline.airspace.Ellipsoid.EQUATOR_M;
import static hotline.airspace.Ellipsoid.FLATTENING;

/**
 * The UTM projection on W84: scale 0.9996, false easting 500 km, northing 0 at the equator.
 *
 * <p>It uses Krüger's series to the sixth order in the third flattening n, with the coefficients of
 * C. F. F. Karney, "Transverse Mercator with an accuracy of a few nanometers", J. Geodesy 85
 * (2011), eqs. 35 and 36. The series is accurate to 5 nm up to 3,900 km from the central meridian;
 * this project uses it up to 9°.
 */
final class TransverseMercator {
  private static final double THIRD_FLATTENING = FLATTENING / (2 - FLATTENING);
  private static final double ECCENTRICITY = StrictMath.sqrt(FLATTENING * (2 - FLATTENING));
  private static final double CENTRAL_SCALE_FACTOR = 0.9996;
  private static final double FALSE_EASTING_M = 500_000;
  private static final int NEWTON_ITERATIONS_MAX = 8;

  private static final double[][] FORWARD_POLYNOMIALS = {
    {1 / 2.0, -2 / 3.0, 5 / 16.0, 41 / 180.0, -127 / 288.0, 7891 / 37800.0},
    {13 / 48.0, -3 / 5.0, 557 / 1440.0, 281 / 630.0, -1983433 / 1935360.0},
    {61 / 240.0, -103 / 140.0, 15061 / 26880.0, 167603 / 181440.0},
    {49561 / 161280.0, -179 / 168.0, 6601661 / 7257600.0},
    {34729 / 80640.0, -3418889 / 1995840.0},
    {212378941 / 319334400.0}
  };
  private static final double[][] INVERSE_POLYNOMIALS = {
    {1 / 2.0, -2 / 3.0, 37 / 96.0, -1 / 360.0, -81 / 512.0, 96199 / 604800.0},
    {1 / 48.0, 1 / 15.0, -437 / 1440.0, 46 / 105.0, -1118711 / 3870720.0},
    {17 / 480.0, -37 / 840.0, -209 / 4480.0, 5569 / 90720.0},
    {4397 / 161280.0, -11 / 504.0, -830251 / 7257600.0},
    {4583 / 161280.0, -108847 / 3991680.0},
    {20648693 / 638668800.0}
  };
  private static final double[] FORWARD_COEFFICIENTS = evaluateCoefficients(FORWARD_POLYNOMIALS);
  private static final double[] INVERSE_COEFFICIENTS = evaluateCoefficients(INVERSE_POLYNOMIALS);
  private static final double RECTIFYING_RADIUS_M =
      EQUATOR_M
          / (1 + THIRD_FLATTENING)
          * (1
              + THIRD_FLATTENING * THIRD_FLATTENING / 4
              + THIRD_FLATTENING * THIRD_FLATTENING * THIRD_FLATTENING * THIRD_FLATTENING / 64
              + THIRD_FLATTENING
                  * THIRD_FLATTENING
                  * THIRD_FLATTENING
                  * THIRD_FLATTENING
                  * THIRD_FLATTENING
                  * THIRD_FLATTENING
                  / 256);

  private TransverseMercator() {}

  /**
   * Evaluates the coefficients of Krüger's series. Row j of the argument holds a polynomial in the
   * third flattening n, whose lowest power is j + 1.
   */
  private static double[] evaluateCoefficients(double[][] rows) {
    double[] sums = new double[rows.length];
    for (int j = 0; j < rows.length; j++) {
      double power = StrictMath.pow(THIRD_FLATTENING, j + 1.0);
      for (double term : rows[j]) {
        sums[j] += term * power;
        power *= THIRD_FLATTENING;
      }
    }
    return sums;
  }

  /**
   * Returns the easting and northing in metres. The arguments are in degrees, with the longitude
   * relative to the central meridian.
   */
  static double[] toEastingNorthing(double lat, double lng) {
    double tau = StrictMath.tan(StrictMath.toRadians(lat));
    double lambda = StrictMath.toRadians(lng);
    double conformal = tanConformalLatitude(tau);
    double xi = StrictMath.atan2(conformal, StrictMath.cos(lambda));
    double eta =
        asinh(StrictMath.sin(lambda) / StrictMath.hypot(conformal, StrictMath.cos(lambda)));
    double x = eta;
    double y = xi;
    for (int j = 0; j < FORWARD_COEFFICIENTS.length; j++) {
      double k = 2.0 * (j + 1);
      x += FORWARD_COEFFICIENTS[j] * StrictMath.cos(k * xi) * StrictMath.sinh(k * eta);
      y += FORWARD_COEFFICIENTS[j] * StrictMath.sin(k * xi) * StrictMath.cosh(k * eta);
    }
    return new double[] {
      FALSE_EASTING_M + CENTRAL_SCALE_FACTOR * RECTIFYING_RADIUS_M * x,
      CENTRAL_SCALE_FACTOR * RECTIFYING_RADIUS_M * y
    };
  }

  /**
   * Returns the latitude, and the longitude relative to the central meridian, in degrees. The
   * northing may be negative.
   */
  static double[] toLatLng(double eastM, double northM) {
    double x = (eastM - FALSE_EASTING_M) / (CENTRAL_SCALE_FACTOR * RECTIFYING_RADIUS_M);
    double y = northM / (CENTRAL_SCALE_FACTOR * RECTIFYING_RADIUS_M);
    double eta = x;
    double xi = y;
    for (int j = 0; j < INVERSE_COEFFICIENTS.length; j++) {
      double k = 2.0 * (j + 1);
      eta -= INVERSE_COEFFICIENTS[j] * StrictMath.cos(k * y) * StrictMath.sinh(k * x);
      xi -= INVERSE_COEFFICIENTS[j] * StrictMath.sin(k * y) * StrictMath.cosh(k * x);
    }
    double conformal =
        StrictMath.sin(xi) / StrictMath.hypot(StrictMath.sinh(eta), StrictMath.cos(xi));
    return new double[] {
      StrictMath.toDegrees(StrictMath.atan(tanGeodeticLatitude(conformal))),
      StrictMath.toDegrees(StrictMath.atan2(StrictMath.sinh(eta), StrictMath.cos(xi)))
    };
  }

  /**
   * Converts the tangent of a geodetic latitude to the tangent of the conformal latitude, using
   * equations 7 to 9 of Karney (2011).
   */
  private static double tanConformalLatitude(double tau) {
    double sigma = conformalCorrection(tau);
    return tau * StrictMath.hypot(1, sigma) - sigma * StrictMath.hypot(1, tau);
  }

  private static double conformalCorrection(double tau) {
    double argument = ECCENTRICITY * tau / StrictMath.hypot(1, tau);
    return StrictMath.sinh(ECCENTRICITY * 0.5 * StrictMath.log((1 + argument) / (1 - argument)));
  }

  /**
   * Inverts {@link #tanConformalLatitude(double)} by Newton's method, using equations 19 to 21 of
   * Karney (2011). Two iterations normally suffice.
   */
  private static double tanGeodeticLatitude(double conformal) {
    double oneMinusE2 = 1 - ECCENTRICITY * ECCENTRICITY;
    double tau = conformal / oneMinusE2;
    for (int i = 0; i < NEWTON_ITERATIONS_MAX; i++) {
      double estimate = tanConformalLatitude(tau);
      double step =
          (conformal - estimate)
              / StrictMath.hypot(1, estimate)
              * (1 + oneMinusE2 * tau * tau)
              / (oneMinusE2 * StrictMath.hypot(1, tau));
      tau += step;
      if (Math.abs(step) < 1e-15 * Math.max(1, Math.abs(tau))) {
        break;
      }
    }
    return tau;
  }

  private static double asinh(double value) {
    double size = Math.abs(value);
    double result = StrictMath.log1p(size + size * size / (1 + StrictMath.hypot(1, size)));
    return value < 0 ? -result : result;
  }
}
