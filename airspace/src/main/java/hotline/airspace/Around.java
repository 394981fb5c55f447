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
 * of the path's convex hull and a regular polygon of {@value #SIDES} sides, two of which are
 * parallel to the path. The hull is simplified to at most 16 corners, so the outline has at most
 * 32. It exceeds the exact buffer by 1.96 % of the radius at the corners, and by 0.1 % where
 * corners were merged.
 *
 * <p>The computation uses an azimuthal equidistant projection about the centre of the path. Let K =
 * 1/R² be the ellipsoid's maximum curvature, and let all points lie within ρ of the centre. The
 * projection shortens no length, and stretches none by more than a fraction ρ²K/6 (taken as ρ²K/5).
 * A geodesic of length L deviates from its straight line by at most ρKL²/12 (taken as ρKL²/8),
 * which applies once to the path and once to the outline's side. The outline is widened by these
 * amounts, plus {@link #SLACK_M} for rounding.
 */
final class Around {
  private static final int SIDES = 16;
  private static final int HULL_CORNERS_MAX = 32 - SIDES;
  private static final long RADIUS_MIN_MM = 1_000;
  private static final long RADIUS_MAX_MM = 100_000_000;
  private static final int PATH_POINTS_MAX = 10_000;
  private static final double SPREAD_MAX_M = 250_000;
  private static final double SLACK_M = 0.003;
  private static final double CURVATURE = 1 / (Ellipsoid.RADIUS_MIN_M * Ellipsoid.RADIUS_MIN_M);

  /** Sides whose directions differ by less than this angle, in radians, are merged. */
  private static final double SAME_DIRECTION = 1e-9;

  private static final GeometryFactory PLANE = new GeometryFactory();

  private final double middleLat;
  private final double middleLng;
  private final Coordinate[] path;

  private Around(List<Position> positions) {
    Vec sum = new Vec(0, 0, 0);
    for (Position position : positions) {
      sum = sum.plus(Vec.of(position));
    }
    middleLat = sum.latDegrees();
    middleLng = sum.lngDegrees();
    path = positions.stream().map(this::project).toArray(Coordinate[]::new);
  }

  static Outline path(List<Position> path, long radiusMm) {
    if (path.isEmpty() || path.size() > PATH_POINTS_MAX) {
      throw new BadInput("shape.route-points", PATH_POINTS_MAX, path.size());
    }
    if (radiusMm < RADIUS_MIN_MM || radiusMm > RADIUS_MAX_MM) {
      throw new BadInput("shape.route-width", RADIUS_MIN_MM, RADIUS_MAX_MM, radiusMm);
    }
    Around around = new Around(path);
    if (around.spreadM() > SPREAD_MAX_M) {
      throw new BadInput("shape.route-length");
    }
    return around.outline(radiusMm / 1000.0);
  }

  private double spreadM() {
    double spread = 0;
    for (Coordinate point : path) {
      spread = Math.max(spread, Math.hypot(point.x, point.y));
    }
    return spread;
  }

  private Outline outline(double radiusM) {
    double toleranceM = Math.max(radiusM / 1000, 0.05);
    Coordinate[] hull = hull();
    List<Coordinate> corners = simplify(hull, toleranceM);
    while (corners.size() > HULL_CORNERS_MAX) {
      toleranceM *= 2;
      corners = simplify(hull, toleranceM);
    }
    double spread = spreadM();
    double reach = spread + 1.1 * radiusM + toleranceM;
    double longest = 2 * spread + 0.5 * radiusM;
    double bufferM =
        radiusM
            + toleranceM
            + radiusM * reach * reach * CURVATURE / 5
            + 2 * reach * longest * longest * CURVATURE / 8
            + SLACK_M;
    return new Outline(minkowskiSum(corners, bufferM).stream().map(this::unproject).toList());
  }

  /**
   * Returns the corners of the path's convex hull, counterclockwise, with the first repeated at the
   * end.
   */
  private Coordinate[] hull() {
    Coordinate[] hull = new ConvexHull(path, PLANE).getConvexHull().getCoordinates();
    if (hull.length > 3 && !Orientation.isCCW(hull)) {
      CoordinateArrays.reverse(hull);
    }
    return hull;
  }

  /**
   * Returns the hull's corners, omitting those within {@code toleranceM} of the previous or first
   * retained corner.
   */
  private static List<Coordinate> simplify(Coordinate[] hull, double toleranceM) {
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
    List<Coordinate> sides = new ArrayList<>(sides(regularPolygon));
    if (corners.size() > 1) {
      sides.addAll(sides(corners));
    }
    sides.sort(Comparator.comparingDouble(Around::direction));
    List<Coordinate> ring = new ArrayList<>();
    Coordinate vertex = new Coordinate(0, 0);
    double previousDirection = Double.NEGATIVE_INFINITY;
    for (Coordinate side : sides) {
      double direction = direction(side);
      if (direction - previousDirection >= SAME_DIRECTION) {
        ring.add(vertex);
      }
      previousDirection = direction;
      vertex = new Coordinate(vertex.x + side.x, vertex.y + side.y);
    }
    // The extent of a Minkowski sum in any direction is the sum of the extents of its operands.
    double east = max(corners, p -> p.x) + max(regularPolygon, p -> p.x) - max(ring, p -> p.x);
    double north = max(corners, p -> p.y) + max(regularPolygon, p -> p.y) - max(ring, p -> p.y);
    return ring.stream().map(p -> new Coordinate(p.x + east, p.y + north)).toList();
  }

  /**
   * Returns the regular polygon, counterclockwise, with two sides parallel to the line between the
   * path's ends.
   */
  private List<Coordinate> regularPolygon(double bufferM) {
    Coordinate first = path[0];
    Coordinate last = path[path.length - 1];
    double along = Math.atan2(last.y - first.y, last.x - first.x);
    double turn = 2 * Math.PI / SIDES;
    double circumradius = bufferM / Math.cos(turn / 2);
    return IntStream.range(0, SIDES)
        .mapToDouble(i -> along + (i + 0.5) * turn)
        .mapToObj(
            angle -> new Coordinate(circumradius * Math.cos(angle), circumradius * Math.sin(angle)))
        .toList();
  }

  private static List<Coordinate> sides(List<Coordinate> corners) {
    return IntStream.range(0, corners.size())
        .mapToObj(i -> {
          Coordinate from = corners.get(i);
          Coordinate to = corners.get((i + 1) % corners.size());
          return new Coordinate(to.x - from.x, to.y - from.y);
        })
        .toList();
  }

  private static double max(List<Coordinate> points, ToDoubleFunction<Coordinate> along) {
    return points.stream().mapToDouble(along).max().orElseThrow();
  }

  private static double direction(Coordinate step) {
    return Math.atan2(step.y, step.x);
  }

  private Coordinate project(Position position) {
    GeodesicData geodesic =
        Geodesic.WGS84.Inverse(
            middleLat,
            middleLng,
            position.latDegrees(),
            position.lngDegrees(),
            GeodesicMask.DISTANCE | GeodesicMask.AZIMUTH);
    double azimuth = Math.toRadians(geodesic.azi1);
    return new Coordinate(geodesic.s12 * Math.sin(azimuth), geodesic.s12 * Math.cos(azimuth));
  }

  private Position unproject(Coordinate point) {
    GeodesicData geodesic =
        Geodesic.WGS84.Direct(
            middleLat,
            middleLng,
            Math.toDegrees(Math.atan2(point.x, point.y)),
            Math.hypot(point.x, point.y),
            GeodesicMask.LATITUDE | GeodesicMask.LONGITUDE);
    return Position.ofDegrees(geodesic.lat2, geodesic.lon2);
  }
}
