package hotline.airspace;

import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicData;
import net.sf.geographiclib.GeodesicMask;
import org.locationtech.jts.algorithm.ConvexHull;
import org.locationtech.jts.algorithm.Orientation;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.CoordinateArrays;
import org.locationtech.jts.geom.GeometryFactory;

/**
 * Computes an outline that contains a path and a buffer around it. The outline is the Minkowski sum
 * of the path's convex hull and a regular polygon of {@value #POLYGON_SIDES} sides, two of which
 * are parallel to the path. The hull is simplified to at most 16 corners, so the outline has at
 * most 32. It exceeds the exact buffer by 1.96 % of the radius at the corners, and by 0.1 % where
 * corners were merged.
 *
 * <p>The computation uses an azimuthal equidistant projection about the centre of the path. Let K =
 * 1/R² be the ellipsoid's maximum curvature, and let all points lie within ρ of the centre. The
 * projection shortens no length, and stretches none by more than a fraction ρ²K/6 (taken as ρ²K/5).
 * A geodesic of length L deviates from its straight line by at most ρKL²/12 (taken as ρKL²/8),
 * which applies once to the path and once to the outline's side. The outline is widened by these
 * amounts, plus {@link #ROUNDING_MARGIN_M} for rounding.
 */
final class PathBuffer {
  private static final int POLYGON_SIDES = 16;
  private static final int HULL_CORNERS_MAX = 32 - POLYGON_SIDES;
  private static final long RADIUS_MIN_MM = 1_000;
  private static final long RADIUS_MAX_MM = 100_000_000;
  private static final int PATH_POINTS_MAX = 10_000;
  private static final double DISTANCE_FROM_CENTRE_MAX_M = 250_000;
  private static final double ROUNDING_MARGIN_M = 0.003;
  private static final double EARTH_CURVATURE_MAX =
      1 / (Ellipsoid.CURVATURE_RADIUS_MIN_M * Ellipsoid.CURVATURE_RADIUS_MIN_M);

  /** Sides whose directions differ by less than this angle, in radians, are merged. */
  private static final double SAME_DIRECTION_TOLERANCE_RADIANS = 1e-9;

  private static final GeometryFactory GEOMETRY_FACTORY = new GeometryFactory();

  private final double centreLatDegrees;
  private final double centreLngDegrees;
  private final Coordinate[] projectedPath;

  private PathBuffer(List<Position> positions) {
    Vec sum = new Vec(0, 0, 0);
    for (Position position : positions) {
      sum = sum.plus(Vec.of(position));
    }
    centreLatDegrees = sum.latDegrees();
    centreLngDegrees = sum.lngDegrees();
    projectedPath = positions.stream().map(this::project).toArray(Coordinate[]::new);
  }

  static Outline outlineAround(List<Position> path, long radiusMm) {
    if (path.isEmpty() || path.size() > PATH_POINTS_MAX) {
      throw new BadInput("shape.route-points", PATH_POINTS_MAX, path.size());
    }
    if (radiusMm < RADIUS_MIN_MM || radiusMm > RADIUS_MAX_MM) {
      throw new BadInput("shape.route-width", RADIUS_MIN_MM, RADIUS_MAX_MM, radiusMm);
    }
    PathBuffer pathBuffer = new PathBuffer(path);
    if (pathBuffer.maxDistanceFromCentreM() > DISTANCE_FROM_CENTRE_MAX_M) {
      throw new BadInput("shape.route-length");
    }
    return pathBuffer.bufferedOutline(radiusMm / 1000.0);
  }

  private double maxDistanceFromCentreM() {
    double spread = 0;
    for (Coordinate point : projectedPath) {
      spread = Math.max(spread, Math.hypot(point.x, point.y));
    }
    return spread;
  }

  private Outline bufferedOutline(double radiusM) {
    double toleranceM = Math.max(radiusM / 1000, 0.05);
    Coordinate[] hull = convexHullCorners();
    List<Coordinate> corners = simplifyHull(hull, toleranceM);
    while (corners.size() > HULL_CORNERS_MAX) {
      toleranceM *= 2;
      corners = simplifyHull(hull, toleranceM);
    }
    double spread = maxDistanceFromCentreM();
    double maxRadiusM = spread + 1.1 * radiusM + toleranceM;
    double longestGeodesicM = 2 * spread + 0.5 * radiusM;
    double bufferM =
        radiusM
            + toleranceM
            + radiusM * maxRadiusM * maxRadiusM * EARTH_CURVATURE_MAX / 5
            + 2 * maxRadiusM * longestGeodesicM * longestGeodesicM * EARTH_CURVATURE_MAX / 8
            + ROUNDING_MARGIN_M;
    return new Outline(minkowskiSum(corners, bufferM).stream().map(this::unproject).toList());
  }

  /**
   * Returns the corners of the path's convex hull, counterclockwise, with the first repeated at the
   * end.
   */
  private Coordinate[] convexHullCorners() {
    Coordinate[] hull =
        new ConvexHull(projectedPath, GEOMETRY_FACTORY).getConvexHull().getCoordinates();
    if (hull.length > 3 && !Orientation.isCCW(hull)) {
      CoordinateArrays.reverse(hull);
    }
    return hull;
  }

  /**
   * Returns the hull's corners, omitting those within {@code toleranceM} of the previous or first
   * retained corner.
   */
  private static List<Coordinate> simplifyHull(Coordinate[] hull, double toleranceM) {
    List<Coordinate> retained = new ArrayList<>();
    for (Coordinate corner : hull) {
      if (retained.isEmpty()
          || (corner.distance(retained.getLast()) > toleranceM
              && corner.distance(retained.getFirst()) > toleranceM)) {
        retained.add(corner);
      }
    }
    return retained;
  }

  /**
   * Returns the Minkowski sum of a convex polygon (or segment, or point) and the regular polygon
   * with inradius {@code bufferM}. It is built by joining the sides of both in order of direction.
   */
  private List<Coordinate> minkowskiSum(List<Coordinate> corners, double bufferM) {
    List<Coordinate> regularPolygon = regularPolygon(bufferM);
    List<Coordinate> sides = new ArrayList<>(sideVectors(regularPolygon));
    if (corners.size() > 1) {
      sides.addAll(sideVectors(corners));
    }
    sides.sort(Comparator.comparingDouble(PathBuffer::directionRadians));
    List<Coordinate> ring = new ArrayList<>();
    Coordinate vertex = new Coordinate(0, 0);
    double previousDirection = Double.NEGATIVE_INFINITY;
    for (Coordinate side : sides) {
      double direction = directionRadians(side);
      if (direction - previousDirection >= SAME_DIRECTION_TOLERANCE_RADIANS) {
        ring.add(vertex);
      }
      previousDirection = direction;
      vertex = new Coordinate(vertex.x + side.x, vertex.y + side.y);
    }
    // Move the result into position. The maximum x and y of a Minkowski sum are the sums of the
    // maximum x and y of the two polygons.
    double east =
        maxCoordinate(corners, p -> p.x)
            + maxCoordinate(regularPolygon, p -> p.x)
            - maxCoordinate(ring, p -> p.x);
    double north =
        maxCoordinate(corners, p -> p.y)
            + maxCoordinate(regularPolygon, p -> p.y)
            - maxCoordinate(ring, p -> p.y);
    return ring.stream().map(p -> new Coordinate(p.x + east, p.y + north)).toList();
  }

  /**
   * Returns the corners of the regular polygon that forms the buffer, counterclockwise. Two of its
   * sides are parallel to the line between the path's ends.
   */
  private List<Coordinate> regularPolygon(double bufferM) {
    Coordinate first = projectedPath[0];
    Coordinate last = projectedPath[projectedPath.length - 1];
    double along = Math.atan2(last.y - first.y, last.x - first.x);
    double turn = 2 * Math.PI / POLYGON_SIDES;
    double circumradius = bufferM / Math.cos(turn / 2);
    return IntStream.range(0, POLYGON_SIDES)
        .mapToDouble(i -> along + (i + 0.5) * turn)
        .mapToObj(
            angle -> new Coordinate(circumradius * Math.cos(angle), circumradius * Math.sin(angle)))
        .toList();
  }

  private static List<Coordinate> sideVectors(List<Coordinate> corners) {
    return IntStream.range(0, corners.size())
        .mapToObj(i -> {
          Coordinate from = corners.get(i);
          Coordinate to = corners.get((i + 1) % corners.size());
          return new Coordinate(to.x - from.x, to.y - from.y);
        })
        .toList();
  }

  private static double maxCoordinate(
      List<Coordinate> points, ToDoubleFunction<Coordinate> coordinate) {
    return points.stream().mapToDouble(coordinate).max().orElseThrow();
  }

  private static double directionRadians(Coordinate step) {
    return Math.atan2(step.y, step.x);
  }

  private Coordinate project(Position position) {
    GeodesicData geodesic =
        Geodesic.WGS84.Inverse(
            centreLatDegrees,
            centreLngDegrees,
            position.latDegrees(),
            position.lngDegrees(),
            GeodesicMask.DISTANCE | GeodesicMask.AZIMUTH);
    double azimuth = Math.toRadians(geodesic.azi1);
    return new Coordinate(geodesic.s12 * Math.sin(azimuth), geodesic.s12 * Math.cos(azimuth));
  }

  private Position unproject(Coordinate point) {
    GeodesicData geodesic =
        Geodesic.WGS84.Direct(
            centreLatDegrees,
            centreLngDegrees,
            Math.toDegrees(Math.atan2(point.x, point.y)),
            Math.hypot(point.x, point.y),
            GeodesicMask.LATITUDE | GeodesicMask.LONGITUDE);
    return Position.ofDegrees(geodesic.lat2, geodesic.lon2);
  }
}
