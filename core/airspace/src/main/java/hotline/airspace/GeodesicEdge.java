package hotline.airspace;

import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicData;
import net.sf.geographiclib.GeodesicLine;
import net.sf.geographiclib.GeodesicMask;
import org.jspecify.annotations.Nullable;

/**
 * A geodesic between two points less than a quarter turn apart. It is approximated by a
 * great-circle arc on the unit sphere of normals, together with the maximum deviation of the
 * geodesic from that arc. Where more precision is needed, the edge is bisected at the geodesic's
 * midpoint, which divides the deviation by four. Most queries thus need only vector arithmetic, and
 * only close cases need computations on the ellipsoid.
 *
 * <p>This class caches its halves and is not thread-safe.
 */
final class GeodesicEdge {
  /** Two edges whose computed gap is at most this many metres are considered to touch. */
  static final double TOUCH_DISTANCE_M = 0.009;

  /**
   * The tolerance at which the bisection of two edges stops: 0.25 mm on the ground, expressed in
   * radians. Bisection stops when the edges' deviations from their great-circle arcs add up to no
   * more than this.
   */
  private static final double DEVIATION_TOLERANCE_RADIANS =
      0.00025 / Ellipsoid.CURVATURE_RADIUS_MAX_M;

  /**
   * The search for the nearest point stops when its step along the edge is below this many metres.
   */
  private static final double SEARCH_STEP_TOLERANCE_M = 0.0001;

  private static final int SEARCH_ITERATIONS_MAX = 30;

  private final double fromLat;
  private final double fromLng;
  private final double toLat;
  private final double toLng;
  private final Vec from;
  private final Vec to;
  private final Vec planeNormal;
  private final Vec tangentAtStart;
  private final Vec tangentAtEnd;
  private final Vec midpoint;
  private final double arcLengthRadians;
  private final double deviationRadians;
  private final double boundingChordRadius;
  private @Nullable GeodesicEdge firstHalf;
  private @Nullable GeodesicEdge secondHalf;
  private @Nullable GeodesicLine cachedGeodesic;

  private GeodesicEdge(
      double fromLat, double fromLng, Vec from, double toLat, double toLng, Vec to) {
    this.fromLat = fromLat;
    this.fromLng = fromLng;
    this.toLat = toLat;
    this.toLng = toLng;
    this.from = from;
    this.to = to;
    // Compute the normal from the difference and the sum of the endpoints. Unlike their direct
    // cross product, this stays accurate when the endpoints are close together.
    planeNormal = from.minus(to).cross(from.plus(to)).normalised();
    tangentAtStart = planeNormal.cross(from);
    tangentAtEnd = planeNormal.cross(to);
    midpoint = from.plus(to).normalised();
    arcLengthRadians = from.angleTo(to);
    deviationRadians = Ellipsoid.geodesicDeviationRadians(arcLengthRadians);
    boundingChordRadius = midpoint.chordLength(to) + deviationRadians;
  }

  static GeodesicEdge between(Position from, Vec fromVec, Position to, Vec toVec) {
    return new GeodesicEdge(
        from.latDegrees(), from.lngDegrees(), fromVec, to.latDegrees(), to.lngDegrees(), toVec);
  }

  Vec from() {
    return from;
  }

  Vec to() {
    return to;
  }

  /**
   * Returns the maximum deviation of the geodesic from its approximating great-circle arc, in
   * radians.
   */
  double deviationRadians() {
    return deviationRadians;
  }

  /** Returns the midpoint of the arc. */
  Vec midpoint() {
    return midpoint;
  }

  /**
   * Returns the radius, as a chord length, of a ball around {@link #midpoint} that contains the
   * geodesic.
   */
  double boundingChordRadius() {
    return boundingChordRadius;
  }

  /** Returns a lower bound on the chord distance between this geodesic and {@code other}. */
  private double chordDistanceLowerBound(GeodesicEdge other) {
    return midpoint.chordLength(other.midpoint) - boundingChordRadius - other.boundingChordRadius;
  }

  /** Returns the angle between {@code point} and the nearest point of the arc. */
  double angleToArc(Vec point) {
    Vec offset = point.minus(from);
    if (offset.dot(tangentAtStart) >= 0 && point.minus(to).dot(tangentAtEnd) <= 0) {
      return Math.asin(Math.min(1, Math.abs(offset.dot(planeNormal))));
    }
    return Vec.chordToAngle(Math.min(from.chordLength(point), to.chordLength(point)));
  }

  /** Returns the smallest angle between an end of either arc and the other arc. */
  double minEndpointAngle(GeodesicEdge other) {
    return Math.min(
        Math.min(angleToArc(other.from), angleToArc(other.to)),
        Math.min(other.angleToArc(from), other.angleToArc(to)));
  }

  /** Returns whether the two arcs cross at a point interior to both. */
  boolean arcCrosses(GeodesicEdge other) {
    double otherFrom = other.from.minus(from).dot(planeNormal);
    double otherTo = other.to.minus(from).dot(planeNormal);
    if (otherFrom * otherTo >= 0) {
      return false;
    }
    double thisFrom = from.minus(other.from).dot(other.planeNormal);
    double thisTo = to.minus(other.from).dot(other.planeNormal);
    return thisFrom * thisTo < 0 && otherFrom * thisFrom < 0;
  }

  /** Returns whether the gap between the two geodesics is at most {@link #TOUCH_DISTANCE_M}. */
  boolean touches(GeodesicEdge other) {
    double deviationSum = deviationRadians + other.deviationRadians;
    if (chordDistanceLowerBound(other) * Ellipsoid.CURVATURE_RADIUS_MIN_M > TOUCH_DISTANCE_M) {
      return false;
    }
    double ends = minEndpointAngle(other);
    boolean crosses = arcCrosses(other);
    double gap = crosses ? 0 : ends;
    if ((gap - deviationSum) * Ellipsoid.CURVATURE_RADIUS_MIN_M > TOUCH_DISTANCE_M) {
      return false;
    }
    // If the arcs cross and every end is farther from the other arc than the sum of the deviations,
    // then the geodesics cross too.
    if ((crosses && ends > deviationSum)
        || (gap + deviationSum) * Ellipsoid.CURVATURE_RADIUS_MAX_M <= TOUCH_DISTANCE_M) {
      return true;
    }
    if (deviationSum <= DEVIATION_TOLERANCE_RADIANS) {
      return gap * Ellipsoid.CURVATURE_RADIUS_MAX_M <= TOUCH_DISTANCE_M;
    }
    return deviationRadians >= other.deviationRadians
        ? firstHalfEdge().touches(other) || secondHalfEdge().touches(other)
        : touches(other.firstHalfEdge()) || touches(other.secondHalfEdge());
  }

  /**
   * Returns whether a point, given both as a vector and in degrees, is within {@code limitM} metres
   * of the geodesic.
   */
  boolean isWithin(double limitM, Vec point, double lat, double lng) {
    double arcDistance = angleToArc(point);
    if ((arcDistance - deviationRadians) * Ellipsoid.CURVATURE_RADIUS_MIN_M > limitM) {
      return false;
    }
    return (arcDistance + deviationRadians) * Ellipsoid.CURVATURE_RADIUS_MAX_M <= limitM
        || distanceM(lat, lng) <= limitM;
  }

  /**
   * Returns the distance in metres from a point to the geodesic, accurate to 0.1 mm up to 10,000
   * km. Each iteration solves the right spherical triangle formed by the point, the current
   * estimate and the foot of the perpendicular (Napier: tan x = tan d cos γ). The ellipsoid differs
   * from the sphere by about 1/150 of the step, so the steps shrink by that factor. The distance
   * converges even faster, because it is stationary at its minimum.
   */
  double distanceM(double lat, double lng) {
    GeodesicLine geodesic = geodesicLine();
    double length = geodesic.Distance();
    double alongM = Math.clamp(nearestFraction(Vec.ofDegrees(lat, lng)), 0, 1) * length;
    double minDistanceM = Double.MAX_VALUE;
    for (int step = 0; step < SEARCH_ITERATIONS_MAX; step++) {
      GeodesicData point =
          geodesic.Position(
              alongM, GeodesicMask.LATITUDE | GeodesicMask.LONGITUDE | GeodesicMask.AZIMUTH);
      GeodesicData back =
          Geodesic.WGS84.Inverse(
              point.lat2, point.lon2, lat, lng, GeodesicMask.DISTANCE | GeodesicMask.AZIMUTH);
      minDistanceM = Math.min(minDistanceM, back.s12);
      double turn = Math.toRadians(back.azi1 - point.azi2);
      double distanceRadians = back.s12 / Ellipsoid.EQUATOR_M;
      double foot =
          Math.atan2(Math.sin(distanceRadians) * Math.cos(turn), Math.cos(distanceRadians))
              * Ellipsoid.EQUATOR_M;
      double next = Math.clamp(alongM + foot, 0, length);
      if (Math.abs(next - alongM) < SEARCH_STEP_TOLERANCE_M) {
        break;
      }
      alongM = next;
    }
    return minDistanceM;
  }

  /**
   * Returns where the arc comes nearest to {@code point}, as a fraction of the arc's length. The
   * result may lie outside the range 0 to 1.
   */
  private double nearestFraction(Vec point) {
    return Math.atan2(point.dot(tangentAtStart), point.dot(from)) / arcLengthRadians;
  }

  private GeodesicLine geodesicLine() {
    GeodesicLine cached = cachedGeodesic;
    if (cached == null) {
      cached =
          Geodesic.WGS84.InverseLine(
              fromLat,
              fromLng,
              toLat,
              toLng,
              GeodesicMask.STANDARD | GeodesicMask.DISTANCE_IN | GeodesicMask.AZIMUTH);
      cachedGeodesic = cached;
    }
    return cached;
  }

  /** Returns the first half of the geodesic. */
  GeodesicEdge firstHalfEdge() {
    bisect();
    return requireBisected(firstHalf);
  }

  /** Returns the second half of the geodesic. */
  GeodesicEdge secondHalfEdge() {
    bisect();
    return requireBisected(secondHalf);
  }

  private void bisect() {
    if (firstHalf == null) {
      GeodesicLine geodesic = geodesicLine();
      GeodesicData half =
          geodesic.Position(
              geodesic.Distance() / 2, GeodesicMask.LATITUDE | GeodesicMask.LONGITUDE);
      Vec midpoint = Vec.ofDegrees(half.lat2, half.lon2);
      firstHalf = new GeodesicEdge(fromLat, fromLng, from, half.lat2, half.lon2, midpoint);
      secondHalf = new GeodesicEdge(half.lat2, half.lon2, midpoint, toLat, toLng, to);
    }
  }

  private static GeodesicEdge requireBisected(@Nullable GeodesicEdge edge) {
    if (edge == null) {
      throw new IllegalStateException("the edge has not been bisected yet");
    }
    return edge;
  }
}
