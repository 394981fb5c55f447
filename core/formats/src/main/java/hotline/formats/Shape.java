package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.text.BadInput;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A point, line or polygon ring that forms one part of an imported item's geometry.
 *
 * @param lngLat alternating longitudes and latitudes, in degrees (WGS 84)
 * @param boundaryErrorM how far the true boundary may lie from the stored edges, in metres, because
 *     arcs are approximated by straight segments
 * @param properties the properties of this shape, which override those of the {@link AirspaceItem}
 */
// An array saves memory in files with a million corners. Shapes are never compared for equality.
@SuppressWarnings("ArrayRecordComponent")
public record Shape(
    Kind kind, double[] lngLat, double boundaryErrorM, Map<String, String> properties) {
  static final int CORNERS_PER_SHAPE_MAX = 100_000;

  /** The kind of geometry. A point or a line needs a radius to form an area. */
  public enum Kind {
    POINT,
    LINE,
    RING
  }

  public Shape {
    if (lngLat.length == 0 || (kind == Kind.POINT && lngLat.length != 2)) {
      throw new BadInput("import.coordinates");
    }
    requireCornerCountWithinLimit(lngLat.length / 2);
    for (int i = 0; i < lngLat.length; i += 2) {
      // Web maps write longitudes beyond ±180° for shapes that cross the antimeridian.
      if (!(Math.abs(lngLat[i]) <= 360 && Math.abs(lngLat[i + 1]) <= 90)) {
        throw new BadInput("import.not-degrees", i / 2 + 1);
      }
    }
  }

  static void requireCornerCountWithinLimit(int count) {
    if (count > CORNERS_PER_SHAPE_MAX) {
      throw new BadInput("import.too-many-corners", CORNERS_PER_SHAPE_MAX);
    }
  }

  public static Shape of(Kind kind, List<Position> corners, double boundaryErrorM) {
    return new Shape(kind, toLngLatArray(corners), boundaryErrorM, Map.of());
  }

  public static Shape circle(Position centre, long radiusMm) {
    return around(List.of(centre), radiusMm);
  }

  /** Returns the area within a distance of a point or a polyline. */
  static Shape around(List<Position> points, long radiusMm) {
    return new Shape(
        points.size() == 1 ? Kind.POINT : Kind.LINE,
        toLngLatArray(points),
        0,
        Map.of("radius", TypedDistance.writeExactly(radiusMm)));
  }

  private static double[] toLngLatArray(List<Position> positions) {
    double[] lngLat = new double[2 * positions.size()];
    for (int i = 0; i < positions.size(); i++) {
      lngLat[2 * i] = positions.get(i).lngNanodegrees() / 1e9;
      lngLat[2 * i + 1] = positions.get(i).latNanodegrees() / 1e9;
    }
    return lngLat;
  }

  public List<Position> positions() {
    return IntStream.range(0, lngLat.length / 2)
        .mapToObj(i -> Position.ofDegrees(lngLat[2 * i + 1], lngLat[2 * i]))
        .toList();
  }
}
