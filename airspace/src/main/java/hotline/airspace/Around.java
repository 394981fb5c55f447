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
  private static final int HULL_MOST = 32 - SIDES;
  private static final long RADIUS_LEAST_MM = 1_000;
  private static final long RADIUS_MOST_MM = 100_000_000;
  private static final int PATH_MOST = 10_000;
  private static final double SPREAD_MOST_M = 250_000;
  private static final double SLACK_M = 0.003;
  private static final double CURVATURE = 1 / (Ellipsoid.RADIUS_LEAST_M * Ellipsoid.RADIUS_LEAST_M);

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
    path = positions.stream().map(this::flat).toArray(Coordinate[]::new);
  }

  static Outline path(List<Position> path, long radiusMm) {
    if (path.isEmpty() || path.size() > PATH_MOST) {
      throw new BadInput("shape.route-points", PATH_MOST, path.size());
    }
    if (radiusMm < RADIUS_LEAST_MM || radiusMm > RADIUS_MOST_MM) {
      throw new BadInput("shape.route-width", RADIUS_LEAST_MM, RADIUS_MOST_MM, radiusMm);
    }
    Around around = new Around(path);
    if (around.spreadM() > SPREAD_MOST_M) {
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
    double coarseM = Math.max(radiusM / 1000, 0.05);
    Coordinate[] hull = hull();
    List<Coordinate> corners = thinned(hull, coarseM);
    while (corners.size() > HULL_MOST) {
      coarseM *= 2;
      corners = thinned(hull, coarseM);
    }
    double spread = spreadM();
    double reach = spread + 1.1 * radiusM + coarseM;
    double longest = 2 * spread + 0.5 * radiusM;
    double widerM =
        radiusM
            + coarseM
            + radiusM * reach * reach * CURVATURE / 5
            + 2 * reach * longest * longest * CURVATURE / 8
            + SLACK_M;
    return new Outline(rolled(corners, widerM).stream().map(this::round).toList());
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
   * Returns the hull's corners, omitting those within {@code coarseM} of the previous or first
   * retained corner.
   */
  private static List<Coordinate> thinned(Coordinate[] hull, double coarseM) {
    List<Coordinate> kept = new ArrayList<>();
    for (Coordinate corner : hull) {
      if (kept.isEmpty()
          || (corner.distance(kept.getLast()) > coarseM
              && corner.distance(kept.getFirst()) > coarseM)) {
        kept.add(corner);
      }
    }
    return kept;
  }

  /**
   * Returns the Minkowski sum of a convex polygon (or segment, or point) and the regular polygon
   * with inradius {@code widerM}. It is built by joining the sides of both in order of direction.
   */
  private List<Coordinate> rolled(List<Coordinate> corners, double widerM) {
    List<Coordinate> roller = roller(widerM);
    List<Coordinate> sides = new ArrayList<>(sides(roller));
    if (corners.size() > 1) {
      sides.addAll(sides(corners));
    }
    sides.sort(Comparator.comparingDouble(Around::direction));
    List<Coordinate> ring = new ArrayList<>();
    Coordinate at = new Coordinate(0, 0);
    double before = Double.NEGATIVE_INFINITY;
    for (Coordinate side : sides) {
      double direction = direction(side);
      if (direction - before >= SAME_DIRECTION) {
        ring.add(at);
      }
      before = direction;
      at = new Coordinate(at.x + side.x, at.y + side.y);
    }
    // The extent of a Minkowski sum in any direction is the sum of the extents of its operands.
    double east = most(corners, p -> p.x) + most(roller, p -> p.x) - most(ring, p -> p.x);
    double north = most(corners, p -> p.y) + most(roller, p -> p.y) - most(ring, p -> p.y);
    return ring.stream().map(p -> new Coordinate(p.x + east, p.y + north)).toList();
  }

  /**
   * Returns the regular polygon, counterclockwise, with two sides parallel to the line between the
   * path's ends.
   */
  private List<Coordinate> roller(double widerM) {
    Coordinate first = path[0];
    Coordinate last = path[path.length - 1];
    double along = Math.atan2(last.y - first.y, last.x - first.x);
    double turn = 2 * Math.PI / SIDES;
    double far = widerM / Math.cos(turn / 2);
    return IntStream.range(0, SIDES)
        .mapToDouble(i -> along + (i + 0.5) * turn)
        .mapToObj(angle -> new Coordinate(far * Math.cos(angle), far * Math.sin(angle)))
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

  private static double most(List<Coordinate> points, ToDoubleFunction<Coordinate> along) {
    return points.stream().mapToDouble(along).max().orElseThrow();
  }

  private static double direction(Coordinate step) {
    return Math.atan2(step.y, step.x);
  }

  private Coordinate flat(Position position) {
    GeodesicData there =
        Geodesic.WGS84.Inverse(
            middleLat,
            middleLng,
            position.latDegrees(),
            position.lngDegrees(),
            GeodesicMask.DISTANCE | GeodesicMask.AZIMUTH);
    double azimuth = Math.toRadians(there.azi1);
    return new Coordinate(there.s12 * Math.sin(azimuth), there.s12 * Math.cos(azimuth));
  }

  private Position round(Coordinate point) {
    GeodesicData there =
        Geodesic.WGS84.Direct(
            middleLat,
            middleLng,
            Math.toDegrees(Math.atan2(point.x, point.y)),
            Math.hypot(point.x, point.y),
            GeodesicMask.LATITUDE | GeodesicMask.LONGITUDE);
    return Position.ofDegrees(there.lat2, there.lon2);
  }
}
