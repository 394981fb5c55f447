package hotline.formats;

import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.algorithm.Area;
import org.locationtech.jts.algorithm.Distance;
import org.locationtech.jts.algorithm.RobustLineIntersector;
import org.locationtech.jts.algorithm.locate.IndexedPointInAreaLocator;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.CoordinateList;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Location;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.operation.buffer.BufferOp;
import org.locationtech.jts.operation.buffer.BufferParameters;
import org.locationtech.jts.simplify.DouglasPeuckerSimplifier;

/**
 * Converts an imported polygon to a valid outline for a flight notice. The outline always contains
 * the whole polygon, except for spikes and duplicate corners within {@link
 * #DUPLICATE_AND_SPIKE_TOLERANCE_M}. The computation uses an equirectangular projection, in metres.
 */
public final class PolygonConverter {
  /** Corners closer together than this are merged, and spikes narrower than this are removed. */
  private static final int DUPLICATE_AND_SPIKE_TOLERANCE_M = 1;

  /**
   * The largest tolerated distance between an edge drawn as a geodesic and the same edge drawn
   * straight in longitude and latitude. A file may mean either, so beyond this distance the outline
   * is enlarged to contain both.
   */
  private static final int GEODESIC_DEVIATION_MAX_M = 100;

  /**
   * A polygon that crosses itself forms two loops. If the smaller loop has at most this fraction of
   * the larger loop's area, the crossing is treated as a drawing inaccuracy and causes no warning.
   */
  private static final double MINOR_LOOP_AREA_FRACTION_MAX = 0.02;

  private static final double METRES_PER_DEGREE_LAT = 111_195;

  /**
   * The maximum number of corners that are simplified at a time. Long rings are split because
   * simplification takes quadratic time in the worst case.
   */
  private static final int CORNERS_PER_SIMPLIFIED_SEGMENT = 500;

  /**
   * The approximate maximum number of segments into which a ring is split for simplification. It is
   * limited because the end of every segment remains a corner of the result.
   */
  private static final int SIMPLIFIED_SEGMENTS_MAX = 40;

  private static final GeometryFactory GEOMETRY_FACTORY = new GeometryFactory();
  private static final BufferParameters MITRED_BUFFER_PARAMETERS =
      new BufferParameters(1, BufferParameters.CAP_SQUARE, BufferParameters.JOIN_MITRE, 2);

  private final double originLngDegrees;
  private final double metresPerDegreeLng;

  private PolygonConverter(Shape ring) {
    originLngDegrees = ring.lngLat()[0];
    metresPerDegreeLng =
        METRES_PER_DEGREE_LAT * Math.max(0.01, Math.cos(Math.toRadians(ring.lngLat()[1])));
  }

  /**
   * Adds a polygon's outer ring to an item, and discards its holes. An inner ring that extends
   * outside the outer ring is not a real hole, and is added as a separate shape.
   */
  static void addPolygon(List<Shape> rings, AirspaceItem item) {
    item.shapes.addAll(rings.subList(0, Math.min(1, rings.size())));
    if (rings.size() < 2) {
      return;
    }
    Shape.requireCornerCountWithinLimit(
        rings.stream().mapToInt(ring -> ring.lngLat().length / 2).sum());
    PolygonConverter projection = new PolygonConverter(rings.getFirst());
    Coordinate[] shell = closeRing(projection.project(rings.getFirst()));
    if (shell.length < 4) {
      throw new BadInput("import.coordinates");
    }
    var area = new IndexedPointInAreaLocator(GEOMETRY_FACTORY.createPolygon(shell));
    for (Shape hole : rings.subList(1, rings.size())) {
      if (projection.project(hole).stream()
          .anyMatch(corner -> area.locate(corner) == Location.EXTERIOR)) {
        item.shapes.add(hole);
      }
    }
    item.notes.add(Sentence.of("import.note.hole"));
  }

  /**
   * Returns the corners of a valid outline that contains a ring. Adds a note for each adjustment,
   * and a warning if the ring's corners seem to be in the wrong order.
   */
  public static List<Position> toOutlineCorners(
      Shape ring, Set<Sentence> notes, Set<Sentence> warnings) {
    PolygonConverter projection = new PolygonConverter(ring);
    List<Coordinate> corners = withoutDuplicatesAndSpikes(projection.project(ring), notes);
    if (corners.size() < 3) {
      throw new BadInput("import.no-area");
    }
    List<Position> exact = corners.stream().map(projection::unproject).toList();
    Coordinate[] closed = closeRing(corners);
    if (ring.boundaryErrorM() == 0 && Outline.check(exact).isEmpty()) {
      long deviationM = Math.round(projection.maxGeodesicDeviationM(closed));
      if (deviationM <= GEODESIC_DEVIATION_MAX_M) {
        return exact;
      }
      List<Position> enlarged = projection.simplifyAndEnlarge(closed, 0, notes);
      if (enlarged.isEmpty()) {
        warnings.add(Sentence.of("import.note.long-edges", deviationM));
      }
      return enlarged.isEmpty() ? exact : enlarged;
    }
    Coordinate crossing =
        corners.size() > Outline.VERTICES_MAX ? null : findMajorSelfIntersection(closed);
    if (crossing != null) {
      warnings.add(
          Sentence.of(
              "import.edges-cross", TypedPosition.readable(projection.unproject(crossing))));
    } else {
      if (exact.stream().distinct().count() < exact.size()) {
        notes.add(Sentence.of("import.note.hole"));
      }
      List<Position> enlarged = projection.simplifyAndEnlarge(closed, ring.boundaryErrorM(), notes);
      if (!enlarged.isEmpty()) {
        return enlarged;
      }
    }
    notes.add(Sentence.of("import.note.convex"));
    return ConvexEnclosure.around(exact, ring.boundaryErrorM());
  }

  /** Returns a point at which the ring crosses itself and forms two loops of comparable size. */
  private static @Nullable Coordinate findMajorSelfIntersection(Coordinate[] ring) {
    var edges = new RobustLineIntersector();
    for (int i = 1; i < ring.length; i++) {
      for (int j = i + 2; j < ring.length; j++) {
        edges.computeIntersection(ring[i - 1], ring[i], ring[j - 1], ring[j]);
        if (edges.isProper()) {
          List<Coordinate> loop = new ArrayList<>(Arrays.asList(ring).subList(i, j));
          loop.add(edges.getIntersection(0));
          double loopArea = Area.ofRingSigned(closeRing(loop));
          double restArea = Math.abs(Area.ofRingSigned(ring) - loopArea);
          if (Math.min(Math.abs(loopArea), restArea)
              > MINOR_LOOP_AREA_FRACTION_MAX * Math.max(Math.abs(loopArea), restArea)) {
            return loop.getLast();
          }
        }
      }
    }
    return null;
  }

  private static List<Coordinate> withoutDuplicatesAndSpikes(
      List<Coordinate> ring, Set<Sentence> notes) {
    List<Coordinate> retained = new ArrayList<>();
    for (Coordinate corner : ring) {
      while (retained.size() > 1
          && isDuplicateOrSpike(
              retained.get(retained.size() - 2), retained.getLast(), corner, notes)) {
        retained.removeLast();
      }
      retained.add(corner);
    }
    while (retained.size() > 2) {
      if (isDuplicateOrSpike(
          retained.get(retained.size() - 2), retained.getLast(), retained.getFirst(), notes)) {
        retained.removeLast();
      } else if (isDuplicateOrSpike(
          retained.getLast(), retained.getFirst(), retained.get(1), notes)) {
        retained.removeFirst();
      } else {
        break;
      }
    }
    return retained;
  }

  /** Returns whether a corner duplicates its neighbour or is the tip of a spike. */
  private static boolean isDuplicateOrSpike(
      Coordinate before, Coordinate corner, Coordinate after, Set<Sentence> notes) {
    if (corner.distance(before) < DUPLICATE_AND_SPIKE_TOLERANCE_M || corner.equals2D(after)) {
      return true;
    }
    boolean spike =
        corner.distance(after) >= DUPLICATE_AND_SPIKE_TOLERANCE_M
            && (Distance.pointToSegment(after, before, corner) < DUPLICATE_AND_SPIKE_TOLERANCE_M
                || Distance.pointToSegment(before, corner, after)
                    < DUPLICATE_AND_SPIKE_TOLERANCE_M);
    if (spike) {
      notes.add(Sentence.of("import.note.spike", DUPLICATE_AND_SPIKE_TOLERANCE_M));
    }
    return spike;
  }

  /**
   * Simplifies the ring until it has few enough corners, and expands it by as much as the
   * simplification may have removed. Returns an empty list if no valid outline results.
   */
  private List<Position> simplifyAndEnlarge(
      Coordinate[] ring, double boundaryErrorM, Set<Sentence> notes) {
    for (double toleranceM = DUPLICATE_AND_SPIKE_TOLERANCE_M;
        toleranceM < METRES_PER_DEGREE_LAT;
        toleranceM *= 2) {
      Coordinate[] coarse = simplifyRing(ring, toleranceM);
      if (coarse.length < 2 || coarse.length > Outline.VERTICES_MAX) {
        continue;
      }
      // The extra 20% covers the projection's scale distortion and the rounding in JTS's buffer
      // operation.
      double expansionM = 1.2 * (toleranceM + boundaryErrorM + maxGeodesicDeviationM(coarse));
      if (expansionM < METRES_PER_DEGREE_LAT
          && BufferOp.bufferOp(
                  GEOMETRY_FACTORY.createLineString(coarse), expansionM, MITRED_BUFFER_PARAMETERS)
              instanceof Polygon band) {
        Polygon wider = GEOMETRY_FACTORY.createPolygon(band.getExteriorRing());
        List<Coordinate> corners =
            withoutDuplicatesAndSpikes(List.of(wider.getCoordinates()), new HashSet<>());
        var area = new IndexedPointInAreaLocator(wider);
        List<Position> outline = corners.stream().map(this::unproject).toList();
        if (Outline.check(outline).isEmpty()
            && Stream.of(ring).allMatch(corner -> area.locate(corner) == Location.INTERIOR)) {
          notes.add(Sentence.of("import.note.enlarged", corners.size(), Math.round(expansionM)));
          return outline;
        }
      }
    }
    return List.of();
  }

  private static Coordinate[] simplifyRing(Coordinate[] ring, double toleranceM) {
    CoordinateList coarse = new CoordinateList();
    int step = Math.max(CORNERS_PER_SIMPLIFIED_SEGMENT, ring.length / SIMPLIFIED_SEGMENTS_MAX);
    for (int from = 0; from < ring.length - 1; from += step) {
      Coordinate[] segment = Arrays.copyOfRange(ring, from, Math.min(ring.length, from + step + 1));
      coarse.add(
          DouglasPeuckerSimplifier.simplify(GEOMETRY_FACTORY.createLineString(segment), toleranceM)
              .getCoordinates(),
          false);
    }
    return coarse.toCoordinateArray();
  }

  /**
   * Returns the largest distance, over all edges of a ring, between the midpoint of the edge drawn
   * as a geodesic and the same edge drawn as a straight line in the projection.
   */
  private double maxGeodesicDeviationM(Coordinate[] ring) {
    double max = 0;
    for (int i = 1; i < ring.length; i++) {
      Position from = unproject(ring[i - 1]);
      Position to = unproject(ring[i]);
      Position middle = from.toward(from.initialBearingMillidegrees(to), from.distanceMm(to) / 2);
      max = Math.max(max, Distance.pointToSegment(project(middle), ring[i - 1], ring[i]));
      if (Math.abs(ring[i].x - ring[i - 1].x) > 180 * metresPerDegreeLng) {
        // The ring encircles a pole, where this projection is not valid.
        max = Math.max(max, METRES_PER_DEGREE_LAT);
      }
    }
    return max;
  }

  private static Coordinate[] closeRing(List<Coordinate> corners) {
    return Stream.concat(corners.stream(), Stream.of(corners.getFirst()))
        .toArray(Coordinate[]::new);
  }

  private List<Coordinate> project(Shape ring) {
    return ring.positions().stream().map(this::project).toList();
  }

  private Coordinate project(Position point) {
    return new Coordinate(
        Math.IEEEremainder(point.lngNanodegrees() / 1e9 - originLngDegrees, 360)
            * metresPerDegreeLng,
        point.latNanodegrees() / 1e9 * METRES_PER_DEGREE_LAT);
  }

  private Position unproject(Coordinate point) {
    return Position.ofDegrees(
        point.y / METRES_PER_DEGREE_LAT, originLngDegrees + point.x / metresPerDegreeLng);
  }
}
