package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Tracks;
import java.util.Optional;

/**
 * How far an aircraft may be from the position that is extrapolated from its last report. It is
 * zero for the first {@link Tracks#HELD_US}, which the predictor already allows for, and then grows
 * with the age of the report.
 */
record Uncertainty(double metres, double feet) {
  static final Uncertainty NONE = new Uncertainty(0, 0);

  /** The error as a share of the distance flown. It covers a turn of about 30°. */
  private static final double DISTANCE_SHARE = 0.5;

  /** A hovering aircraft may have moved off. This is 50 kt. */
  private static final double SPEED_MIN_MPS = 26;

  /** A level aircraft may have changed height at this rate, and any other may have levelled off. */
  private static final double CLIMB_FPS = 500 / 60.0;

  /** Returns the uncertainty of a state whose position is of the given age. */
  static Uncertainty of(AircraftSnapshot state, long ageUs) {
    if (ageUs <= Tracks.HELD_US) {
      return NONE;
    }
    double seconds = (ageUs - Tracks.HELD_US) / 1e6;
    return new Uncertainty(
        seconds * DISTANCE_SHARE * Math.max(state.speedMps(), SPEED_MIN_MPS),
        seconds * (CLIMB_FPS + Math.abs(state.filteredClimbFps())));
  }

  /**
   * Returns the sum for two aircraft. An alert that has been raised uses the largest values,
   * because it would otherwise end at every report, and sound again before the next.
   */
  static Uncertainty ofPair(Reading first, Reading second, boolean wasRaised, long nowUs) {
    Uncertainty one = wasRaised ? first.largestUncertainty() : first.uncertaintyAt(nowUs);
    Uncertainty other = wasRaised ? second.largestUncertainty() : second.uncertaintyAt(nowUs);
    return new Uncertainty(one.metres + other.metres, one.feet + other.feet);
  }

  /** Predicts the loss that straight flight may bring, given the uncertainty of both aircraft. */
  Optional<Predictor.Prediction> predict(RelativeMotion motion, Minima minima, int lookAheadS) {
    if (metres == 0) {
      return Optional.empty();
    }
    int untilS = Math.min(lookAheadS, CandidatePairFinder.MAX_LOOK_AHEAD_S);
    return motion
        .lost(minima.widened(metres, feet))
        .filter(each -> each.untilS() > 0 && each.fromS() < untilS)
        .map(each -> new Predictor.Prediction(Math.max(0, each.fromS()), Cause.STRAIGHT));
  }
}
