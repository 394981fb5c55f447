package hotline.node.base;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Counts changes, so that threads can wait for the next one. This class is thread-safe. */
public final class ChangeCounter {
  private long count = 1;
  private boolean closed;

  /** Records a change and wakes all waiting threads. */
  public synchronized void increment() {
    count++;
    notifyAll();
  }

  /** Returns the current count, which starts at 1 and increases with each change. */
  public synchronized long count() {
    return count;
  }

  /**
   * Waits up to {@code timeoutMs} milliseconds for the count to exceed {@code lastSeenCount}, and
   * returns the current count. Returns immediately if this counter is closed.
   */
  public synchronized long awaitChange(long lastSeenCount, long timeoutMs)
      throws InterruptedException {
    long deadlineNs = System.nanoTime() + timeoutMs * 1_000_000;
    long remainingMs = timeoutMs;
    while (count <= lastSeenCount && !closed && remainingMs > 0) {
      wait(remainingMs);
      remainingMs = (deadlineNs - System.nanoTime()) / 1_000_000;
    }
    return count;
  }

  /**
   * Waits until a condition holds. The condition is tested after each change, without holding any
   * lock.
   *
   * @return false if the condition is still false when {@code timeout} expires or this counter is
   *     closed
   */
  public boolean awaitUntil(BooleanSupplier condition, Duration timeout)
      throws InterruptedIOException {
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    try {
      for (long lastSeenCount = count(); !condition.getAsBoolean(); ) {
        long remainingMs = (deadlineNs - System.nanoTime()) / 1_000_000;
        long current = remainingMs > 0 ? awaitChange(lastSeenCount, remainingMs) : lastSeenCount;
        if (current == lastSeenCount) {
          return condition.getAsBoolean();
        }
        lastSeenCount = current;
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting");
    }
  }

  /** Releases all waiting threads. Later calls no longer wait. */
  public synchronized void close() {
    closed = true;
    notifyAll();
  }
}
