package hotline.traffic.watch;

import hotline.traffic.watch.Predictor.Prediction;

/**
 * The alert state of a pair for which a loss of separation is, or was recently, predicted.
 *
 * <p>An alert is raised only once the prediction is confirmed: after it has held for {@link
 * #CONFIRMATION_TIME_US}, or immediately if updates are at least that far apart or the loss is
 * within {@link #IMMEDIATE_ALERT_THRESHOLD_S}. The same alert continues as long as the prediction
 * holds, including gaps of up to {@link #PREDICTION_GAP_MAX_US}. This class is not thread-safe.
 */
final class PairAlertState {
  private static final long PREDICTION_GAP_MAX_US = 60_000_000;
  private static final long CONFIRMATION_TIME_US = 3_000_000;
  private static final double IMMEDIATE_ALERT_THRESHOLD_S = 30;

  private final long firstPredictedUs;
  private long raisedAtUs = -1;
  private long lastPredictedUs;
  private long predictedLossStartUs;
  private Cause cause = Cause.STRAIGHT;

  /** Creates the state for a prediction first made at the given time. No alert is raised yet. */
  PairAlertState(long firstPredictedUs) {
    this.firstPredictedUs = firstPredictedUs;
    lastPredictedUs = firstPredictedUs;
  }

  /**
   * Records a prediction, and raises the alert if that confirms it.
   *
   * @param previousUpdateUs the time of the previous update
   */
  void recordPrediction(Prediction predicted, long timeUs, long previousUpdateUs) {
    lastPredictedUs = timeUs;
    boolean confirmed =
        timeUs - firstPredictedUs >= CONFIRMATION_TIME_US
            || timeUs - previousUpdateUs >= CONFIRMATION_TIME_US
            || predicted.secondsUntilLoss() <= IMMEDIATE_ALERT_THRESHOLD_S;
    if (!isRaised() && confirmed) {
      raiseAlert(
          timeUs, timeUs + Math.round(predicted.secondsUntilLoss() * 1e6), predicted.cause());
    }
  }

  /** Raises the alert for a loss that begins at {@code beginsUs}. */
  void raiseAlert(long timeUs, long beginsUs, Cause newCause) {
    raisedAtUs = timeUs;
    lastPredictedUs = timeUs;
    predictedLossStartUs = beginsUs;
    cause = newCause;
  }

  /** Records that the alert still applies at the given time. */
  void keepActive(long timeUs) {
    lastPredictedUs = timeUs;
  }

  boolean isRaised() {
    return raisedAtUs >= 0;
  }

  /**
   * Returns whether the alert has lapsed for so long that a new prediction would be a new alert.
   */
  boolean hasExpired(long timeUs) {
    return timeUs - lastPredictedUs > PREDICTION_GAP_MAX_US;
  }

  /** Returns when the alert was raised, or −1 if it has not been. */
  long raisedAtUs() {
    return raisedAtUs;
  }

  /** Returns when the prediction last held. */
  long lastPredictedUs() {
    return lastPredictedUs;
  }

  /** Returns the start of the loss, as predicted when the alert was raised. */
  long predictedLossStartUs() {
    return predictedLossStartUs;
  }

  Cause cause() {
    return cause;
  }
}
