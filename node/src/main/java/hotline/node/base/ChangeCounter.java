package hotline.node.base;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A change counter that threads can wait on. Thread-safe. */
public final class ChangeCounter {
  private long count = 1;
  private boolean closed;

  /** Something changed. */
  public synchronized void happened() {
    count++;
    notifyAll();
  }

  /** How much has changed so far. */
  public synchronized long count() {
    return count;
  }

  /**
   * Waits until something changed after {@code seen}, at most {@code atMostMs}; the count then.
   * Returns at once when the node stops.
   */
  public synchronized long await(long seen, long atMostMs) throws InterruptedException {
    long deadlineNs = System.nanoTime() + atMostMs * 1_000_000;
    long leftMs = atMostMs;
    while (count <= seen && !closed && leftMs > 0) {
      wait(leftMs);
      leftMs = (deadlineNs - System.nanoTime()) / 1_000_000;
    }
    return count;
  }

  /**
   * Waits until a condition holds, and tests it after each change. No lock is held during a test.
   *
   * @return false if it does not hold within {@code timeout}, or when this counter is closed
   */
  public boolean awaitUntil(BooleanSupplier condition, Duration timeout)
      throws InterruptedIOException {
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    try {
      for (long seen = count(); !condition.getAsBoolean(); ) {
        long leftMs = (deadlineNs - System.nanoTime()) / 1_000_000;
        long now = leftMs > 0 ? await(seen, leftMs) : seen;
        if (now == seen) {
          return condition.getAsBoolean();
        }
        seen = now;
      }
      return true;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting");
    }
  }

  /** Lets everyone who waits go. */
  public synchronized void close() {
    closed = true;
    notifyAll();
  }
}
