package hotline.airspace;

import org.jspecify.annotations.Nullable;

/**
 * Caches the edges of a ring, and their bisections, for the duration of one query. Each edge is
 * created when it is first needed. This class is not thread-safe.
 */
final class RingEdgeCache {
  /**
   * The cosine of an angle that exceeds the angular radius of every valid outline. A point at a
   * greater angle from the centroid is certainly outside the outline.
   */
  private static final double COS_CAP_RADIUS_MAX = Math.cos(1.0);

  /**
   * The deviation from a great circle (6 µm, expressed in radians) below which the point-in-polygon
   * test stops bisecting an edge.
   */
  private static final double DEVIATION_MIN_RADIANS = 1e-12;

  private final OutlineRing ring;
  private final @Nullable GeodesicEdge[] edges;

  RingEdgeCache(OutlineRing ring) {
    this.ring = ring;
    this.edges = new GeodesicEdge[ring.size()];
  }

  OutlineRing ring() {
    return ring;
  }

  GeodesicEdge edge(int side) {
    GeodesicEdge edge = edges[side];
    if (edge == null) {
      edge = ring.newEdge(side);
      edges[side] = edge;
    }
    return edge;
  }

  /**
   * Returns whether a side comes within {@link GeodesicEdge#TOUCH_DISTANCE_M} of a side of another
   * ring.
   */
  boolean sidesTouch(int side, RingEdgeCache other, int otherSide) {
    double chord = ring.chordDistanceLowerBound(side, other.ring, otherSide);
    return chord * Ellipsoid.CURVATURE_RADIUS_MIN_M <= GeodesicEdge.TOUCH_DISTANCE_M
        && edge(side).touches(other.edge(otherSide));
  }

  /**
   * Returns whether any side comes within {@code limitM} metres of a point, given both as a vector
   * and as a position.
   */
  boolean hasSideWithin(double limitM, Vec point, Position position) {
    for (int side = 0; side < ring.size(); side++) {
      double chord = ring.chordDistanceLowerBound(side, point);
      if (chord * Ellipsoid.CURVATURE_RADIUS_MIN_M <= limitM
          && edge(side).isWithin(limitM, point, position.latDegrees(), position.lngDegrees())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether {@code point} is inside the ring. The result is unreliable for a point within
   * rounding error of the border, so callers must test the distance to the border separately.
   */
  boolean ringContains(Vec point) {
    if (point.dot(ring.centroid()) < COS_CAP_RADIUS_MAX) {
      return false;
    }
    GnomonicProjection plane = new GnomonicProjection(ring.centroid());
    double x = plane.x(point);
    double y = plane.y(point);
    boolean inside = false;
    for (int side = 0; side < ring.size(); side++) {
      if (ring.chordDistanceLowerBound(side, point) > 0) {
        inside ^= plane.rayCrosses(x, y, ring.vertex(side), ring.vertex(ring.nextIndex(side)));
      } else {
        inside ^= rayCrosses(plane, x, y, edge(side), point);
      }
    }
    return inside;
  }

  /**
   * Returns whether the ray from (x, y) crosses a geodesic an odd number of times. The edge is
   * bisected until the point is farther from each arc than the geodesic can deviate from it, so
   * that the arcs give the same result as the geodesic.
   */
  private static boolean rayCrosses(
      GnomonicProjection plane, double x, double y, GeodesicEdge edge, Vec point) {
    if (edge.deviationRadians() > DEVIATION_MIN_RADIANS
        && edge.angleToArc(point) <= edge.deviationRadians()) {
      return rayCrosses(plane, x, y, edge.firstHalfEdge(), point)
          ^ rayCrosses(plane, x, y, edge.secondHalfEdge(), point);
    }
    return plane.rayCrosses(x, y, edge.from(), edge.to());
  }

  /**
   * A gnomonic projection of the unit sphere onto a plane, in which great-circle arcs are straight
   * lines.
   */
  private static final class GnomonicProjection {
    private final Vec origin;
    private final Vec east;
    private final Vec north;

    GnomonicProjection(Vec origin) {
      this.origin = origin;
      // The cross product below needs a helper axis that is not nearly parallel to the origin
      // vector. Use the z axis, or the x axis near the poles.
      Vec axis = Math.abs(origin.z()) < 0.8 ? new Vec(0, 0, 1) : new Vec(1, 0, 0);
      east = axis.cross(origin).normalised();
      north = origin.cross(east);
    }

    double x(Vec point) {
      return point.dot(east) / point.dot(origin);
    }

    double y(Vec point) {
      return point.dot(north) / point.dot(origin);
    }

    /**
     * Returns whether the ray from (x, y) in the positive x direction crosses the arc between two
     * points.
     */
    boolean rayCrosses(double x, double y, Vec from, Vec to) {
      double fromY = y(from);
      double toY = y(to);
      if (fromY > y == toY > y) {
        return false;
      }
      double fromX = x(from);
      return x < fromX + (y - fromY) / (toY - fromY) * (x(to) - fromX);
    }
  }
}
