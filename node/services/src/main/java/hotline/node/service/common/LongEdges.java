package hotline.node.service.common;

import static hotline.formats.ChartLines.straightBetween;

import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.formats.ChartLines;
import hotline.formats.PolygonConverter;
import hotline.formats.Shape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Enlarges a typed outline so that it contains both readings of its long edges. The edges of an
 * {@link Outline} are geodesics, but an officer who types two corners on one parallel usually means
 * that parallel.
 *
 * <p>Corners are added only where the edge that is straight in latitude and longitude lies outside
 * the outline. An outline that has been enlarged therefore stays the same when it is entered again.
 */
public final class LongEdges {
  /** The tolerated distance between the two readings of an edge, as for imported outlines. */
  private static final long DEVIATION_MAX_MM = 100_000;

  private LongEdges() {}

  /** Returns the outline itself if its edges are short, and otherwise a larger one. */
  public static Outline enlarge(Outline outline) {
    Outline enlarged = addCorners(outline);
    return enlarged.equals(outline) || ChartLines.containsBothReadings(enlarged, outline.vertices())
        ? enlarged
        : widen(outline);
  }

  /**
   * Adds the corners of the straight edges, which is how every release reads a signed keep-out. An
   * outline that is narrower than the gap between the readings can lose a part of its geodesics.
   */
  public static Outline addCorners(Outline outline) {
    List<Position> typed = outline.vertices();
    List<Position> corners = new ArrayList<>();
    for (int i = 0; i < typed.size(); i++) {
      Position from = typed.get(i);
      Position to = typed.get((i + 1) % typed.size());
      corners.add(from);
      int pieces = countPieces(from, to);
      for (int piece = 1; piece < pieces; piece++) {
        Position corner = straightBetween(from, to, (double) piece / pieces);
        if (!outline.contains(corner)) {
          corners.add(corner);
        }
      }
    }
    if (corners.size() == typed.size()) {
      return outline;
    }
    return Outline.check(corners).isEmpty() ? new Outline(corners) : widen(outline);
  }

  private static Outline widen(Outline outline) {
    return new Outline(
        PolygonConverter.toOutlineCorners(
            Shape.of(Shape.Kind.RING, outline.vertices(), 0), new HashSet<>(), new HashSet<>()));
  }

  /** Returns into how many pieces an edge must be cut for its two readings to agree. */
  private static int countPieces(Position from, Position to) {
    for (int pieces = 1; pieces <= Outline.VERTICES_MAX; pieces++) {
      boolean agree = true;
      for (int piece = 0; agree && piece < pieces; piece++) {
        agree =
            agree(
                straightBetween(from, to, (double) piece / pieces),
                straightBetween(from, to, (piece + 1.0) / pieces));
      }
      if (agree) {
        return pieces;
      }
    }
    return Outline.VERTICES_MAX + 1;
  }

  /** Tests three points, because the readings of an edge across the equator cross each other. */
  private static boolean agree(Position from, Position to) {
    long bearing = from.initialBearingMillidegrees(to);
    for (int quarter = 1; quarter < 4; quarter++) {
      Position straight = straightBetween(from, to, quarter / 4.0);
      if (straight.distanceMm(from.toward(bearing, from.distanceMm(straight))) > DEVIATION_MAX_MM) {
        return false;
      }
    }
    return true;
  }
}
