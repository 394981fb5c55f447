package hotline.line.message;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;

/**
 * The airspace and period of a keep-out. One point with a radius is a circle, several points with a
 * radius are a corridor, and three or more points without a radius are a polygon.
 *
 * @param radiusMm the radius of a circle, the distance to each side of a corridor, or 0
 * @param times the period by the sender's clock. It ends at {@link TimeInterval#MAX_US} if the
 *     keep-out applies until it is lifted.
 */
public record KeepOutArea(
    List<Position> points, long radiusMm, HeightBand heights, TimeInterval times) {
  /** The maximum number of points. */
  public static final int POINTS_MAX = 12;

  private static final long CORRIDOR_RADIUS_MIN_MM = 1_000;
  private static final long CORRIDOR_RADIUS_MAX_MM = 100_000_000;
  private static final long CORRIDOR_LENGTH_MAX_MM = 3_000_000_000L;
  private static final long CORRIDOR_PIECE_MAX_MM = 150_000_000;

  /** Throws {@link BadInput} unless the points and the radius describe an area. */
  public KeepOutArea {
    points = List.copyOf(points);
    if (points.isEmpty() || points.size() > POINTS_MAX) {
      throw new BadInput("keep-out.refused.points", POINTS_MAX);
    }
    if (radiusMm == 0) {
      if (Outline.check(points).isPresent()) {
        throw new BadInput("input.impossible.outline");
      }
    } else if (points.size() == 1) {
      if (Circle.check(radiusMm).isPresent()) {
        throw new BadInput("input.impossible.radius-range");
      }
    } else if (radiusMm < CORRIDOR_RADIUS_MIN_MM
        || radiusMm > CORRIDOR_RADIUS_MAX_MM
        || lengthMm(points) > CORRIDOR_LENGTH_MAX_MM) {
      throw new BadInput("keep-out.refused.corridor");
    }
  }

  private static long lengthMm(List<Position> points) {
    long lengthMm = 0;
    for (int i = 1; i < points.size(); i++) {
      lengthMm += points.get(i - 1).distanceMm(points.get(i));
    }
    return lengthMm;
  }

  public boolean isPolygon() {
    return radiusMm == 0;
  }

  public boolean isCircle() {
    return points.size() == 1;
  }

  public boolean hasEnd() {
    return times.endUs() != TimeInterval.MAX_US;
  }

  /** Returns footprints that together cover the area. Only a corridor has more than one. */
  public List<Footprint> footprints() {
    if (isPolygon()) {
      return List.of(new Outline(points));
    }
    if (isCircle()) {
      return List.of(new Circle(points.getFirst(), radiusMm));
    }
    List<Footprint> pieces = new ArrayList<>();
    for (int i = 1; i < points.size(); i++) {
      Position from = points.get(i - 1);
      Position end = points.get(i);
      while (from.distanceMm(end) > CORRIDOR_PIECE_MAX_MM) {
        long remainingMm = from.distanceMm(end);
        Position next =
            from.toward(
                from.initialBearingMillidegrees(end),
                remainingMm / Math.ceilDiv(remainingMm, CORRIDOR_PIECE_MAX_MM));
        pieces.add(Outline.around(List.of(from, next), radiusMm));
        from = next;
      }
      pieces.add(Outline.around(List.of(from, end), radiusMm));
    }
    return List.copyOf(pieces);
  }
}
