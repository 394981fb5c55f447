package hotline.formats;

import hotline.airspace.Position;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Computes a convex polygon that encloses a set of positions. The computation uses a gnomonic
 * projection, in which great circles are straight lines, so the result is also valid for very large
 * areas and around a pole.
 */
final class ConvexEnclosure {
  private static final int OUTLINE_SIDE_COUNT = 48;
  private static final double EARTH_RADIUS_M = 6_350_000;

  /** The safety margin for treating the Earth as a sphere, as a fraction of the area's radius. */
  private static final double EARTH_FLATTENING_MARGIN_FRACTION = 0.01;

  private ConvexEnclosure() {}

  /**
   * Returns the corners of a convex polygon that encloses the positions with a margin in metres.
   */
  static List<Position> around(List<Position> positions, double marginM) {
    List<double[]> points = positions.stream().map(ConvexEnclosure::toUnitVector).toList();
    double[] sum = new double[3];
    points.forEach(point -> Arrays.setAll(sum, i -> sum[i] + point[i]));
    double lat = Math.atan2(sum[2], Math.hypot(sum[0], sum[1]));
    double lng = Math.atan2(sum[1], sum[0]);
    double[] up = toUnitVector(lat, lng);
    double[] north = toUnitVector(lat + Math.PI / 2, lng);
    double[] east = toUnitVector(0, lng + Math.PI / 2);
    double stepRadians = 2 * Math.PI / OUTLINE_SIDE_COUNT;
    // Element k is the farthest that any point extends from the centre towards side k of the
    // polygon.
    double[] extentByDirection = new double[OUTLINE_SIDE_COUNT];
    for (double[] point : points) {
      if (dotProduct(point, up) < 0.7) {
        throw new BadInput("import.too-large");
      }
      double x = dotProduct(point, east) / dotProduct(point, up);
      double y = dotProduct(point, north) / dotProduct(point, up);
      Arrays.setAll(
          extentByDirection,
          k ->
              Math.max(
                  extentByDirection[k],
                  x * Math.cos(k * stepRadians) + y * Math.sin(k * stepRadians)));
    }
    double margin =
        EARTH_FLATTENING_MARGIN_FRACTION * Arrays.stream(extentByDirection).max().orElse(0)
            + 2 * (marginM + 10) / EARTH_RADIUS_M;
    List<Position> corners = new ArrayList<>();
    for (int k = 0; k < OUTLINE_SIDE_COUNT; k++) {
      double a = extentByDirection[k] + margin;
      double b = extentByDirection[(k + 1) % OUTLINE_SIDE_COUNT] + margin;
      double x =
          (a * Math.sin((k + 1) * stepRadians) - b * Math.sin(k * stepRadians))
              / Math.sin(stepRadians);
      double y =
          (b * Math.cos(k * stepRadians) - a * Math.cos((k + 1) * stepRadians))
              / Math.sin(stepRadians);
      double[] corner = new double[3];
      Arrays.setAll(corner, i -> up[i] + x * east[i] + y * north[i]);
      corners.add(
          Position.ofDegrees(
              Math.toDegrees(Math.atan2(corner[2], Math.hypot(corner[0], corner[1]))),
              Math.toDegrees(Math.atan2(corner[1], corner[0]))));
    }
    return corners;
  }

  private static double[] toUnitVector(Position position) {
    return toUnitVector(
        Math.toRadians(position.latNanodegrees() / 1e9),
        Math.toRadians(position.lngNanodegrees() / 1e9));
  }

  private static double[] toUnitVector(double latRadians, double lngRadians) {
    return new double[] {
      Math.cos(latRadians) * Math.cos(lngRadians),
      Math.cos(latRadians) * Math.sin(lngRadians),
      Math.sin(latRadians)
    };
  }

  private static double dotProduct(double[] a, double[] b) {
    return a[0] * b[0] + a[1] * b[1] + a[2] * b[2];
  }
}
