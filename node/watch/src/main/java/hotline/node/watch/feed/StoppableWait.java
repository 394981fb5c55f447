package hotline.node.watch.feed;

import java.time.Duration;

/** A timed wait that another thread can cancel permanently. This class is thread-safe. */
final class StoppableWait {
  private boolean cancelled;

  /**
   * Waits for the given time. Returns true if it elapsed, or false as soon as the wait is
   * cancelled.
   */
  synchronized boolean await(Duration duration) throws InterruptedException {
    long deadlineNs = System.nanoTime() + duration.toNanos();
    long remainingNs = duration.toNanos();
    while (!cancelled && remainingNs > 0) {
      wait(remainingNs / 1_000_000, (int) (remainingNs % 1_000_000));
      remainingNs = deadlineNs - System.nanoTime();
    }
    return !cancelled;
  }

  /** Cancels the current wait and all later ones. */
  synchronized void cancel() {
    cancelled = true;
    notifyAll();
  }

  synchronized boolean isCancelled() {
    return cancelled;
  }
}
