package hotline.connectors.picture;

import com.google.common.geometry.S2CellId;
import hotline.airspace.Cells;
import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.algorithm.Distance;
import org.locationtech.jts.algorithm.Orientation;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.geom.util.AffineTransformation;
import org.locationtech.jts.geom.util.GeometryFixer;
import org.locationtech.jts.operation.buffer.BufferOp;
import org.locationtech.jts.operation.buffer.BufferParameters;
import org.locationtech.jts.operation.overlayng.OverlayNG;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;
import org.locationtech.jts.simplify.DouglasPeuckerSimplifier;

/**
 * Converts areas on the globe into polygons in degrees, with the longitude as x.
 *
 * <p>A map joins corners with lines that are straight in degrees, whereas the edges of a volume are
 * geodesics. Long edges therefore receive additional corners. Polygons are cut at the antimeridian,
 * have no holes, and run anticlockwise, as RFC 7946 and KML require.
 */
public final class Footprints {
  private static final GeometryFactory GEOMETRY_FACTORY = new GeometryFactory();
  private static final Envelope WORLD_BOUNDS = new Envelope(-180, 180, -90, 90);
  private static final int CIRCLE_POLYGON_VERTEX_COUNT = 72;

  /**
   * The maximum distance between a drawn edge and the geodesic that it approximates, in degrees.
   * The value corresponds to about 50 m.
   */
  private static final double EDGE_TO_GEODESIC_DISTANCE_MAX_DEGREES = 0.000_45;

  /**
   * The length above which a polygon's edge is always subdivided to follow its geodesic. Shorter
   * edges are subdivided only if their midpoint is too far from the geodesic. That test is
   * unreliable for long edges, because one that crosses the equator can meet its geodesic at the
   * midpoint and deviate elsewhere.
   */
  private static final long UNDIVIDED_EDGE_LENGTH_MAX_MM = 200_000_000;

  /**
   * The span of longitude below which a polygon's edge is never subdivided, because it stays within
   * {@link #EDGE_TO_GEODESIC_DISTANCE_MAX_DEGREES} of its geodesic.
   */
  private static final double EDGE_SUBDIVISION_LNG_SPAN_MIN_DEGREES = 0.1;

  private static final int EDGE_SUBDIVISION_DEPTH_MAX = 7;

  /**
   * The margin that is added around S2 cells, which closes the gaps between cells of different
   * sizes.
   */
  private static final double S2_CELL_MARGIN_DEGREES = 2 * EDGE_TO_GEODESIC_DISTANCE_MAX_DEGREES;

  private static final BufferParameters MITRED_BUFFER_PARAMETERS =
      new BufferParameters(1, BufferParameters.CAP_SQUARE, BufferParameters.JOIN_MITRE, 2);

  private Footprints() {}

  /**
   * Returns the polygon that has the given corners. If a radius is given, returns instead a polygon
   * that encloses the circle of that radius around the first point.
   */
  static Geometry ofOutline(List<Long> latLngNanodegrees, @Nullable Long radiusMm) {
    List<Position> points =
        IntStream.range(0, latLngNanodegrees.size() / 2)
            .mapToObj(
                i -> new Position(latLngNanodegrees.get(2 * i), latLngNanodegrees.get(2 * i + 1)))
            .toList();
    if (radiusMm == null) {
      return fillHolesAndOrientAnticlockwise(toPolygon(points));
    }
    long cornerMm = (long) Math.ceil(radiusMm / Math.cos(Math.PI / CIRCLE_POLYGON_VERTEX_COUNT));
    return fillHolesAndOrientAnticlockwise(
        toPolygon(
            IntStream.range(0, CIRCLE_POLYGON_VERTEX_COUNT)
                .mapToObj(i ->
                    points.getFirst().toward(-i * 360_000L / CIRCLE_POLYGON_VERTEX_COUNT, cornerMm))
                .toList()));
  }

  /** Returns an area that contains the S2 cells with the given tokens. */
  static Geometry ofS2Cells(List<String> tokens) {
    List<Geometry> cells =
        tokens.stream()
            .map(token -> toPolygon(Cells.corners(S2CellId.fromToken(token).id())))
            .toList();
    Geometry widened =
        BufferOp.bufferOp(
            GEOMETRY_FACTORY.buildGeometry(cells),
            S2_CELL_MARGIN_DEGREES,
            MITRED_BUFFER_PARAMETERS);
    Geometry simplified =
        DouglasPeuckerSimplifier.simplify(widened, EDGE_TO_GEODESIC_DISTANCE_MAX_DEGREES / 2);
    return intersection(simplified, GEOMETRY_FACTORY.toGeometry(WORLD_BOUNDS));
  }

  static Geometry point(double latDegrees, double lngDegrees) {
    return GEOMETRY_FACTORY.createPoint(new Coordinate(lngDegrees, latDegrees));
  }

  /** Returns an empty geometry, for a feature without a location. */
  public static Geometry emptyGeometry() {
    return GEOMETRY_FACTORY.createGeometryCollection();
  }

  static Geometry intersection(Geometry first, Geometry second) {
    return fillHolesAndOrientAnticlockwise(
        OverlayNGRobust.overlay(first, second, OverlayNG.INTERSECTION));
  }

  /** Returns the polygons of a geometry. The list is empty for a point. */
  public static List<Polygon> polygonsOf(Geometry geometry) {
    return IntStream.range(0, geometry.getNumGeometries())
        .mapToObj(geometry::getGeometryN)
        .filter(part -> part instanceof Polygon && !part.isEmpty())
        .map(Polygon.class::cast)
        .toList();
  }

  private static Geometry toPolygon(List<Position> corners) {
    List<Coordinate> ring = new ArrayList<>();
    Coordinate first = toCoordinate(corners.getFirst(), 0);
    ring.add(first);
    for (int i = 0; i < corners.size(); i++) {
      appendGeodesicEdge(
          corners.get(i), corners.get((i + 1) % corners.size()), EDGE_SUBDIVISION_DEPTH_MAX, ring);
    }
    if (Math.abs(ring.getLast().x - first.x) > 180) {
      // The polygon's outline encircles a pole, so it is closed along the top or bottom edge of the
      // map.
      double poleLat = Math.copySign(90, ring.stream().mapToDouble(each -> each.y).sum());
      ring.add(new Coordinate(ring.getLast().x, poleLat));
      ring.add(new Coordinate(first.x, poleLat));
      ring.add(first);
    }
    Polygon drawn = GEOMETRY_FACTORY.createPolygon(ring.toArray(Coordinate[]::new));
    Geometry valid = drawn.isValid() ? drawn : GeometryFixer.fix(drawn);
    if (WORLD_BOUNDS.covers(valid.getEnvelopeInternal())) {
      return valid;
    }
    List<Geometry> parts = new ArrayList<>();
    for (int shift = -360; shift <= 360; shift += 360) {
      Geometry shifted = AffineTransformation.translationInstance(shift, 0).transform(valid);
      parts.addAll(polygonsOf(intersection(shifted, GEOMETRY_FACTORY.toGeometry(WORLD_BOUNDS))));
    }
    return OverlayNGRobust.union(parts, GEOMETRY_FACTORY);
  }

  /**
   * Appends an edge to a polygon's outline: enough intermediate points to follow the geodesic
   * between {@code from} and {@code to}, and then the end point.
   */
  private static void appendGeodesicEdge(
      Position from, Position to, int divisions, List<Coordinate> ring) {
    Coordinate start = ring.getLast();
    Coordinate end = toCoordinate(to, start.x);
    if (divisions > 0 && Math.abs(end.x - start.x) > EDGE_SUBDIVISION_LNG_SPAN_MIN_DEGREES) {
      long lengthMm = from.distanceMm(to);
      Position middle = from.toward(from.initialBearingMillidegrees(to), lengthMm / 2);
      if (lengthMm > UNDIVIDED_EDGE_LENGTH_MAX_MM
          || Distance.pointToSegment(toCoordinate(middle, start.x), start, end)
              > EDGE_TO_GEODESIC_DISTANCE_MAX_DEGREES) {
        appendGeodesicEdge(from, middle, divisions - 1, ring);
        appendGeodesicEdge(middle, to, divisions - 1, ring);
        return;
      }
    }
    ring.add(end);
  }

  /**
   * Converts a position to a coordinate, shifting its longitude by a multiple of 360° to bring it
   * closest to {@code nearLng}.
   */
  private static Coordinate toCoordinate(Position position, double nearLng) {
    double lng = position.lngNanodegrees() / 1e9;
    return new Coordinate(
        lng + 360 * Math.rint((nearLng - lng) / 360), position.latNanodegrees() / 1e9);
  }

  /** Fills the holes of the polygons, and orders their corners anticlockwise. */
  private static Geometry fillHolesAndOrientAnticlockwise(Geometry area) {
    List<Polygon> parts = polygonsOf(area);
    if (parts.stream().anyMatch(part -> part.getNumInteriorRing() > 0)) {
      // Another polygon may lie inside a hole, and would overlap the filled polygon, so all
      // polygons are merged.
      List<Geometry> filled =
          parts.stream()
              .<Geometry>map(p -> GEOMETRY_FACTORY.createPolygon(p.getExteriorRing()))
              .toList();
      parts = polygonsOf(OverlayNGRobust.union(filled, GEOMETRY_FACTORY));
    }
    return GEOMETRY_FACTORY.createMultiPolygon(
        parts.stream()
            .map(Polygon::getExteriorRing)
            .map(ring -> Orientation.isCCW(ring.getCoordinates()) ? ring : ring.reverse())
            .map(GEOMETRY_FACTORY::createPolygon)
            .toArray(Polygon[]::new));
  }
}
