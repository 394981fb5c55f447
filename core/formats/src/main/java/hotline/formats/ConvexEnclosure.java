package hotline.formats;

import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.locationtech.jts.geom.Coordinate;

/** Computes a convex polygon that encloses a set of positions. */
final class ConvexEnclosure {
  private static final int OUTLINE_SIDE_COUNT = 48;

  /** The safety margin for treating the Earth as a sphere, as a fraction of the area's radius. */
  private static final double EARTH_FLATTENING_MARGIN_FRACTION = 0.01;

  private ConvexEnclosure() {}

  /**
   * Returns the corners of a convex polygon that encloses the positions with a margin in metres.
   */
  static List<Position> around(List<Position> positions, double marginM) {
    GnomonicPlane plane = new GnomonicPlane(positions);
    double stepRadians = 2 * Math.PI / OUTLINE_SIDE_COUNT;
    // Element k is the farthest that any point extends from the centre towards side k of the
    // polygon.
    double[] extentByDirection = new double[OUTLINE_SIDE_COUNT];
    for (Position position : positions) {
      Coordinate point = plane.project(position);
      Arrays.setAll(
          extentByDirection,
          k ->
              Math.max(
                  extentByDirection[k],
                  point.x * Math.cos(k * stepRadians) + point.y * Math.sin(k * stepRadians)));
    }
    double margin =
        EARTH_FLATTENING_MARGIN_FRACTION * Arrays.stream(extentByDirection).max().orElse(0)
            + 2 * (marginM + 10);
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
      corners.add(plane.unproject(new Coordinate(x, y)));
    }
    return corners;
  }
}
