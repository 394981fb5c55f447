package hotline.demo.stage;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls, with a timeout, until another process has done something. */
public final class Polling {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(15);
  private static final int PAUSE_PER_POLL_TIME = 3;
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  private Polling() {}

  /**
   * Returns the first result that {@code poll} supplies. On timeout, throws an exception that names
   * {@code description}.
   */
  public static <T> T until(String description, Supplier<Optional<T>> poll) {
    return until(description, DEFAULT_TIMEOUT, poll);
  }

  public static <T> T until(String description, Duration timeout, Supplier<Optional<T>> poll) {
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    while (true) {
      long startNs = System.nanoTime();
      Optional<T> found = poll.get();
      if (found.isPresent()) {
        return found.get();
      }
      if (System.nanoTime() > deadlineNs) {
        throw new DemoException(
            "Timed out after %s s while waiting for: %s."
                .formatted(timeout.toSeconds(), description));
      }
      sleep(Duration.ofNanos(System.nanoTime() - startNs));
    }
  }

  /** Waits until {@code condition} returns true. */
  public static void until(String description, BooleanSupplier condition) {
    until(description, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  /**
   * Sleeps several times as long as the last poll took, so that the polled node has time for its
   * own work.
   */
  private static void sleep(Duration pollDuration) {
    try {
      Duration pause = pollDuration.multipliedBy(PAUSE_PER_POLL_TIME);
      Thread.sleep(pause.compareTo(POLL_INTERVAL) > 0 ? pause : POLL_INTERVAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", e);
    }
  }
}
