package hotline.airspace;

import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/**
 * The vertices of an outline as unit vectors. The ring also stores a bounding ball for each side
 * and a bounding spherical cap for the whole outline, so that most queries need no exact test of a
 * side. This class is immutable.
 */
final class OutlineRing {
  /**
   * The maximum distance of a vertex from the centroid ({@link Outline#REACH_MAX_M}) as an angle.
   * The conversion uses the Earth's largest radius of curvature, so the angle is never too large.
   */
  private static final double RADIUS_MAX_RADIANS =
      Outline.REACH_MAX_M / Ellipsoid.CURVATURE_RADIUS_MAX_M;

  private final List<Position> vertices;
  private final Vec[] vertexVectors;
  private final Vec[] sideMidpoints;
  private final double[] sideBoundingRadii;
  private final Vec centroid;
  private final double radiusRadians;

  private OutlineRing(
      List<Position> vertices, Vec[] vertexVectors, Vec centroid, double radiusRadians) {
    this.vertices = vertices;
    this.vertexVectors = vertexVectors;
    this.centroid = centroid;
    this.radiusRadians = radiusRadians;
    sideMidpoints = new Vec[vertexVectors.length];
    sideBoundingRadii = new double[vertexVectors.length];
    for (int i = 0; i < vertexVectors.length; i++) {
      GeodesicEdge edge = newEdge(i);
      sideMidpoints[i] = edge.midpoint();
      sideBoundingRadii[i] = edge.boundingChordRadius();
    }
  }

  static OutlineRing of(List<Position> vertices) {
    Vec[] vertexVectors = vertices.stream().map(Vec::of).toArray(Vec[]::new);
    Vec sum = new Vec(0, 0, 0);
    for (Vec vec : vertexVectors) {
      sum = sum.plus(vec);
    }
    Vec centroid = sum.normalised();
    double radiusRadians = 0;
    for (Vec vec : vertexVectors) {
      radiusRadians = Math.max(radiusRadians, centroid.angleTo(vec));
    }
    return new OutlineRing(vertices, vertexVectors, centroid, radiusRadians);
  }

  /** Returns the reason why this ring is not a valid outline, or empty if it is. */
  Optional<Sentence> check() {
    // If the vertices sum to zero, the centroid has no direction and the radius is NaN.
    if (!(radiusRadians <= RADIUS_MAX_RADIANS)) {
      return Optional.of(Sentence.of("shape.too-wide"));
    }
    RingEdgeCache sides = new RingEdgeCache(this);
    for (int i = 0; i < size(); i++) {
      for (int j = i + 1; j < size(); j++) {
        if (sidesTouch(sides, i, j)) {
          return Optional.of(Sentence.of("shape.edges-cross", i + 1, j + 1));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether sides i and j, where i &lt; j, touch anywhere other than at a shared vertex.
   */
  private boolean sidesTouch(RingEdgeCache sides, int i, int j) {
    if (j == i + 1) {
      return adjacentSidesOverlap(sides, i, j);
    }
    if (i == 0 && j == size() - 1) {
      return adjacentSidesOverlap(sides, j, i);
    }
    return sides.sidesTouch(i, sides, j);
  }

  private boolean adjacentSidesOverlap(RingEdgeCache sides, int side, int next) {
    return isVertexOnEdge(sides.edge(side), nextIndex(next))
        || isVertexOnEdge(sides.edge(next), side);
  }

  private boolean isVertexOnEdge(GeodesicEdge edge, int vertex) {
    Position at = vertices.get(vertex);
    return edge.isWithin(
        GeodesicEdge.TOUCH_DISTANCE_M, vertexVectors[vertex], at.latDegrees(), at.lngDegrees());
  }

  /** Returns the number of vertices, which equals the number of sides. */
  int size() {
    return vertexVectors.length;
  }

  Position position(int vertex) {
    return vertices.get(vertex);
  }

  Vec vertex(int vertex) {
    return vertexVectors[vertex];
  }

  int nextIndex(int vertex) {
    return vertex + 1 == vertexVectors.length ? 0 : vertex + 1;
  }

  Vec sideMidpoint(int side) {
    return sideMidpoints[side];
  }

  double sideBoundingRadius(int side) {
    return sideBoundingRadii[side];
  }

  /** Returns a new edge for the side that starts at the vertex with the same index. */
  GeodesicEdge newEdge(int side) {
    int next = nextIndex(side);
    return GeodesicEdge.between(
        vertices.get(side), vertexVectors[side], vertices.get(next), vertexVectors[next]);
  }

  /**
   * Returns a lower bound on the chord distance between a side of this ring and a side of another.
   */
  double chordDistanceLowerBound(int side, OutlineRing other, int otherSide) {
    return sideMidpoints[side].chordLength(other.sideMidpoints[otherSide])
        - sideBoundingRadii[side]
        - other.sideBoundingRadii[otherSide];
  }

  /** Returns a lower bound on the chord distance from {@code point} to a side. */
  double chordDistanceLowerBound(int side, Vec point) {
    return sideMidpoints[side].chordLength(point) - sideBoundingRadii[side];
  }

  /**
   * Returns the direction of the centroid. All vertices of a valid outline lie within 45 degrees of
   * it.
   */
  Vec centroid() {
    return centroid;
  }

  /**
   * Returns the radius, in radians, of a cap around the centroid that contains the ring, allowing
   * for the deviation of its sides from great circles.
   */
  double capRadiusRadians() {
    return radiusRadians + Ellipsoid.geodesicDeviationRadians(2 * radiusRadians);
  }
}
