package hotline.interop;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Paces and limits a loop that waits for the peer. */
final class PollingDeadline {
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private final long endNs;

  PollingDeadline(Duration timeout) {
    this.endNs = System.nanoTime() + timeout.toNanos();
  }

  /** Waits briefly, and returns whether there is time for another attempt. */
  boolean pause() {
    LockSupport.parkNanos(INTERVAL.toNanos());
    return System.nanoTime() - endNs < 0 && !Thread.currentThread().isInterrupted();
  }
}
