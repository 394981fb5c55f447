package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.report.Place;
import hotline.traffic.search.Movers;
import hotline.traffic.search.SweptBoxes;
import hotline.traffic.separation.RelativeMotion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Selects the pairs of aircraft that {@link ProbabilisticPredictor} must examine: every pair for
 * which it could predict a loss, and few others.
 *
 * <p>A predicted path is straight unless the aircraft is turning or has declared a turn. Its height
 * is bounded by the present rate, the rate at which it is expected to leave its level, or its
 * declared path. Each aircraft's box therefore contains its straight path, or everything it can
 * reach if it turns, and all heights that it can reach.
 *
 * <p>The margin covers the hysteresis of predictions beyond the minima, declared paths that are
 * treated as straight, and the error of the flat projection over 75 s and 60 NM below 80° of
 * latitude.
 */
final class CandidatePairFinder {
  /** The maximum time for which a path is predicted, in seconds. */
  static final int MAX_LOOK_AHEAD_S = 77;

  static final double HORIZONTAL_MARGIN_M = 2_200 + 2 * AircraftSnapshot.STRAIGHT_PATH_TOLERANCE_M;
  static final double VERTICAL_MARGIN_FT = 100;

  /**
   * The maximum number of comparisons per update, which limits the cost of a flood of fake
   * aircraft.
   */
  private static final long COMPARISONS_MAX = 40_000_000;

  /** The maximum number of candidate pairs per update. */
  private static final int PAIRS_MAX = 100_000;

  /** Velocity components are clamped to this value, in metres per second. */
  private static final double SPEED_MAX_MPS = 1_500;

  private final double turnThresholdRadiansPerS;
  private final Minima minima;
  private final int effectiveLookAheadS;

  CandidatePairFinder(Minima minima, int lookAheadS) {
    this.minima = minima;
    effectiveLookAheadS = Math.min(lookAheadS, MAX_LOOK_AHEAD_S);
    turnThresholdRadiansPerS = Math.toRadians(PredictorParameters.TURN_THRESHOLD_DEGREES_PER_S);
  }

  /**
   * Returns a finder that also selects every pair that may have a {@linkplain ThreatLimits threat}.
   */
  static CandidatePairFinder withThreats(Minima minima) {
    return new CandidatePairFinder(minima.larger(ThreatLimits.LARGEST), MAX_LOOK_AHEAD_S);
  }

  /**
   * The candidate pairs.
   *
   * @param isComplete false if some pairs were omitted because a limit was reached
   */
  record CandidatePairs(List<int[]> indexPairs, boolean isComplete) {}

  CandidatePairs findPairs(List<AircraftSnapshot> snapshots) {
    return findPairs(snapshots, 0);
  }

  /**
   * Finds the pairs. The box of an aircraft without a pressure height is made taller by the margin,
   * or by the largest difference between the two heights of any aircraft.
   */
  CandidatePairs findPairs(List<AircraftSnapshot> snapshots, long datumMarginFt) {
    return findPairs(snapshots, datumMarginFt, _ -> Uncertainty.NONE, _ -> false);
  }

  /**
   * Finds the pairs, given the uncertainty of the position at each index.
   *
   * @param isOwn selects the aircraft whose collision courses are sought further ahead
   */
  CandidatePairs findPairs(
      List<AircraftSnapshot> snapshots,
      long datumMarginFt,
      IntFunction<Uncertainty> uncertainty,
      IntPredicate isOwn) {
    int sweptS =
        IntStream.range(0, snapshots.size()).anyMatch(isOwn)
            ? ThreatLimits.OWN_HORIZON_S
            : effectiveLookAheadS;
    double[] errorM = new double[snapshots.size()];
    double slackFt = (double) datumMarginFt;
    boolean[] mayTurn = new boolean[snapshots.size()];
    Movers movers = new Movers(snapshots.size());
    for (int i = 0; i < mayTurn.length; i++) {
      AircraftSnapshot each = snapshots.get(i);
      mayTurn[i] = mayTurn(each);
      if (Math.abs(each.geometricOffsetFt()) > slackFt) {
        slackFt = Math.abs(each.geometricOffsetFt());
      }
      movers.add(
          toPlace(each),
          each.heightFt(),
          clampSpeed(each.eastMps()),
          clampSpeed(each.northMps()),
          0);
    }
    double nearM = minima.horizontalMm() / 1000.0 + HORIZONTAL_MARGIN_M;
    SweptBoxes boxes = new SweptBoxes(movers);
    for (int i = 0; i < mayTurn.length; i++) {
      AircraftSnapshot each = snapshots.get(i);
      Uncertainty error = uncertainty.apply(i);
      errorM[i] = error.metres();
      double feet =
          error.feet()
              + (minima.verticalFeet() + VERTICAL_MARGIN_FT) / 2
              + each.maxHeightChangeFt(effectiveLookAheadS)
                  * (1 + PredictorParameters.VERTICAL_SIGMA_PER_FT_CLIMBED)
              + (each.geometricOnly() ? slackFt : 0);
      if (mayTurn[i]) {
        boxes.set(i, 0, 0, nearM / 2 + errorM[i] + each.maxTravelDistanceM(sweptS), feet);
      } else {
        boxes.set(i, 0, sweptS, nearM / 2 + errorM[i], feet);
      }
    }
    List<int[]> pairs = new ArrayList<>();
    boolean complete =
        boxes.overlaps(
            COMPARISONS_MAX,
            (first, second) -> {
              RelativeMotion motion = movers.seen(first, second);
              int untilS =
                  sweptS > effectiveLookAheadS && (isOwn.test(first) || isOwn.test(second))
                      ? sweptS
                      : effectiveLookAheadS;
              double nearestM = motion.horizontalM(motion.nearest(0, untilS));
              if (mayTurn[first] || mayTurn[second]) {
                nearestM =
                    Math.min(
                        nearestM,
                        motion.horizontalM(0)
                            - snapshots.get(first).maxTravelDistanceM(effectiveLookAheadS)
                            - snapshots.get(second).maxTravelDistanceM(effectiveLookAheadS));
              }
              return nearestM > nearM + errorM[first] + errorM[second]
                  || tryAddPair(pairs, first, second);
            });
    return new CandidatePairs(pairs, complete);
  }

  private static boolean tryAddPair(List<int[]> pairs, int first, int second) {
    if (pairs.size() >= PAIRS_MAX) {
      return false;
    }
    pairs.add(new int[] {first, second});
    return true;
  }

  private boolean mayTurn(AircraftSnapshot one) {
    return Math.abs(one.turnRadiansPerS()) >= turnThresholdRadiansPerS
        || one.hasCurvedDeclaredPath();
  }

  private static double clampSpeed(double mps) {
    return Math.clamp(mps, -SPEED_MAX_MPS, SPEED_MAX_MPS);
  }

  private static Place toPlace(AircraftSnapshot at) {
    return toPlace(at.latDegrees(), at.lngDegrees());
  }

  /**
   * Returns the position for the given degrees, clamping the latitude and wrapping the longitude.
   */
  static Place toPlace(double latDegrees, double lngDegrees) {
    double lng = Math.abs(lngDegrees) <= 180 ? lngDegrees : Math.IEEEremainder(lngDegrees, 360);
    return new Place(
        Math.round(Math.clamp(latDegrees, -90, 90) * 1e9),
        Math.clamp(Math.round(lng * 1e9), -180_000_000_000L, 180_000_000_000L));
  }
}
