package hotline.cli.demo;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waiting for another process to have done something, with an end to it. */
final class Polling {
  private static final Duration LOOK_EVERY = Duration.ofMillis(15);
  private static final Duration AT_MOST = Duration.ofSeconds(60);

  private Polling() {}

  /** The first result of {@code look}; after the time limit it fails, naming {@code what}. */
  static <T> T until(String what, Supplier<Optional<T>> look) {
    return until(what, AT_MOST, look);
  }

  static <T> T until(String what, Duration atMost, Supplier<Optional<T>> look) {
    long deadlineNs = System.nanoTime() + atMost.toNanos();
    while (true) {
      long beganNs = System.nanoTime();
      Optional<T> found = look.get();
      if (found.isPresent()) {
        return found.get();
      }
      if (System.nanoTime() > deadlineNs) {
        throw new DemoException(
            "Waited %s s in vain for this: %s.".formatted(atMost.toSeconds(), what));
      }
      sleep(Duration.ofNanos(System.nanoTime() - beganNs));
    }
  }

  /** Waits until {@code holds}. */
  static void until(String what, BooleanSupplier holds) {
    until(what, () -> holds.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  /** At least as long as the look took: the node that is polled needs time for its work. */
  private static void sleep(Duration looked) {
    try {
      Thread.sleep(looked.compareTo(LOOK_EVERY) > 0 ? looked : LOOK_EVERY);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", stopped);
    }
  }
}
