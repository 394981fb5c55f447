package hotline.traffic.watch;

import java.util.Optional;

/** Predicts whether two aircraft are about to lose separation. */
interface Predictor {
  /**
   * A predicted loss of separation.
   *
   * @param secondsUntilLoss the seconds until it begins, not negative
   * @param cause the assumed motion that leads to it
   */
  record Prediction(double secondsUntilLoss, Cause cause) {}

  /**
   * Returns the predicted loss for a pair, if any.
   *
   * @param sameParty whether one party's controllers separate the two
   * @param alertRaised whether an alert is already active for the pair; less evidence is needed to
   *     maintain an alert than to raise one
   */
  Optional<Prediction> predict(
      AircraftSnapshot one, AircraftSnapshot other, boolean sameParty, boolean alertRaised);
}
