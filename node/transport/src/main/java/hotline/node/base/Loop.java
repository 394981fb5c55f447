package hotline.node.base;

import java.io.Closeable;
import java.time.Duration;

/**
 * A background task that runs repeatedly. Each iteration returns the delay before the next one. The
 * loop waits for that delay unless it is woken earlier. A wake-up during an iteration causes
 * another iteration to follow.
 *
 * <p>Implementations are thread-safe and run one iteration at a time.
 */
public interface Loop extends Closeable {
  /** The work that a loop does in each iteration. */
  @FunctionalInterface
  interface IterationTask {
    /**
     * Does the work once, and returns how long to wait before the next iteration unless the loop is
     * woken.
     */
    Duration run();
  }

  /** Starts the loop, which runs its first iteration without waiting to be woken. */
  void start();

  /** Requests an iteration without waiting for the current delay to elapse. */
  void wake();

  /** Returns whether the loop has been closed. Long iterations should check this regularly. */
  boolean isClosed();

  /**
   * Stops the loop and waits for the current iteration to end. The caller must first close any
   * resource on which an iteration may block indefinitely.
   */
  @Override
  void close();
}
