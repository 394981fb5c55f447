package hotline.node.base;

import java.time.Duration;

/**
 * Computes the delay before a retry. The delay doubles after each failure, up to a maximum. This
 * class is not thread-safe.
 */
public final class Backoff {
  private final Duration initialDelay;
  private final Duration maxDelay;
  private Duration nextDelay;

  /**
   * Creates a backoff whose delays start at {@code initialDelay} and never exceed {@code maxDelay}.
   */
  public Backoff(Duration initialDelay, Duration maxDelay) {
    this.initialDelay = initialDelay;
    this.maxDelay = maxDelay;
    this.nextDelay = initialDelay;
  }

  /** Records a failure and returns how long to wait before the next attempt. */
  public Duration recordFailureAndGetDelay() {
    Duration delay = nextDelay;
    Duration doubled = nextDelay.multipliedBy(2);
    nextDelay = doubled.compareTo(maxDelay) > 0 ? maxDelay : doubled;
    return delay;
  }

  /** Resets the delay to its initial value after a success. */
  public void reset() {
    nextDelay = initialDelay;
  }
}
