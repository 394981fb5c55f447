package hotline.airspace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A footprint or the ground track of a path, together with everything within a margin of it.
 * Immutable.
 *
 * <p>All three shapes are held as a chain of geodesic segments: a circle is one point with its
 * radius added to the margin, and an outline is a closed chain whose inside belongs to it.
 */
final class GroundFigure {
  /**
   * A geodesic segment of the figure, which is a single point if both ends are equal. It lies
   * inside a ball of radius {@code boundingChordRadius} around {@code midpoint}.
   */
  private record Segment(
      Position from,
      Vec fromVec,
      Position to,
      Vec toVec,
      Vec midpoint,
      double boundingChordRadius) {
    static Segment between(Position from, Vec fromVec, Position to, Vec toVec) {
      if (from.equals(to)) {
        return new Segment(from, fromVec, to, toVec, fromVec, 0);
      }
      GeodesicEdge edge = GeodesicEdge.between(from, fromVec, to, toVec);
      return new Segment(from, fromVec, to, toVec, edge.midpoint(), edge.boundingChordRadius());
    }

    boolean isPoint() {
      return from.equals(to);
    }

    /**
     * Returns a new edge for this segment. Edges cannot be shared, because they cache their halves
     * and are not thread-safe.
     */
    GeodesicEdge newEdge() {
      return GeodesicEdge.between(from, fromVec, to, toVec);
    }

    /**
     * Returns whether the two segments come within {@code limitM} of each other. Segments that do
     * not cross are closest at an endpoint of one of them; see {@link OutlineDistanceSearch}.
     */
    boolean isWithin(double limitM, Segment other) {
      if ((midpoint.chordLength(other.midpoint) - boundingChordRadius - other.boundingChordRadius)
              * Ellipsoid.CURVATURE_RADIUS_MIN_M
          > limitM) {
        return false;
      }
      if (isPoint()) {
        return other.isPoint()
            ? Separation.distanceM(from, other.from) <= limitM
            : hasEndWithin(limitM, other.newEdge());
      }
      GeodesicEdge edge = newEdge();
      if (other.isPoint()) {
        return other.hasEndWithin(limitM, edge);
      }
      GeodesicEdge otherEdge = other.newEdge();
      return hasEndWithin(limitM, otherEdge)
          || other.hasEndWithin(limitM, edge)
          || edge.touches(otherEdge);
    }

    private boolean hasEndWithin(double limitM, GeodesicEdge edge) {
      return edge.isWithin(limitM, fromVec, from.latDegrees(), from.lngDegrees())
          || (!isPoint() && edge.isWithin(limitM, toVec, to.latDegrees(), to.lngDegrees()));
    }
  }

  private final List<Segment> segments;
  private final @Nullable OutlineRing ring;
  private final Vec capCentre;
  private final double capRadiusRadians;
  private final double marginM;

  private GroundFigure(
      List<Segment> segments,
      @Nullable OutlineRing ring,
      Vec capCentre,
      double capRadiusRadians,
      double marginM) {
    this.segments = segments;
    this.ring = ring;
    this.capCentre = capCentre;
    this.capRadiusRadians = capRadiusRadians;
    this.marginM = marginM;
  }

  static GroundFigure of(Footprint footprint) {
    return switch (footprint) {
      case Circle circle -> ofPolyline(List.of(circle.centre())).withExtraMargin(circle.radiusM());
      case Outline outline -> outline.figure();
    };
  }

  static GroundFigure of(FlightPath path) {
    return path.groundTrack();
  }

  static GroundFigure ofRing(OutlineRing ring) {
    List<Segment> sides = new ArrayList<>();
    for (int side = 0; side < ring.size(); side++) {
      int next = ring.nextIndex(side);
      sides.add(
          new Segment(
              ring.position(side),
              ring.vertex(side),
              ring.position(next),
              ring.vertex(next),
              ring.sideMidpoint(side),
              ring.sideBoundingRadius(side)));
    }
    return new GroundFigure(sides, ring, ring.centroid(), ring.capRadiusRadians(), 0);
  }

  static GroundFigure ofPolyline(List<Position> positions) {
    List<Vec> vecs = positions.stream().map(Vec::of).toList();
    List<Segment> legs = new ArrayList<>();
    for (int to = Math.min(1, positions.size() - 1); to < positions.size(); to++) {
      int from = Math.max(0, to - 1);
      legs.add(
          Segment.between(positions.get(from), vecs.get(from), positions.get(to), vecs.get(to)));
    }
    Vec capCentre = legs.get(legs.size() / 2).midpoint();
    double capRadiusRadians = 0;
    for (Segment leg : legs) {
      capRadiusRadians =
          Math.max(
              capRadiusRadians,
              capCentre.angleTo(leg.midpoint()) + Vec.chordToAngle(leg.boundingChordRadius()));
    }
    return new GroundFigure(legs, null, capCentre, capRadiusRadians, 0);
  }

  /** Returns this figure with a margin that is larger by {@code metres}. */
  GroundFigure withExtraMargin(double metres) {
    return new GroundFigure(segments, ring, capCentre, capRadiusRadians, marginM + metres);
  }

  /** Returns whether the two figures share a point, within {@link Footprint#ERROR_BOUND_MM}. */
  boolean intersects(GroundFigure other) {
    double limitM = Math.max(GeodesicEdge.TOUCH_DISTANCE_M, marginM + other.marginM);
    double gapRadians =
        capCentre.angleTo(other.capCentre) - capRadiusRadians - other.capRadiusRadians;
    if (gapRadians * Ellipsoid.CURVATURE_RADIUS_MIN_M > limitM) {
      return false;
    }
    // If the segments of the two figures do not touch, an outline contains either all or none of
    // the other figure's segments.
    return containsFirstPointOf(other)
        || other.containsFirstPointOf(this)
        || hasSegmentWithin(limitM, other);
  }

  /**
   * Returns whether this figure is an outline that contains all segments of {@code other}, and none
   * of them touches its border.
   */
  boolean strictlyContains(GroundFigure other) {
    return containsFirstPointOf(other) && !hasSegmentWithin(GeodesicEdge.TOUCH_DISTANCE_M, other);
  }

  private boolean containsFirstPointOf(GroundFigure other) {
    return ring != null
        && new RingEdgeCache(ring).ringContains(other.segments.getFirst().fromVec());
  }

  private boolean hasSegmentWithin(double limitM, GroundFigure other) {
    List<Segment> nearThis = other.segmentsNear(this, limitM);
    for (Segment one : nearThis.isEmpty() ? nearThis : segmentsNear(other, limitM)) {
      for (Segment two : nearThis) {
        if (one.isWithin(limitM, two)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the segments that may come within {@code limitM} of another figure's cap. */
  private List<Segment> segmentsNear(GroundFigure other, double limitM) {
    // A chord is never longer than its arc.
    double reach = other.capRadiusRadians + limitM / Ellipsoid.CURVATURE_RADIUS_MIN_M;
    List<Segment> near = new ArrayList<>();
    for (Segment each : segments) {
      if (each.midpoint().chordLength(other.capCentre) - each.boundingChordRadius() <= reach) {
        near.add(each);
      }
    }
    return near;
  }

  /**
   * Returns the centre of a spherical cap that contains the segments and, for an outline, its
   * interior.
   */
  Vec capCentre() {
    return capCentre;
  }

  /** Returns the angular radius of the bounding cap, excluding the margin. */
  double capRadiusRadians() {
    return capRadiusRadians;
  }

  double marginM() {
    return marginM;
  }

  /** Returns the boundary ring if this figure is an outline, and otherwise null. */
  @Nullable OutlineRing ring() {
    return ring;
  }

  /** Returns whether the figure is a single point with its margin. */
  boolean isDisc() {
    return segments.stream().allMatch(Segment::isPoint);
  }

  /** Returns a new edge for each segment, or an empty list if the figure is a single point. */
  List<GeodesicEdge> newEdges() {
    return segments.stream().filter(each -> !each.isPoint()).map(Segment::newEdge).toList();
  }
}
