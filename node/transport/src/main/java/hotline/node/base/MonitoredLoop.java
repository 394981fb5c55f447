package hotline.node.base;

import java.time.Duration;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a loop runs on schedule. The loop is overdue if an iteration does not begin when
 * it is due, or if an iteration neither ends nor reports progress. A long iteration reports
 * progress by calling {@link #isClosed}.
 *
 * <p>This class is thread-safe.
 */
final class MonitoredLoop implements Loop {
  /** How long after its scheduled time an iteration may begin before the loop counts as overdue. */
  static final Duration ITERATION_START_TIMEOUT = Duration.ofSeconds(15);

  /**
   * How long an iteration may run without progress before the loop counts as overdue. This allows
   * for one call over a slow link.
   */
  static final Duration ITERATION_PROGRESS_TIMEOUT = Duration.ofMinutes(2);

  private final String name;
  private final @Nullable String longIterationWarningCode;
  private final IterationTask task;
  private final LongSupplier nanoTime;
  private final Set<MonitoredLoop> runningLoops;
  private final Loop delegate;

  // The following fields are guarded by this object's lock.
  private long lastProgressNs;
  private long nextIterationDueNs;
  private boolean iterationRunning;
  private boolean wakeRequested;
  private boolean lastIterationFailed;

  MonitoredLoop(
      String name,
      @Nullable String longIterationWarningCode,
      IterationTask task,
      Function<IterationTask, Loop> loopFactory,
      LongSupplier nanoTime,
      Set<MonitoredLoop> runningLoops) {
    this.name = name;
    this.longIterationWarningCode = longIterationWarningCode;
    this.task = task;
    this.nanoTime = nanoTime;
    this.runningLoops = runningLoops;
    this.delegate = loopFactory.apply(this::runIteration);
  }

  private Duration runIteration() {
    onIterationStart();
    Duration nextDelay = Duration.ZERO;
    boolean failed = true;
    try {
      nextDelay = task.run();
      failed = false;
      return nextDelay;
    } finally {
      onIterationEnd(nextDelay, failed);
    }
  }

  private synchronized void onIterationStart() {
    iterationRunning = true;
    wakeRequested = false;
    lastProgressNs = nanoTime.getAsLong();
  }

  private synchronized void onIterationEnd(Duration nextDelay, boolean failed) {
    iterationRunning = false;
    lastIterationFailed = failed;
    lastProgressNs = nanoTime.getAsLong();
    nextIterationDueNs = wakeRequested ? lastProgressNs : lastProgressNs + nextDelay.toNanos();
  }

  synchronized Heartbeats.LoopStatus status() {
    long nowNs = nanoTime.getAsLong();
    boolean overdue =
        iterationRunning
            ? nowNs - lastProgressNs > ITERATION_PROGRESS_TIMEOUT.toNanos()
            : nowNs - nextIterationDueNs > ITERATION_START_TIMEOUT.toNanos();
    return new Heartbeats.LoopStatus(
        name,
        Duration.ofNanos(nowNs - lastProgressNs),
        overdue,
        lastIterationFailed,
        longIterationWarningCode);
  }

  @Override
  public void start() {
    synchronized (this) {
      lastProgressNs = nanoTime.getAsLong();
      nextIterationDueNs = lastProgressNs;
    }
    runningLoops.add(this);
    delegate.start();
  }

  @Override
  public void wake() {
    synchronized (this) {
      if (!wakeRequested) {
        wakeRequested = true;
        long nowNs = nanoTime.getAsLong();
        nextIterationDueNs = nowNs - nextIterationDueNs < 0 ? nowNs : nextIterationDueNs;
      }
    }
    delegate.wake();
  }

  @Override
  public boolean isClosed() {
    synchronized (this) {
      if (iterationRunning) {
        lastProgressNs = nanoTime.getAsLong();
      }
    }
    return delegate.isClosed();
  }

  @Override
  public void close() {
    delegate.close();
    runningLoops.remove(this);
  }
}
