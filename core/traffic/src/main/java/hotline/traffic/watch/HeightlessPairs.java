package hotline.traffic.watch;

import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds and predicts the conflicts of aircraft that report no height. Such an aircraft may be at
 * any level, so only a threat to one of this party's aircraft counts.
 */
final class HeightlessPairs {
  /** The least speed of a stranger, about 30 kt, unless it is known to be an aircraft. */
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
      CandidatePairFinder.CandidatePairs others,
      Readings readings,
      Predicate<Track> isKnownAircraft) {
    int firstIndex = readings.statesWithHeight.size();
    if (firstIndex == readings.size()) {
      return others;
    }
    int[] ours = IntStream.range(0, readings.size()).filter(readings::isOwn).toArray();
    if (ours.length == 0) {
      return others;
    }
    int[] all =
        IntStream.range(0, readings.size())
            .filter(i -> readings.isOwn(i) || isAircraft(readings.get(i), isKnownAircraft))
            .toArray();
    List<int[]> pairs = new ArrayList<>(others.indexPairs());
    int limit = pairs.size() + PAIRS_MAX;
    for (int i : all) {
      if (i < firstIndex || pairs.size() >= limit) {
        continue;
      }
      for (int j : readings.isOwn(i) ? all : ours) {
        if (mayBeThreat(readings.get(i), readings.get(j))) {
          pairs.add(new int[] {i, j});
        }
      }
    }
    return new CandidatePairFinder.CandidatePairs(
        pairs, others.isComplete() && pairs.size() < limit);
  }

  private static boolean isAircraft(Reading reading, Predicate<Track> isKnownAircraft) {
    return !reading.state().hasNoHeight()
        || reading.state().speedMps() >= MOVING_MPS
        || isKnownAircraft.test(reading.track());
  }

  /** Returns whether a pair is near enough to keep its alert, or any path may lead to a threat. */
  private static boolean mayBeThreat(Reading one, Reading other) {
    double nearM =
        CLEAR_M + one.largestUncertainty().metres() + other.largestUncertainty().metres();
    double reachM =
        Math.max(nearM, APART_M)
            + ThreatLimits.OWN_HORIZON_S * (one.state().speedMps() + other.state().speedMps());
    if (Math.abs(one.state().latDegrees() - other.state().latDegrees()) * 110_500 > reachM) {
      return false;
    }
    double distanceM = one.state().relativeTo(other.state()).horizontalM(0);
    return distanceM < APART_M
        || (distanceM <= reachM
            && ComparedPair.of(one, other).paths(false, false).stream()
                .anyMatch(each -> each.entryS(nearM, 1) <= ThreatLimits.OWN_HORIZON_S));
  }

  static Optional<Predictor.Prediction> predict(
      RelativeMotion motion, Uncertainty uncertainty, int lookAheadS, boolean wasRaised) {
    double closestS = motion.nearest(0, Math.min(lookAheadS, LOOK_AHEAD_MAX_S));
    return motion.horizontalM(closestS) < (wasRaised ? CLEAR_M : 1852) + uncertainty.metres()
            || (wasRaised && motion.horizontalM(0) < APART_M)
        ? Optional.of(new Predictor.Prediction(closestS, Cause.STRAIGHT))
        : Optional.empty();
  }
}
