package hotline.node.base;

import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loop that runs on its own thread. If an iteration throws, the loop reports the failure and
 * retries after a second, because other components depend on it.
 */
final class ThreadLoop implements Loop {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadLoop.class);
  private static final Duration RETRY_DELAY_AFTER_FAILURE = Duration.ofSeconds(1);

  private final String name;
  private final @Nullable Warnings warnings;
  private final Duration batchDelay;
  private final IterationTask task;
  private final Thread threadBuilder;

  /** Whether another iteration has been requested. Guarded by this object's lock. */
  private boolean wakeRequested;

  private boolean closed;

  /** Whether the last iteration failed. Accessed only by the loop's thread. */
  private boolean lastIterationFailed;

  /**
   * Creates a loop without starting it.
   *
   * @param warnings receives a warning when an iteration fails; if null, failures are only logged
   */
  ThreadLoop(
      Thread.Builder threadBuilder,
      String name,
      Duration batchDelay,
      IterationTask task,
      @Nullable Warnings warnings) {
    this.name = name;
    this.warnings = warnings;
    this.batchDelay = batchDelay;
    this.task = task;
    this.threadBuilder = threadBuilder.name(name).unstarted(this::run);
  }

  @Override
  public void start() {
    threadBuilder.start();
  }

  @Override
  public synchronized void wake() {
    if (!wakeRequested) {
      wakeRequested = true;
      notifyAll();
    }
  }

  @Override
  public synchronized boolean isClosed() {
    return closed;
  }

  private void run() {
    try {
      while (awaitBatchDelay()) {
        awaitWakeUp(runIteration());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration runIteration() {
    try {
      Duration nextDelay = task.run();
      if (lastIterationFailed) {
        lastIterationFailed = false;
        updateFailureWarning(false);
      }
      return nextDelay;
    } catch (RuntimeException | Error failure) {
      reportFailure(failure);
      return RETRY_DELAY_AFTER_FAILURE;
    }
  }

  private void reportFailure(Throwable failure) {
    boolean isFirstFailure = !lastIterationFailed;
    lastIterationFailed = true;
    try {
      if (isFirstFailure) {
        LOG.atError()
            .addKeyValue("part", name)
            .setCause(failure)
            .log("a background task of this node failed");
      }
      updateFailureWarning(true);
    } catch (RuntimeException | Error e) {
      // Reporting the failure can itself fail when memory is exhausted. The report is attempted
      // again the next time the loop fails.
    }
  }

  static WarningId failureWarningFor(String name) {
    return WarningKind.TASK_FAILING.about(
        name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"));
  }

  private void updateFailureWarning(boolean isFailing) {
    if (warnings == null) {
      return;
    }
    WarningId warning = failureWarningFor(name);
    if (isFailing) {
      warnings.raise(warning, Sentence.of("warning.loop-fails", name));
    } else {
      warnings.clear(warning);
    }
  }

  /**
   * Waits for the batching delay, so that one iteration serves several wake-ups. Returns false if
   * the loop has been closed.
   */
  private synchronized boolean awaitBatchDelay() throws InterruptedException {
    long deadlineNs = System.nanoTime() + batchDelay.toNanos();
    long remainingMs = batchDelay.toMillis();
    while (!closed && remainingMs > 0) {
      wait(remainingMs);
      remainingMs = (deadlineNs - System.nanoTime()) / 1_000_000;
    }
    wakeRequested = false;
    return !closed;
  }

  private synchronized void awaitWakeUp(Duration nextDelay) throws InterruptedException {
    long deadlineNs = System.nanoTime() + nextDelay.toNanos();
    long remainingMs = nextDelay.toMillis();
    while (!wakeRequested && !closed && remainingMs > 0) {
      wait(remainingMs);
      remainingMs = (deadlineNs - System.nanoTime()) / 1_000_000;
    }
  }

  /**
   * Stops the loop and waits for its thread to end. The thread is not interrupted, because an
   * interrupt during a write would close the file channel for all other threads too.
   */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    if (threadBuilder.getState() == Thread.State.NEW || Thread.currentThread() == threadBuilder) {
      return;
    }
    try {
      threadBuilder.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
