package hotline.demo.stage;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Polls until another process has done something. The wait continues as long as that process makes
 * progress, so that a slow or busy machine delays the demo without failing it.
 */
final class Polling {
  /** How long the work may stand still before the wait is given up. */
  static final Duration STALL_TIMEOUT = Duration.ofSeconds(90);

  /** The longest wait, which ends work that keeps changing something but never finishes. */
  static final Duration TOTAL_TIMEOUT = Duration.ofMinutes(30);

  /** The interval at which progress is sampled. Most waits end before the first sample. */
  static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(15);
  private static final int PAUSE_PER_POLL_TIME = 3;
  private static final int WAITED_TIME_PER_PAUSE = 10;
  private static final Duration BACKOFF_MAX = Duration.ofSeconds(1);

  private final Supplier<Object> progress;
  private final LongSupplier nanoTime;

  /**
   * Creates a poller.
   *
   * @param progress returns a value that changes whenever the work advances
   * @param nanoTime a monotonic clock
   */
  Polling(Supplier<Object> progress, LongSupplier nanoTime) {
    this.progress = progress;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns the first result that {@code poll} supplies.
   *
   * @throws DemoTimeoutException if the work stands still or never ends
   */
  <T> T until(String description, Supplier<Optional<T>> poll) {
    long startNs = nanoTime.getAsLong();
    long sampledNs = startNs;
    long progressedNs = startNs;
    long firstPollNs = System.nanoTime();
    Object lastSample = null;
    while (true) {
      long pollStartNs = System.nanoTime();
      Optional<T> found = poll.get();
      if (found.isPresent()) {
        return found.get();
      }
      long nowNs = nanoTime.getAsLong();
      if (nowNs - sampledNs >= PROGRESS_INTERVAL.toNanos()) {
        sampledNs = nowNs;
        Object sample = progress.get();
        if (!sample.equals(lastSample)) {
          lastSample = sample;
          progressedNs = nowNs;
        } else if (nowNs - progressedNs > STALL_TIMEOUT.toNanos()) {
          throw new DemoTimeoutException(
              "Nothing has progressed for %s s while waiting for: %s."
                  .formatted(STALL_TIMEOUT.toSeconds(), description));
        }
      }
      if (nowNs - startNs > TOTAL_TIMEOUT.toNanos()) {
        throw new DemoTimeoutException(
            "Gave up after %s minutes of waiting for: %s."
                .formatted(TOTAL_TIMEOUT.toMinutes(), description));
      }
      sleep(
          Duration.ofNanos(System.nanoTime() - pollStartNs),
          Duration.ofNanos(pollStartNs - firstPollNs));
    }
  }

  /**
   * Sleeps several times as long as the last poll took, and longer as the wait goes on, so that the
   * polled node has time for its own work.
   */
  private static void sleep(Duration pollDuration, Duration waited) {
    Duration backoff =
        Collections.min(List.of(waited.dividedBy(WAITED_TIME_PER_PAUSE), BACKOFF_MAX));
    try {
      Thread.sleep(
          Collections.max(
              List.of(POLL_INTERVAL, pollDuration.multipliedBy(PAUSE_PER_POLL_TIME), backoff)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", e);
    }
  }
}
