package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.traffic.separation.Interval;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.watch.Predictor.Prediction;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Compares two states with the minima of their location. This class is not thread-safe. */
final class MinimaCheck {
  /** The maximum number of cached predictors, one for each distinct set of minima. */
  private static final int CACHED_PREDICTORS_MAX = 256;

  /** The step with which a climb or descent is followed through the levels of a zone. */
  private static final int LEVEL_SAMPLE_S = 5;

  private final Map<Minima, Predictor> predictorsByMinima = new HashMap<>();
  private final LiveWatch.MinimaByPlace minimaLookup;
  private final int lookAheadS;
  private final long datumMarginFt;

  MinimaCheck(LiveWatch.MinimaByPlace minimaLookup, int lookAheadS, long datumMarginFt) {
    this.minimaLookup = minimaLookup;
    this.lookAheadS = lookAheadS;
    this.datumMarginFt = datumMarginFt;
  }

  /** Predicts a loss of separation. One that has been predicted before is kept for longer. */
  Optional<Prediction> predict(
      ComparedPair pair, boolean sameParty, boolean wasPredicted, long nowUs) {
    RelativeMotion motion = pair.motion();
    Uncertainty uncertainty = Uncertainty.ofPair(pair.first(), pair.second(), wasPredicted, nowUs);
    if (pair.basis() == HeightBasis.UNKNOWN) {
      return HeightlessPairs.predict(motion, uncertainty, lookAheadS, wasPredicted);
    }
    double inS = motion.nearest(0, lookAheadS);
    Minima minima =
        pair.basis()
            .applyTo(
                minimaAt(pair.one().extrapolatedBy(inS), pair.other().extrapolatedBy(inS)),
                datumMarginFt);
    return predictorFor(minima)
        .predict(pair.one(), pair.other(), sameParty, wasPredicted)
        .or(() -> predictLossAtOtherLevels(pair.one(), pair.other(), motion, pair.basis()))
        .or(() -> uncertainty.predict(motion, minima, lookAheadS));
  }

  /** Returns when straight flight leads within the present minima, or infinity if it never does. */
  double secondsUntilStraightLoss(ComparedPair pair) {
    return pair.motion()
        .lost(pair.basis().applyTo(minimaAt(pair.one(), pair.other()), datumMarginFt))
        .map(Interval::fromS)
        .filter(each -> each > 0)
        .orElse(Double.POSITIVE_INFINITY);
  }

  boolean isLost(ComparedPair pair) {
    return pair.basis()
        .applyTo(minimaAt(pair.one(), pair.other()), datumMarginFt)
        .areLost(pair.motion().horizontalM(0) * 1000, pair.motion().vertical(0));
  }

  private Minima minimaAt(AircraftSnapshot one, AircraftSnapshot other) {
    return minimaAt(one).larger(minimaAt(other));
  }

  private Minima minimaAt(AircraftSnapshot at) {
    Position place = Position.ofDegrees(at.latDegrees(), at.lngDegrees());
    int heightFt = (int) Math.round(at.heightFt());
    return at.geometricOnly()
        ? minimaLookup.atGeometricHeight(place, heightFt)
        : minimaLookup.at(place, heightFt);
  }

  /**
   * Predicts a loss that begins when an aircraft passes the floor or ceiling of a zone's minima.
   * The minima at the closest approach do not reveal it, because it can occur long before or after.
   */
  private Optional<Prediction> predictLossAtOtherLevels(
      AircraftSnapshot one, AircraftSnapshot other, RelativeMotion motion, HeightBasis basis) {
    if (!minimaLookup.hasZonesWithLevels()
        || (one.filteredClimbFps() == 0 && other.filteredClimbFps() == 0)) {
      return Optional.empty();
    }
    double nearestS = motion.nearest(0, lookAheadS);
    Minima examined = minimaAt(one.extrapolatedBy(nearestS), other.extrapolatedBy(nearestS));
    for (int inS = LEVEL_SAMPLE_S; inS <= lookAheadS; inS += LEVEL_SAMPLE_S) {
      Minima minima = minimaAt(one.extrapolatedBy(inS), other.extrapolatedBy(inS));
      if (!examined.larger(minima).equals(examined)
          && basis
              .applyTo(minima, datumMarginFt)
              .areLost(motion.horizontalM(inS) * 1000, motion.vertical(inS))) {
        return Optional.of(new Prediction(inS, Cause.STRAIGHT));
      }
    }
    return Optional.empty();
  }

  private Predictor predictorFor(Minima minima) {
    if (predictorsByMinima.size() >= CACHED_PREDICTORS_MAX) {
      predictorsByMinima.clear();
    }
    return predictorsByMinima.computeIfAbsent(
        minima, each -> new ProbabilisticPredictor(each, lookAheadS));
  }
}
