package hotline.positions;

import hotline.airspace.Cells;
import hotline.airspace.Position;
import java.util.List;

/**
 * Tests whether a position is within a distance of a set of cells. {@link Cells#meets} may also
 * accept a position that is somewhat further away, which here would disclose too much.
 */
final class CellDistance {
  private record UnitVector(double x, double y, double z) {
    static UnitVector of(Position position) {
      double lat = Math.toRadians(position.latNanodegrees() * 1e-9);
      double lng = Math.toRadians(position.lngNanodegrees() * 1e-9);
      return new UnitVector(
          Math.cos(lat) * Math.cos(lng), Math.cos(lat) * Math.sin(lng), Math.sin(lat));
    }

    double dot(UnitVector other) {
      return x * other.x + y * other.y + z * other.z;
    }
  }

  private CellDistance() {}

  static boolean isWithin(Position position, long distanceMm, Cells cells) {
    if (cells.contains(position)) {
      return true;
    }
    for (long cell : cells.ids()) {
      List<Position> corners = Cells.corners(cell);
      for (int i = 0; i < corners.size(); i++) {
        Position nearest =
            nearestOnEdge(position, corners.get(i), corners.get((i + 1) % corners.size()));
        if (position.distanceMm(nearest) <= distanceMm) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the nearest point of an edge, which is an arc of a great circle. */
  private static Position nearestOnEdge(Position position, Position from, Position to) {
    UnitVector point = UnitVector.of(position);
    UnitVector a = UnitVector.of(from);
    UnitVector b = UnitVector.of(to);
    // The projection of the point onto the plane of the arc is proportional to this weighted sum.
    double weightOfA = point.dot(a) - a.dot(b) * point.dot(b);
    double weightOfB = point.dot(b) - a.dot(b) * point.dot(a);
    if (weightOfA <= 0 || weightOfB <= 0) {
      return point.dot(a) >= point.dot(b) ? from : to;
    }
    double x = weightOfA * a.x() + weightOfB * b.x();
    double y = weightOfA * a.y() + weightOfB * b.y();
    double z = weightOfA * a.z() + weightOfB * b.z();
    return Position.ofDegrees(
        Math.toDegrees(Math.atan2(z, Math.hypot(x, y))), Math.toDegrees(Math.atan2(y, x)));
  }
}
