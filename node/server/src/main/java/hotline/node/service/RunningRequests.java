package hotline.node.service;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Counts the requests that are using the open record, so that it can be closed after they have
 * ended. This class is thread-safe.
 */
final class RunningRequests {
  private int count;
  private boolean isClosing;

  /** Registers a request, which must then call {@link #exit}. Returns false if it is too late. */
  synchronized boolean tryEnter() {
    if (!isClosing) {
      count++;
    }
    return !isClosing;
  }

  synchronized void exit() {
    if (--count == 0) {
      notifyAll();
    }
  }

  /** Admits no further request, and waits until none is running or the time has elapsed. */
  synchronized void closeAndAwait(Duration timeout) {
    isClosing = true;
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    try {
      for (long leftNs = timeout.toNanos();
          count > 0 && leftNs > 0;
          leftNs = deadlineNs - System.nanoTime()) {
        TimeUnit.NANOSECONDS.timedWait(this, leftNs);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
