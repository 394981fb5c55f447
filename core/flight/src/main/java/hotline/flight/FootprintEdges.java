package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Approximates footprints by points on their edges. */
final class FootprintEdges {
  private static final int CIRCLE_POINTS = 16;

  /**
   * How far a point may lie outside a footprint, because a leg that is cut anew has other corners.
   */
  private static final long TOLERANCE_MM = 500_000;

  /** The greatest radius and buffer of an outline. A larger shape becomes a circle. */
  private static final long OUTLINE_MAX_MM = 100_000_000;

  private FootprintEdges() {}

  private static List<Position> pointsOf(Footprint footprint) {
    return switch (footprint) {
      case Outline outline -> outline.vertices();
      case Circle circle ->
          IntStream.range(0, CIRCLE_POINTS)
              .mapToObj(
                  i -> circle.centre().toward(360_000L * i / CIRCLE_POINTS, circle.radiusMm()))
              .toList();
    };
  }

  /** Returns whether the edge of a footprint lies within some others. */
  static boolean areAround(List<Footprint> outer, Footprint inner) {
    return outer.contains(inner) || pointsOf(inner).stream().allMatch(each -> contain(outer, each));
  }

  static boolean contain(List<Footprint> footprints, Position point) {
    return footprints.stream().anyMatch(each -> each.distanceMm(point) <= TOLERANCE_MM);
  }

  /** Returns a circle that contains at least one footprint. */
  static Circle circleAround(List<Footprint> footprints) {
    if (footprints.stream().distinct().count() == 1
        && footprints.getFirst() instanceof Circle circle) {
      return circle;
    }
    return circleThrough(pointsOf(footprints));
  }

  private static List<Position> pointsOf(List<Footprint> footprints) {
    return footprints.stream().flatMap(each -> pointsOf(each).stream()).toList();
  }

  /** Returns a convex footprint that contains at least one other. */
  static Footprint around(List<Footprint> footprints) {
    long bulgeMm =
        footprints.stream()
            .mapToLong(each -> each instanceof Circle it ? it.radiusMm() / 50 : 0)
            .reduce(TOLERANCE_MM, Math::max);
    return around(pointsOf(footprints), bulgeMm);
  }

  /** Returns a footprint that contains the convex hull of some points, with a buffer. */
  static Footprint around(List<Position> points, long bufferMm) {
    Circle circle = circleThrough(points);
    return circle.radiusMm() > OUTLINE_MAX_MM || bufferMm > OUTLINE_MAX_MM
        ? new Circle(circle.centre(), circle.radiusMm() + bufferMm)
        : Outline.around(points, bufferMm);
  }

  private static Circle circleThrough(List<Position> points) {
    Position one = farthest(points, points.getFirst());
    Position other = farthest(points, one);
    Position centre = between(one, other, 0.5);
    // The edge of a circle bulges by 2 % between its points.
    long radiusMm = Math.round(1.02 * (double) centre.distanceMm(farthest(points, centre)));
    return new Circle(centre, Math.max(1, radiusMm));
  }

  private static Position farthest(List<Position> points, Position from) {
    return Collections.max(points, Comparator.comparingLong(from::distanceMm));
  }

  /** Returns the point at a fraction of the way from one position to another. */
  static Position between(Position from, Position to, double fraction) {
    long mm = Math.round(fraction * (double) from.distanceMm(to));
    return mm == 0 ? from : from.toward(from.initialBearingMillidegrees(to), mm);
  }
}
