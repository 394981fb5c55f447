package hotline.formats;

import hotline.airspace.Position;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encloses positions in a convex outline. It is computed in a gnomonic projection, in which great
 * circles are straight lines, so it is also valid for very large areas and around a pole.
 */
final class ConvexEnclosure {
  private static final int SIDES = 48;
  private static final double EARTH_RADIUS_M = 6_350_000;

  /** The safety margin for treating the Earth as a sphere, as a fraction of the area's radius. */
  private static final double FLATTENING_MARGIN_FRACTION = 0.01;

  private ConvexEnclosure() {}

  static List<Position> around(List<Position> positions, double marginM) {
    List<double[]> points = positions.stream().map(ConvexEnclosure::toVector).toList();
    double[] sum = new double[3];
    points.forEach(point -> Arrays.setAll(sum, i -> sum[i] + point[i]));
    double lat = Math.atan2(sum[2], Math.hypot(sum[0], sum[1]));
    double lng = Math.atan2(sum[1], sum[0]);
    double[] up = toVector(lat, lng);
    double[] north = toVector(lat + Math.PI / 2, lng);
    double[] east = toVector(0, lng + Math.PI / 2);
    double step = 2 * Math.PI / SIDES;
    // For each side's direction, this holds the farthest distance of any point in that direction.
    double[] support = new double[SIDES];
    for (double[] point : points) {
      if (dot(point, up) < 0.7) {
        throw new BadInput("import.too-large");
      }
      double x = dot(point, east) / dot(point, up);
      double y = dot(point, north) / dot(point, up);
      Arrays.setAll(
          support, k -> Math.max(support[k], x * Math.cos(k * step) + y * Math.sin(k * step)));
    }
    double margin =
        FLATTENING_MARGIN_FRACTION * Arrays.stream(support).max().orElse(0)
            + 2 * (marginM + 10) / EARTH_RADIUS_M;
    List<Position> corners = new ArrayList<>();
    for (int k = 0; k < SIDES; k++) {
      double a = support[k] + margin;
      double b = support[(k + 1) % SIDES] + margin;
      double x = (a * Math.sin((k + 1) * step) - b * Math.sin(k * step)) / Math.sin(step);
      double y = (b * Math.cos(k * step) - a * Math.cos((k + 1) * step)) / Math.sin(step);
      double[] corner = new double[3];
      Arrays.setAll(corner, i -> up[i] + x * east[i] + y * north[i]);
      corners.add(
          Position.ofDegrees(
              Math.toDegrees(Math.atan2(corner[2], Math.hypot(corner[0], corner[1]))),
              Math.toDegrees(Math.atan2(corner[1], corner[0]))));
    }
    return corners;
  }

  private static double[] toVector(Position at) {
    return toVector(
        Math.toRadians(at.latNanodegrees() / 1e9), Math.toRadians(at.lngNanodegrees() / 1e9));
  }

  private static double[] toVector(double lat, double lng) {
    return new double[] {
      Math.cos(lat) * Math.cos(lng), Math.cos(lat) * Math.sin(lng), Math.sin(lat)
    };
  }

  private static double dot(double[] a, double[] b) {
    return a[0] * b[0] + a[1] * b[1] + a[2] * b[2];
  }
}
