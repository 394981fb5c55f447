package hotline.traffic.watch;

import hotline.traffic.watch.Predictor.Prediction;

/**
 * The alert state of a pair for which a loss of separation is, or was recently, predicted.
 *
 * <p>An alert is raised only once the prediction is confirmed: after it has held for {@link
 * #CONFIRM_US}, or immediately if updates are at least that far apart or the loss is within {@link
 * #IMMEDIATE_S}. The same alert continues as long as the prediction holds, including gaps of up to
 * {@link #GAP_US}. This class is not thread-safe.
 */
final class Standing {
  private static final long GAP_US = 60_000_000;
  private static final long CONFIRM_US = 3_000_000;
  private static final double IMMEDIATE_S = 30;

  private final long sinceUs;
  private long firstUs = -1;
  private long lastUs;
  private long predictedUs;
  private Cause cause = Cause.STRAIGHT;

  /** Creates the state for a prediction first made at the given time. No alert is raised yet. */
  Standing(long sinceUs) {
    this.sinceUs = sinceUs;
    lastUs = sinceUs;
  }

  /**
   * Records a prediction, and raises the alert if that confirms it.
   *
   * @param previousUpdateUs the time of the previous update
   */
  void update(Prediction predicted, long timeUs, long previousUpdateUs) {
    lastUs = timeUs;
    boolean confirmed =
        timeUs - sinceUs >= CONFIRM_US
            || timeUs - previousUpdateUs >= CONFIRM_US
            || predicted.inS() <= IMMEDIATE_S;
    if (!isRaised() && confirmed) {
      raise(timeUs, timeUs + Math.round(predicted.inS() * 1e6), predicted.cause());
    }
  }

  /** Raises the alert for a loss that begins at {@code beginsUs}. */
  void raise(long timeUs, long beginsUs, Cause newCause) {
    firstUs = timeUs;
    lastUs = timeUs;
    predictedUs = beginsUs;
    cause = newCause;
  }

  /** Records that the alert still applies at the given time. */
  void hold(long timeUs) {
    lastUs = timeUs;
  }

  boolean isRaised() {
    return firstUs >= 0;
  }

  /**
   * Returns whether the alert has lapsed for so long that a new prediction would be a new alert.
   */
  boolean hasExpired(long timeUs) {
    return timeUs - lastUs > GAP_US;
  }

  /** Returns when the alert was raised, or −1 if it has not been. */
  long firstUs() {
    return firstUs;
  }

  /** Returns when the prediction last held. */
  long lastUs() {
    return lastUs;
  }

  /** Returns the start of the loss, as predicted when the alert was raised. */
  long predictedUs() {
    return predictedUs;
  }

  Cause cause() {
    return cause;
  }
}
