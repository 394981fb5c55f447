package hotline.simulator.sky;

import static java.lang.StrictMath.cos;
import static java.lang.StrictMath.sin;
import static java.lang.StrictMath.toRadians;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A place on the WGS 84 ellipsoid, in degrees. This is the geometry of {@link FlownDayTest}, which
 * shares no code with the product. Over 100 NM, its errors are a few metres.
 */
record DayPlace(double lat, double lng) {
  private static final double EQUATORIAL_RADIUS_NM = 6_378_137 / 1_852.0;
  private static final double ECCENTRICITY_SQUARED = 0.00669437999014;

  /** Reads decimal degrees that are north and east. */
  static DayPlace parse(String text) {
    double[] degrees =
        Pattern.compile("[\\d.]+")
            .matcher(text)
            .results()
            .mapToDouble(each -> Double.parseDouble(each.group()))
            .toArray();
    return new DayPlace(degrees[0], degrees[1]);
  }

  /** Returns the place at about the given bearing and distance. */
  DayPlace moved(double bearingDegrees, double nm) {
    double bearing = toRadians(bearingDegrees);
    return new DayPlace(
        lat + nm * cos(bearing) / 60, lng + nm * sin(bearing) / 60 / cos(toRadians(lat)));
  }

  /** Returns the nearest place that {@link #typed} writes exactly. */
  DayPlace rounded() {
    return new DayPlace(Math.rint(lat * 1_000) / 1_000, Math.rint(lng * 1_000) / 1_000);
  }

  /** Returns the place at a fraction of the way along the great circle to another. */
  DayPlace towards(DayPlace other, double fraction) {
    double[] from = vector(1, 1);
    double[] to = other.vector(1, 1);
    double x = from[0] + fraction * (to[0] - from[0]);
    double y = from[1] + fraction * (to[1] - from[1]);
    double z = from[2] + fraction * (to[2] - from[2]);
    return new DayPlace(
        Math.toDegrees(StrictMath.atan2(z, Math.sqrt(x * x + y * y))),
        Math.toDegrees(StrictMath.atan2(y, x)));
  }

  double bearingTo(DayPlace other) {
    return Math.toDegrees(
        StrictMath.atan2((other.lng - lng) * cos(toRadians(lat)), other.lat - lat));
  }

  /** Returns the length of the chord to another place. */
  double distanceNm(DayPlace other) {
    double[] from = earthCentred();
    double[] to = other.earthCentred();
    double sum = 0;
    for (int i = 0; i < 3; i++) {
      sum += (from[i] - to[i]) * (from[i] - to[i]);
    }
    return Math.sqrt(sum);
  }

  private double[] earthCentred() {
    double sine = sin(toRadians(lat));
    double normal = EQUATORIAL_RADIUS_NM / Math.sqrt(1 - ECCENTRICITY_SQUARED * sine * sine);
    return vector(normal, normal * (1 - ECCENTRICITY_SQUARED));
  }

  private double[] vector(double equatorial, double polar) {
    double fromAxis = equatorial * cos(toRadians(lat));
    return new double[] {
      fromAxis * cos(toRadians(lng)), fromAxis * sin(toRadians(lng)), polar * sin(toRadians(lat))
    };
  }

  /** Returns the place as an officer types it. It must be north and east. */
  String typed() {
    return String.format(Locale.ROOT, "%.3fN %.3fE", lat, lng);
  }
}
