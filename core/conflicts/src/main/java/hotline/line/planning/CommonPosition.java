package hotline.line.planning;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.Separation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a position common to two intersecting footprints, for display on a map.
 *
 * <p>The result is the mean of the vertices, centres and rim points of each footprint that lie
 * inside the other. If there are none, the crossings of their edges are used, computed in the plane
 * of latitude and longitude. If no edges cross either, the result is the point nearest to the other
 * footprint. A circle is approximated by {@value #CIRCLE_APPROXIMATION_POINTS} points, so the
 * result is accurate to about a thousandth of the size of the footprints.
 */
final class CommonPosition {
  private static final int CIRCLE_APPROXIMATION_POINTS = 64;
  private static final double FULL_TURN_NANODEGREES = 360e9;

  private CommonPosition() {}

  static Position find(Footprint one, Footprint other) {
    List<Position> shared = new ArrayList<>();
    candidatePositions(one).filter(other::contains).forEach(shared::add);
    candidatePositions(other).filter(one::contains).forEach(shared::add);
    if (shared.isEmpty()) {
      shared.addAll(edgeCrossings(boundaryPoints(one), boundaryPoints(other)));
    }
    return shared.isEmpty()
        ? positionNearestToBoth(one, other)
        : meanIfInsideBothElseFirst(shared, one, other);
  }

  /**
   * Returns the mean of the given positions if it lies inside both footprints, which is always true
   * for convex footprints. Otherwise returns the first position.
   */
  private static Position meanIfInsideBothElseFirst(
      List<Position> positions, Footprint one, Footprint other) {
    Position middle = meanOf(positions);
    return one.contains(middle) && other.contains(middle) ? middle : positions.getFirst();
  }

  /** Returns the mean latitude and longitude of some positions that are close together. */
  static Position meanOf(List<Position> positions) {
    Position first = positions.getFirst();
    double lat = 0;
    double lng = 0;
    for (Position position : positions) {
      lat += (double) position.latNanodegrees() / positions.size();
      lng += eastwardOffsetNanodegrees(first, position) / positions.size();
    }
    return toPosition(lat, first.lngNanodegrees() + lng);
  }

  private static Stream<Position> candidatePositions(Footprint footprint) {
    return switch (footprint) {
      case Circle circle ->
          Stream.concat(Stream.of(circle.centre()), boundaryPoints(circle).stream());
      case Outline outline -> outline.vertices().stream();
    };
  }

  private static List<Position> boundaryPoints(Footprint footprint) {
    return switch (footprint) {
      case Circle circle ->
          IntStream.range(0, CIRCLE_APPROXIMATION_POINTS)
              .mapToObj(i ->
                  circle
                      .centre()
                      .toward(i * 360_000L / CIRCLE_APPROXIMATION_POINTS, circle.radiusMm()))
              .toList();
      case Outline outline -> outline.vertices();
    };
  }

  private static List<Position> edgeCrossings(
      List<Position> firstBoundary, List<Position> secondBoundary) {
    List<Position> found = new ArrayList<>();
    for (int i = 0; i < firstBoundary.size(); i++) {
      for (int j = 0; j < secondBoundary.size(); j++) {
        Position a = firstBoundary.get(i);
        Position b = firstBoundary.get((i + 1) % firstBoundary.size());
        Position c = secondBoundary.get(j);
        Position d = secondBoundary.get((j + 1) % secondBoundary.size());
        double abX = eastwardOffsetNanodegrees(a, b);
        double abY = (double) b.latNanodegrees() - a.latNanodegrees();
        double acX = eastwardOffsetNanodegrees(a, c);
        double acY = (double) c.latNanodegrees() - a.latNanodegrees();
        double cdX = eastwardOffsetNanodegrees(c, d);
        double cdY = (double) d.latNanodegrees() - c.latNanodegrees();
        double cross = abX * cdY - abY * cdX;
        double onAb = (acX * cdY - acY * cdX) / cross;
        double onCd = (acX * abY - acY * abX) / cross;
        if (cross != 0 && onAb >= 0 && onAb <= 1 && onCd >= 0 && onCd <= 1) {
          found.add(toPosition(a.latNanodegrees() + onAb * abY, a.lngNanodegrees() + onAb * abX));
        }
      }
    }
    return found;
  }

  private static Position positionNearestToBoth(Footprint one, Footprint other) {
    return Stream.concat(candidatePositions(one), candidatePositions(other))
        .min(
            Comparator.comparingLong(
                position -> distanceMm(position, one) + distanceMm(position, other)))
        .orElseThrow();
  }

  private static long distanceMm(Position position, Footprint footprint) {
    return Separation.horizontalMm(new Circle(position, 1), footprint);
  }

  /**
   * Returns the eastward difference in longitude, in nanodegrees, taking the shorter way around the
   * globe.
   */
  private static double eastwardOffsetNanodegrees(Position from, Position to) {
    return Math.IEEEremainder(
        (double) to.lngNanodegrees() - from.lngNanodegrees(), FULL_TURN_NANODEGREES);
  }

  private static Position toPosition(double lat, double lng) {
    return new Position(
        Math.clamp(Math.round(lat), -Position.LAT_MAX_NANODEGREES, Position.LAT_MAX_NANODEGREES),
        Math.round(Math.IEEEremainder(lng, FULL_TURN_NANODEGREES)));
  }
}
