package hotline.airspace;

import java.util.ArrayList;
import java.util.List;

/**
 * Computes the minimum distance from points to outlines that do not contain them.
 *
 * <p>The minimum distance between two geodesics that do not meet is always attained at an end of
 * one of them. A shortest connection between two interior points would be perpendicular to both,
 * and on a surface of positive curvature, moving both points in the same direction would shorten
 * it. It is therefore sufficient to compare vertices with sides. Cheap vector bounds are applied
 * first, and the exact distance is computed only for sides that may be the nearest.
 */
final class OutlineDistanceSearch {
  /**
   * A side of an outline that may contain the point nearest to {@code position}, with a lower bound
   * on its distance from that position.
   */
  private record CandidateSide(double lowerBoundM, Position position, GeodesicEdge edge) {}

  private final List<CandidateSide> candidates = new ArrayList<>();
  private double upperBoundM = Double.MAX_VALUE;

  private OutlineDistanceSearch() {}

  /** Returns the distance in metres between two disjoint outlines. */
  static double distanceM(Outline a, Outline b) {
    OutlineDistanceSearch nearest = new OutlineDistanceSearch();
    RingEdgeCache sidesA = new RingEdgeCache(a.ring());
    RingEdgeCache sidesB = new RingEdgeCache(b.ring());
    for (int i = 0; i < a.ring().size(); i++) {
      nearest.addCandidateSides(a.ring().position(i), a.ring().vertex(i), sidesB);
    }
    for (int i = 0; i < b.ring().size(); i++) {
      nearest.addCandidateSides(b.ring().position(i), b.ring().vertex(i), sidesA);
    }
    return nearest.exactMinDistanceM();
  }

  /** Returns the distance in metres to an outline from a point outside it. */
  static double distanceM(Position position, Outline outline) {
    OutlineDistanceSearch nearest = new OutlineDistanceSearch();
    nearest.addCandidateSides(position, Vec.of(position), new RingEdgeCache(outline.ring()));
    return nearest.exactMinDistanceM();
  }

  private void addCandidateSides(Position position, Vec vec, RingEdgeCache sides) {
    OutlineRing ring = sides.ring();
    for (int side = 0; side < ring.size(); side++) {
      if (ring.chordDistanceLowerBound(side, vec) * Ellipsoid.CURVATURE_RADIUS_MIN_M
          > upperBoundM) {
        continue;
      }
      GeodesicEdge edge = sides.edge(side);
      double angle = edge.angleToArc(vec);
      double lowerBoundM = (angle - edge.deviationRadians()) * Ellipsoid.CURVATURE_RADIUS_MIN_M;
      if (lowerBoundM <= upperBoundM) {
        candidates.add(new CandidateSide(lowerBoundM, position, edge));
        upperBoundM =
            Math.min(
                upperBoundM, (angle + edge.deviationRadians()) * Ellipsoid.CURVATURE_RADIUS_MAX_M);
      }
    }
  }

  private double exactMinDistanceM() {
    double minM = Double.MAX_VALUE;
    for (CandidateSide candidate : candidates) {
      if (candidate.lowerBoundM <= Math.min(minM, upperBoundM)) {
        Position position = candidate.position;
        minM =
            Math.min(minM, candidate.edge.distanceM(position.latDegrees(), position.lngDegrees()));
      }
    }
    return minM;
  }
}
