package hotline.traffic.watch;

import hotline.traffic.separation.RelativeMotion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds and predicts the conflicts of aircraft that report no height. Such an aircraft may be at
 * any level, so only a close pass with one of this party's aircraft counts.
 */
final class HeightlessPairs {
  /** The least speed of an aircraft, about 30 kt. A slower target is a vehicle or clutter. */
  private static final double MOVING_MPS = 15;

  private static final int LOOK_AHEAD_MAX_S = 90;

  /** The predicted miss at which an alert that has been raised can end. */
  private static final double CLEAR_M = 1.5 * 1852;

  /** The distance within which an alert lasts, because the aircraft may be at one level. */
  private static final double APART_M = 5 * 1852;

  private static final int PAIRS_MAX = 10_000;

  private HeightlessPairs() {}

  /** Adds the pairs to those of the readings with a height. */
  static CandidatePairFinder.CandidatePairs addTo(
      CandidatePairFinder.CandidatePairs others, Readings readings) {
    int firstIndex = readings.statesWithHeight.size();
    if (firstIndex == readings.size()) {
      return others;
    }
    int[] all = IntStream.range(0, readings.size()).toArray();
    int[] ours = IntStream.of(all).filter(readings::isOwn).toArray();
    List<int[]> pairs = new ArrayList<>(others.indexPairs());
    int limit = pairs.size() + PAIRS_MAX;
    for (int i = firstIndex; i < readings.size() && pairs.size() < limit; i++) {
      AircraftSnapshot one = readings.get(i).state();
      for (int j : readings.isOwn(i) ? all : ours) {
        AircraftSnapshot other = readings.get(j).state();
        double reachM = APART_M + LOOK_AHEAD_MAX_S * (one.speedMps() + other.speedMps());
        if (one.speedMps() >= MOVING_MPS
            && Math.abs(one.latDegrees() - other.latDegrees()) * 110_500 <= reachM
            && predict(one.relativeTo(other), LOOK_AHEAD_MAX_S, true).isPresent()) {
          pairs.add(new int[] {i, j});
        }
      }
    }
    return new CandidatePairFinder.CandidatePairs(
        pairs, others.isComplete() && pairs.size() < limit);
  }

  static Optional<Predictor.Prediction> predict(
      RelativeMotion motion, int lookAheadS, boolean wasRaised) {
    double closestS = motion.nearest(0, Math.min(lookAheadS, LOOK_AHEAD_MAX_S));
    return motion.horizontalM(closestS) < (wasRaised ? CLEAR_M : 1852)
            || (wasRaised && motion.horizontalM(0) < APART_M)
        ? Optional.of(new Predictor.Prediction(closestS, Cause.STRAIGHT))
        : Optional.empty();
  }
}
