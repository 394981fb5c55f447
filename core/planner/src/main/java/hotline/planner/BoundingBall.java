package hotline.planner;

import hotline.airspace.Ellipsoid;
import hotline.airspace.Position;
import java.util.List;

/**
 * A ball in earth-centred coordinates, in metres, that contains a part of the earth's surface. It
 * serves to skip pairs of flights that are far apart.
 */
record BoundingBall(double x, double y, double z, double radiusM) {
  /** Returns a ball that contains everything within a geodesic distance of a position. */
  static BoundingBall of(Position centre, long radiusMm) {
    double[] ecef = Ellipsoid.ecef(centre.latNanodegrees() / 1e9, centre.lngNanodegrees() / 1e9);
    return new BoundingBall(ecef[0], ecef[1], ecef[2], radiusMm / 1000.0);
  }

  /** Returns a ball that contains all of the given balls, of which there is at least one. */
  static BoundingBall enclosing(List<BoundingBall> balls) {
    double x = 0;
    double y = 0;
    double z = 0;
    for (BoundingBall ball : balls) {
      x += ball.x / balls.size();
      y += ball.y / balls.size();
      z += ball.z / balls.size();
    }
    BoundingBall centre = new BoundingBall(x, y, z, 0);
    double radius = 0;
    for (BoundingBall ball : balls) {
      radius = Math.max(radius, Math.sqrt(centre.squaredDistance(ball)) + ball.radiusM);
    }
    return new BoundingBall(x, y, z, radius);
  }

  boolean intersects(BoundingBall other) {
    double radiusSum = radiusM + other.radiusM;
    return squaredDistance(other) <= radiusSum * radiusSum;
  }

  private double squaredDistance(BoundingBall other) {
    double dx = x - other.x;
    double dy = y - other.y;
    double dz = z - other.z;
    return dx * dx + dy * dy + dz * dz;
  }
}
