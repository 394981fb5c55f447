package hotline.planner;

import hotline.airspace.Circle;
import hotline.airspace.Ellipsoid;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import java.util.List;

/**
 * A ball in earth-centred coordinates, in metres, that contains a part of the earth's surface. It
 * serves to skip pairs of flights that are far apart.
 */
record BoundingBall(double x, double y, double z, double radius) {
  /** Covers the outward bulge of an outline's sides and of the surface between them. */
  private static final double BULGE = 1.05;

  /** Above this radius the bulge is no longer small, and the ball contains the whole earth. */
  private static final double LOCAL_MAX_M = 1_000_000;

  /** Returns a ball that contains everything within {@code marginMm} of the footprint. */
  static BoundingBall around(Footprint footprint, long marginMm) {
    BoundingBall ball =
        switch (footprint) {
          case Circle circle -> at(circle.centre(), circle.radiusMm() / 1000.0);
          case Outline outline ->
              around(outline.vertices().stream().map(vertex -> at(vertex, 0)).toList());
        };
    double radius = ball.radius > LOCAL_MAX_M ? 2 * Ellipsoid.EQUATOR_M : BULGE * ball.radius;
    return new BoundingBall(ball.x, ball.y, ball.z, radius + marginMm / 1000.0 + 1);
  }

  /** Returns a ball that contains all of the given balls, of which there is at least one. */
  static BoundingBall around(List<BoundingBall> balls) {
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
      radius = Math.max(radius, Math.sqrt(centre.squaredDistance(ball)) + ball.radius);
    }
    return new BoundingBall(x, y, z, radius);
  }

  private static BoundingBall at(Position position, double radius) {
    double[] place = Ellipsoid.ecef(position.latNanodegrees() / 1e9, position.lngNanodegrees() / 1e9);
    return new BoundingBall(place[0], place[1], place[2], radius);
  }

  boolean meets(BoundingBall other) {
    double reach = radius + other.radius;
    return squaredDistance(other) <= reach * reach;
  }

  private double squaredDistance(BoundingBall other) {
    double dx = x - other.x;
    double dy = y - other.y;
    double dz = z - other.z;
    return dx * dx + dy * dy + dz * dz;
  }
}
