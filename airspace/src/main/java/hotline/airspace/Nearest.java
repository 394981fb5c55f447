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
final class Nearest {
  /** A side that may contain the nearest point, with a lower bound on its distance. */
  private record Candidate(double atLeastM, Position place, Edge edge) {}

  private final List<Candidate> candidates = new ArrayList<>();
  private double upperBoundM = Double.MAX_VALUE;

  private Nearest() {}

  /** Returns the distance in metres between two disjoint outlines. */
  static double between(Outline a, Outline b) {
    Nearest nearest = new Nearest();
    Sides sidesA = new Sides(a.ring());
    Sides sidesB = new Sides(b.ring());
    for (int i = 0; i < a.ring().size(); i++) {
      nearest.consider(a.ring().position(i), a.ring().vertex(i), sidesB);
    }
    for (int i = 0; i < b.ring().size(); i++) {
      nearest.consider(b.ring().position(i), b.ring().vertex(i), sidesA);
    }
    return nearest.exactM();
  }

  /** Returns the distance in metres to an outline from a point outside it. */
  static double between(Position place, Outline outline) {
    Nearest nearest = new Nearest();
    nearest.consider(place, Vec.of(place), new Sides(outline.ring()));
    return nearest.exactM();
  }

  private void consider(Position place, Vec vec, Sides sides) {
    Ring ring = sides.ring();
    for (int side = 0; side < ring.size(); side++) {
      if (ring.chordAtLeast(side, vec) * Ellipsoid.RADIUS_MIN_M > upperBoundM) {
        continue;
      }
      Edge edge = sides.edge(side);
      double angle = edge.arcAngle(vec);
      double atLeastM = (angle - edge.sway()) * Ellipsoid.RADIUS_MIN_M;
      if (atLeastM <= upperBoundM) {
        candidates.add(new Candidate(atLeastM, place, edge));
        upperBoundM = Math.min(upperBoundM, (angle + edge.sway()) * Ellipsoid.RADIUS_MAX_M);
      }
    }
  }

  private double exactM() {
    double minM = Double.MAX_VALUE;
    for (Candidate candidate : candidates) {
      if (candidate.atLeastM <= Math.min(minM, upperBoundM)) {
        Position place = candidate.place;
        minM = Math.min(minM, candidate.edge.distanceM(place.latDegrees(), place.lngDegrees()));
      }
    }
    return minM;
  }
}
