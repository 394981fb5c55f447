package hotline.node.service.sortie;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedRoute;
import hotline.line.commitment.ExactVolume;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tests whether a route is still the centre line of a corridor of blocks, which store no path. A
 * named point that has been corrected can lie inside the corridor, and yet give another route.
 *
 * <p>A buffer leaves the middle of a piece of the route where it is, so the test holds even if the
 * terms have changed the buffer or the length of the pieces since.
 */
final class CorridorAxis {
  private static final long TOLERANCE_MM = TypedDistance.NAUTICAL_MILE_MM / 20;

  private CorridorAxis() {}

  /**
   * Returns whether each block is centred on the part of a route that is flown in its time. Volumes
   * with a path are not examined, because the path holds the points themselves.
   *
   * @param times the departure and the arrival
   */
  static boolean isCentredOn(TypedRoute route, TimeInterval times, List<ExactVolume> corridor) {
    if (corridor.getFirst().path() != null) {
      return true;
    }
    FlightPath path = route.toFlightPath(times, new TypedHeight.Height(Datum.STANDARD_PRESSURE, 0));
    long bufferUs = times.startUs() - corridor.getFirst().volume().times().startUs();
    for (ExactVolume each : corridor) {
      Volume block = each.volume();
      if (block.footprint() instanceof Outline outline) {
        List<Position> piece =
            between(path, block.times().startUs() + bufferUs, block.times().endUs() - bufferUs);
        if (piece.isEmpty() || !haveSameMiddle(piece, outline.vertices())) {
          return false;
        }
      }
    }
    return true;
  }

  private static List<Position> between(FlightPath path, long startUs, long endUs) {
    return Stream.concat(
            Stream.of(startUs, endUs).flatMap(us -> path.at(us).stream()),
            path.points().stream().filter(it -> it.timeUs() > startUs && it.timeUs() < endUs))
        .map(PathPoint::position)
        .toList();
  }

  private static boolean haveSameMiddle(List<Position> one, List<Position> other) {
    Position origin = one.getFirst();
    return Stream.of(0.0, Math.PI / 2)
        .allMatch(axis ->
            Math.abs(middleMm(one, origin, axis) - middleMm(other, origin, axis)) <= TOLERANCE_MM);
  }

  /** Returns the middle of the extent of some points along an axis through an origin. */
  private static double middleMm(List<Position> points, Position origin, double axisRadians) {
    var extent = new DoubleSummaryStatistics();
    for (Position point : points) {
      double bearing = Math.toRadians(origin.initialBearingMillidegrees(point) / 1e3);
      extent.accept(origin.distanceMm(point) * Math.cos(bearing - axisRadians));
    }
    return (extent.getMin() + extent.getMax()) / 2;
  }
}
