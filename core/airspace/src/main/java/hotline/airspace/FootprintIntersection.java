package hotline.airspace;

/** Intersection tests for footprints. {@link Footprint#ERROR_BOUND_MM} explains their accuracy. */
final class FootprintIntersection {
  private FootprintIntersection() {}

  static boolean intersects(Footprint a, Footprint b) {
    return switch (a) {
      case Circle circle ->
          switch (b) {
            case Circle other -> circlesIntersect(circle, other);
            case Outline outline -> circleIntersectsOutline(circle, outline);
          };
      case Outline outline ->
          switch (b) {
            case Circle circle -> circleIntersectsOutline(circle, outline);
            case Outline other -> outlinesIntersect(outline, other);
          };
    };
  }

  static boolean contains(Footprint footprint, Position position) {
    return switch (footprint) {
      case Circle circle ->
          isWithin(circle.centre(), position, circle.radiusM() + GeodesicEdge.TOUCH_DISTANCE_M);
      case Outline outline -> isRingWithin(outline.ring(), position, GeodesicEdge.TOUCH_DISTANCE_M);
    };
  }

  private static boolean circlesIntersect(Circle a, Circle b) {
    return isWithin(
        a.centre(), b.centre(), a.radiusM() + b.radiusM() + GeodesicEdge.TOUCH_DISTANCE_M);
  }

  private static boolean isWithin(Position a, Position b, double limitM) {
    double angle = Vec.of(a).angleTo(Vec.of(b));
    if (angle * Ellipsoid.CURVATURE_RADIUS_MIN_M > limitM) {
      return false;
    }
    return angle * Ellipsoid.CURVATURE_RADIUS_MAX_M <= limitM
        || Separation.distanceM(a, b) <= limitM;
  }

  private static boolean circleIntersectsOutline(Circle circle, Outline outline) {
    return isRingWithin(
        outline.ring(), circle.centre(), circle.radiusM() + GeodesicEdge.TOUCH_DISTANCE_M);
  }

  /** Returns whether the ring or its interior is within {@code limitM} of {@code position}. */
  private static boolean isRingWithin(OutlineRing ring, Position position, double limitM) {
    Vec point = Vec.of(position);
    double gapRadians = point.angleTo(ring.centroid()) - ring.capRadiusRadians();
    if (gapRadians * Ellipsoid.CURVATURE_RADIUS_MIN_M > limitM) {
      return false;
    }
    RingEdgeCache sides = new RingEdgeCache(ring);
    return sides.hasSideWithin(limitM, point, position) || sides.ringContains(point);
  }

  private static boolean outlinesIntersect(Outline a, Outline b) {
    OutlineRing ringA = a.ring();
    OutlineRing ringB = b.ring();
    double gapRadians =
        ringA.centroid().angleTo(ringB.centroid())
            - ringA.capRadiusRadians()
            - ringB.capRadiusRadians();
    if (gapRadians * Ellipsoid.CURVATURE_RADIUS_MIN_M > GeodesicEdge.TOUCH_DISTANCE_M) {
      return false;
    }
    RingEdgeCache sidesA = new RingEdgeCache(ringA);
    RingEdgeCache sidesB = new RingEdgeCache(ringB);
    for (int i = 0; i < ringA.size(); i++) {
      for (int j = 0; j < ringB.size(); j++) {
        if (sidesA.sidesTouch(i, sidesB, j)) {
          return true;
        }
      }
    }
    // The borders do not touch, so one outline contains either all of the other or none of it.
    return sidesA.ringContains(ringB.vertex(0)) || sidesB.ringContains(ringA.vertex(0));
  }
}
