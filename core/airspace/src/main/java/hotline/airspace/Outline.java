package hotline.airspace;

import hotline.text.Sentence;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable polygon on the ellipsoid, bounded by the geodesics between its vertices and
 * including that border. The direction of the vertices is irrelevant: the interior is the smaller
 * of the two regions, which {@link #REACH_MAX_M} makes unambiguous.
 *
 * <p>A valid outline has 3 to {@value #VERTICES_MAX} distinct vertices, all within 5,000 km of
 * their centroid. Its edges neither cross nor come within {@link Footprint#ERROR_BOUND_MM} of each
 * other, except where neighbours share a vertex. At these two limits, machines may disagree by up
 * to that bound, so nothing that all nodes must agree on may depend on validity. Exact outlines are
 * private to the two nodes that exchange them.
 *
 * <p>This is a class rather than a record because it caches the vectors computed during validation.
 */
public final class Outline implements Footprint {
  /**
   * The maximum number of vertices in an outline. The limit also bounds the time spent on untrusted
   * input.
   */
  public static final int VERTICES_MAX = 128;

  /** The maximum distance of a vertex from the centroid of all vertices: 5,000 km. */
  public static final double REACH_MAX_M = 5_000_000;

  private final List<Position> vertices;
  private final OutlineRing ring;

  /** The cached figure. It is immutable, so threads that race merely compute it twice. */
  private volatile @Nullable GroundFigure figure;

  /** Creates an outline from vertices that pass {@link #check}. */
  public Outline(List<Position> vertices) {
    ValueChecks.requireValid(checkVertexCountAndDuplicates(vertices));
    this.vertices = List.copyOf(vertices);
    this.ring = OutlineRing.of(this.vertices);
    ValueChecks.requireValid(ring.check());
  }

  /**
   * Returns an outline that contains every point within {@code radiusMm} of the path; see {@link
   * PathBuffer}.
   *
   * @param path one or more positions, in order, joined by geodesics
   */
  public static Outline around(List<Position> path, long radiusMm) {
    return PathBuffer.outlineAround(path, radiusMm);
  }

  /** Returns the reason why the vertices are not a valid outline, or empty if they are. */
  public static Optional<String> check(List<Position> vertices) {
    return checkVertexCountAndDuplicates(vertices)
        .or(() -> OutlineRing.of(List.copyOf(vertices)).check())
        .map(Sentence::toString);
  }

  private static Optional<Sentence> checkVertexCountAndDuplicates(List<Position> vertices) {
    if (vertices.size() < 3 || vertices.size() > VERTICES_MAX) {
      return Optional.of(Sentence.of("shape.vertices", VERTICES_MAX, vertices.size()));
    }
    HashSet<Position> seen = new HashSet<>();
    for (Position vertex : vertices) {
      if (!seen.add(vertex)) {
        return Optional.of(Sentence.of("shape.vertex-twice", vertex));
      }
    }
    return Optional.empty();
  }

  /** Returns the vertices in their original order. */
  public List<Position> vertices() {
    return vertices;
  }

  GroundFigure figure() {
    GroundFigure known = figure;
    if (known == null) {
      known = GroundFigure.ofRing(ring);
      figure = known;
    }
    return known;
  }

  OutlineRing ring() {
    return ring;
  }

  /** Returns whether the other object is an outline with the same vertices in the same order. */
  @Override
  public boolean equals(Object o) {
    return o instanceof Outline other && vertices.equals(other.vertices);
  }

  @Override
  public int hashCode() {
    return vertices.hashCode();
  }

  @Override
  public String toString() {
    return "Outline" + vertices;
  }
}
