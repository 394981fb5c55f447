package hotline.formats;

import hotline.airspace.Position;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LineSegment;

/**
 * A line that has been reduced to some of its points. It keeps its ends and its direction, and does
 * not cross itself, because that would exchange its sides.
 *
 * @param deviationMm the largest distance of an original point from the leg that replaces it
 */
public record SimplifiedLine(List<Position> points, long deviationMm) {
  private static final long FILE_HEAP_BYTES_MAX = 64L << 20;

  /** Positions are rounded to about 10 cm, so that they fit the fields of a form. */
  private static final long ROUNDING_NANODEGREES = 1_000;

  /** Returns the only line of a GeoJSON, KML or KMZ file, or throws {@link BadInput}. */
  public static List<Position> readFile(byte[] file) {
    List<Shape> lines = new ArrayList<>();
    for (AirspaceItem item : AirspaceFile.read(file, FILE_HEAP_BYTES_MAX).items()) {
      if (item.error != null) {
        throw new BadInput("terms.line.unreadable", item.error);
      }
      item.shapes.stream().filter(each -> each.kind() == Shape.Kind.LINE).forEach(lines::add);
    }
    if (lines.size() != 1) {
      throw lines.isEmpty()
          ? new BadInput("terms.line.none")
          : new BadInput("terms.line.several", lines.size());
    }
    return lines.getFirst().positions();
  }

  /**
   * Simplifies a line as Douglas and Peucker do, by adding the farthest point again and again, but
   * stops at a number of points instead of a tolerance.
   */
  public static SimplifiedLine of(List<Position> line, int pointsMax) {
    List<Position> all = roundedWithoutRepeats(line);
    if (all.size() <= pointsMax) {
      return new SimplifiedLine(all, 0);
    }
    var plane = new GnomonicPlane(all);
    List<Coordinate> flat = all.stream().map(plane::project).toList();
    var kept = new TreeSet<>(List.of(0, all.size() - 1));
    List<Integer> simple = List.copyOf(kept);
    for (int count = 2; count < pointsMax; count++) {
      List<Coordinate> nearest = nearestOnLegs(flat, List.copyOf(kept));
      kept.add(
          IntStream.range(0, nearest.size())
              .boxed()
              .max(Comparator.comparingDouble(i -> flat.get(i).distance(nearest.get(i))))
              .orElseThrow());
      if (new GeometryFactory()
          .createLineString(kept.stream().map(flat::get).toArray(Coordinate[]::new))
          .isSimple()) {
        simple = List.copyOf(kept);
      }
    }
    List<Coordinate> nearest = nearestOnLegs(flat, simple);
    return new SimplifiedLine(
        simple.stream().map(all::get).toList(),
        IntStream.range(0, nearest.size())
            .mapToLong(i -> all.get(i).distanceMm(plane.unproject(nearest.get(i))))
            .max()
            .orElseThrow());
  }

  /** Returns, for each point but the last, the nearest place on the leg that replaces it. */
  private static List<Coordinate> nearestOnLegs(List<Coordinate> all, List<Integer> kept) {
    List<Coordinate> nearest = new ArrayList<>();
    for (int i = 1; i < kept.size(); i++) {
      var leg = new LineSegment(all.get(kept.get(i - 1)), all.get(kept.get(i)));
      all.subList(kept.get(i - 1), kept.get(i))
          .forEach(each -> nearest.add(leg.closestPoint(each)));
    }
    return nearest;
  }

  private static List<Position> roundedWithoutRepeats(List<Position> line) {
    List<Position> points = new ArrayList<>();
    for (Position each : line) {
      Position rounded =
          Position.ofDegrees(
              toRoundedDegrees(each.latNanodegrees()), toRoundedDegrees(each.lngNanodegrees()));
      if (points.isEmpty() || !rounded.equals(points.getLast())) {
        points.add(rounded);
      }
    }
    return points;
  }

  private static double toRoundedDegrees(long nanodegrees) {
    return Math.rint((double) nanodegrees / ROUNDING_NANODEGREES) * ROUNDING_NANODEGREES / 1e9;
  }
}
