package hotline.airspace;

import java.util.Optional;

/**
 * Computes the closest approach of two flights, in closed form for each pair of straight pieces
 * (see {@link PiecewiseLinearPath}).
 *
 * <p>While two pieces overlap in time, their relative position is r = r₀ + r₁ t. Below {@link
 * #PROJECTION_DISTANCE_MAX_M}, r is projected onto the tangent plane midway between them, which
 * removes the depth of each chord below the surface. With the height difference z linear in t, the
 * minima D and V, and the datum margin m, the function f(t) = max(|r|/D, (z − m)/V, (−z − m)/V) is
 * convex. Its minimum is at an end, where |r| is smallest, where z = 0, or where |r|/D equals one
 * of the other terms, which is a quadratic equation. All these candidates are evaluated.
 *
 * <p>For pieces of up to L = 20 km, the error of |r| is bounded as follows. The ends are exact, and
 * each chord deviates horizontally from its flight by at most L³/(60 R²) = 3 mm. The normal of the
 * projection is off by up to L/(2R) = 1.6 mrad, which shortens the distance by a fraction 1.3·10⁻⁶
 * and adds 1.6/1000 of the 8 m of depth, or 13 mm. At 50 km the total is 85 mm. It counts twice
 * when two instants are compared, which {@link ClosestApproach#ERROR_BOUND_MM} covers. Using chords
 * instead of arcs affects the choice of instant only through the 1 % variation in the radius of
 * curvature: by 1 mm at 50 km, and by 0.1 % of the distance at 10,000 km. The reported distances
 * are computed from the true positions at the chosen instant.
 */
final class ClosestApproachSearch {
  private static final double PROJECTION_DISTANCE_MAX_M = 500_000;

  /**
   * A small amount that is added to a distance before it is rounded down. It prevents a distance
   * that exactly equals a separation minimum from being rounded to below that minimum.
   */
  private static final double ROUNDING_ALLOWANCE = 1e-3;

  private final PiecewiseLinearPath pathA;
  private final PiecewiseLinearPath pathB;
  private final double horizontalMinimumM;
  private final double verticalMinimumFeet;
  private final double datumMarginFeet;

  private double minSeparationRatio = Double.MAX_VALUE;
  private long closestTimeUs;

  private ClosestApproachSearch(FlightPath a, FlightPath b, Minima minima) {
    this.pathA = a.linearApproximation();
    this.pathB = b.linearApproximation();
    horizontalMinimumM = minima.horizontalMm() / 1000.0;
    verticalMinimumFeet = minima.verticalFeet();
    datumMarginFeet = a.datum() == b.datum() ? 0 : minima.datumMarginFeet();
  }

  static Optional<ClosestApproach> findClosestApproach(FlightPath a, FlightPath b, Minima minima) {
    long fromUs = Math.max(a.times().startUs(), b.times().startUs());
    long toUs = Math.min(a.times().endUs(), b.times().endUs());
    if (fromUs > toUs) {
      return Optional.empty();
    }
    ClosestApproachSearch approach = new ClosestApproachSearch(a, b, minima);
    approach.searchInterval(fromUs, toUs);
    return Optional.of(approach.toClosestApproach(a.datum() != b.datum()));
  }

  private void searchInterval(long fromUs, long toUs) {
    int pieceA = pathA.pieceIndexAt(fromUs);
    int pieceB = pathB.pieceIndexAt(fromUs);
    long atUs = fromUs;
    while (true) {
      long untilUs =
          Math.min(Math.min(pathA.knotTimeUs(pieceA + 1), pathB.knotTimeUs(pieceB + 1)), toUs);
      searchPiecePair(pieceA, pieceB, atUs, untilUs);
      if (untilUs == toUs) {
        return;
      }
      if (pathA.knotTimeUs(pieceA + 1) == untilUs) {
        pieceA++;
      }
      if (pathB.knotTimeUs(pieceB + 1) == untilUs) {
        pieceB++;
      }
      atUs = untilUs;
    }
  }

  private void searchPiecePair(int pieceA, int pieceB, long fromUs, long toUs) {
    Vec fromA = pathA.positionAt(pieceA, fromUs);
    Vec fromB = pathB.positionAt(pieceB, fromUs);
    Vec toA = pathA.positionAt(pieceA, toUs);
    Vec toB = pathB.positionAt(pieceB, toUs);
    Vec start = fromA.minus(fromB);
    Vec change = toA.minus(toB).minus(start);
    double startM = start.norm();
    // Skip this pair of path segments if it cannot improve on the closest approach so far. The
    // factor 0.999 allows for the projection onto the tangent plane, which shortens the distance by
    // less than 0.1 %.
    if (0.999 * (startM - change.norm()) / horizontalMinimumM > minSeparationRatio) {
      return;
    }
    if (startM < PROJECTION_DISTANCE_MAX_M) {
      Vec up = Ellipsoid.outwardNormalAt(fromA.plus(fromB).plus(toA).plus(toB));
      start = start.minus(up.times(start.dot(up)));
      change = change.minus(up.times(change.dot(up)));
    }
    double startHeightDifference =
        pathA.heightFeetAt(pieceA, fromUs) - pathB.heightFeetAt(pieceB, fromUs);
    double heightDifferenceChange =
        pathA.heightFeetAt(pieceA, toUs) - pathB.heightFeetAt(pieceB, toUs) - startHeightDifference;
    new RelativeMotion(
            start, change, startHeightDifference, heightDifferenceChange, fromUs, toUs - fromUs)
        .evaluateCandidateTimes();
  }

  private ClosestApproach toClosestApproach(boolean datumsDiffer) {
    PathPoint atA = pathA.pathPointAt(closestTimeUs);
    PathPoint atB = pathB.pathPointAt(closestTimeUs);
    double apartM = Separation.distanceM(atA.position(), atB.position());
    double apartFeet =
        Math.abs(
                pathA.heightFeetAt(pathA.pieceIndexAt(closestTimeUs), closestTimeUs)
                    - pathB.heightFeetAt(pathB.pieceIndexAt(closestTimeUs), closestTimeUs))
            - datumMarginFeet;
    return new ClosestApproach(
        closestTimeUs,
        (long) Math.floor(1000 * apartM + ROUNDING_ALLOWANCE),
        (long) Math.floor(Math.max(0, apartFeet) + ROUNDING_ALLOWANCE),
        atA.position(),
        atB.position(),
        datumsDiffer);
  }

  /**
   * The relative motion of two aircraft during an interval in which each flies along one straight
   * segment. Time is scaled to run from 0 to 1 over that interval.
   */
  private final class RelativeMotion {
    private final double startDistanceSquared;
    private final double distanceVelocityProduct;
    private final double relativeSpeedSquared;
    private final double startHeightDifference;
    private final double heightDifferenceChange;
    private final double scaledDatumMargin;
    private final long fromUs;
    private final long durationUs;

    RelativeMotion(
        Vec start,
        Vec change,
        double startHeightDifference,
        double heightDifferenceChange,
        long fromUs,
        long durationUs) {
      // The three coefficients below define |r|²/D² = c₀ + 2 c₁ t + c₂ t², in that order.
      double scale = 1 / (horizontalMinimumM * horizontalMinimumM);
      startDistanceSquared = start.dot(start) * scale;
      distanceVelocityProduct = start.dot(change) * scale;
      relativeSpeedSquared = change.dot(change) * scale;
      this.startHeightDifference = startHeightDifference / verticalMinimumFeet;
      this.heightDifferenceChange = heightDifferenceChange / verticalMinimumFeet;
      scaledDatumMargin = datumMarginFeet / verticalMinimumFeet;
      this.fromUs = fromUs;
      this.durationUs = durationUs;
    }

    void evaluateCandidateTimes() {
      evaluateAtFraction(0);
      evaluateAtFraction(1);
      evaluateAtFraction(-distanceVelocityProduct / relativeSpeedSquared);
      evaluateAtFraction(-startHeightDifference / heightDifferenceChange);
      evaluateCrossings(startHeightDifference - scaledDatumMargin, heightDifferenceChange);
      evaluateCrossings(-startHeightDifference - scaledDatumMargin, -heightDifferenceChange);
    }

    /**
     * Evaluates the times t at which the horizontal ratio |r|/D equals the absolute value of the
     * linear term {@code startValue} + {@code rate} · t.
     */
    private void evaluateCrossings(double startValue, double rate) {
      double square = relativeSpeedSquared - rate * rate;
      double half = distanceVelocityProduct - startValue * rate;
      double constant = startDistanceSquared - startValue * startValue;
      double root = Math.sqrt(half * half - square * constant);
      // Use both forms of the quadratic formula, so that neither root suffers from cancellation.
      double sum = half >= 0 ? -half - root : -half + root;
      evaluateAtFraction(sum / square);
      evaluateAtFraction(constant / sum);
    }

    /**
     * Evaluates the separation at the given fraction of the interval, and records that instant if
     * it is the closest so far. Fractions outside 0 to 1 are ignored, including the NaN or infinity
     * that an equation without a solution produces.
     */
    private void evaluateAtFraction(double fraction) {
      if (!(fraction >= 0 && fraction <= 1)) {
        return;
      }
      double horizontalRatio =
          Math.sqrt(
              Math.max(
                  0,
                  startDistanceSquared
                      + fraction
                          * (2 * distanceVelocityProduct + fraction * relativeSpeedSquared)));
      double verticalRatio =
          (Math.abs(
                      startHeightDifference * verticalMinimumFeet
                          + heightDifferenceChange * verticalMinimumFeet * fraction)
                  - datumMarginFeet)
              / verticalMinimumFeet;
      double value = Math.max(horizontalRatio, verticalRatio);
      long timeUs = fromUs + Math.round(fraction * durationUs);
      if (value < minSeparationRatio || (value == minSeparationRatio && timeUs < closestTimeUs)) {
        minSeparationRatio = value;
        closestTimeUs = timeUs;
      }
    }
  }
}
