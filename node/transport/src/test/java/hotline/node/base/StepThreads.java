package hotline.node.base;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * An implementation of {@link Threads} for tests that runs the background loops one iteration at a
 * time, on a simulated clock. The clock moves only while the test advances it, or while the test or
 * one of its requests waits for a condition. What happens therefore does not depend on the speed of
 * the machine. A loop that throws an exception fails the test.
 *
 * <p>Only one thread at a time may advance the clock or wait. Any thread may wake a loop.
 */
public final class StepThreads implements Threads, InstantSource {
  /** The least delay between iterations, so that a loop that is always due lets time pass. */
  private static final long DELAY_NS_MIN = 50_000;

  private static final long POLL_INTERVAL_NS_MIN = Duration.ofMillis(2).toNanos();
  private static final long POLL_INTERVAL_NS_MAX = Duration.ofMillis(100).toNanos();

  /** The real time after which loops are taken to be blocked by the request that waits for them. */
  private static final Duration DEADLOCK_TIMEOUT = Duration.ofMinutes(2);

  private final Instant startTime;
  private final List<SteppedLoop> loops = new CopyOnWriteArrayList<>();
  private volatile long nowNs;
  private volatile boolean isInIteration;

  /** Creates an instance whose simulated clock begins at {@code startTime}. */
  public StepThreads(Instant startTime) {
    this.startTime = startTime;
  }

  /**
   * Advances the simulated clock by the given duration, and runs every loop iteration that becomes
   * due, in time order.
   */
  public void advance(Duration duration) {
    long untilNs = nowNs + duration.toNanos();
    while (true) {
      SteppedLoop next =
          loops.stream().min(Comparator.comparingLong(each -> each.nextRunNs)).orElse(null);
      if (next == null || next.nextRunNs > untilNs) {
        nowNs = untilNs;
        return;
      }
      nowNs = Math.max(nowNs, next.nextRunNs);
      next.runIteration();
    }
  }

  /**
   * Advances the clock until the condition holds, and returns false if the timeout passes first.
   */
  public boolean advanceUntil(BooleanSupplier condition, Duration timeout) {
    return poll(condition, timeout, this::advance);
  }

  /** Tests a condition at intervals that grow with the wait, since a condition can be expensive. */
  private boolean poll(BooleanSupplier condition, Duration timeout, Consumer<Duration> pause) {
    long startNs = nowNs;
    while (!condition.getAsBoolean()) {
      long waitedNs = nowNs - startNs;
      if (waitedNs >= timeout.toNanos()) {
        return false;
      }
      long intervalNs = Math.clamp(waitedNs / 10, POLL_INTERVAL_NS_MIN, POLL_INTERVAL_NS_MAX);
      pause.accept(Duration.ofNanos(Math.min(intervalNs, timeout.toNanos() - waitedNs)));
    }
    return true;
  }

  /** Runs the loops for a request that waits for them. A loop itself never waits for another. */
  @Override
  public Duration allowedBlockingTimeUntil(BooleanSupplier condition, Duration timeout) {
    if (!isInIteration) {
      boolean _ = poll(condition, timeout, this::advanceOnAnotherThread);
    }
    return Duration.ZERO;
  }

  /**
   * Advances the clock so that the loops share neither the caller's locks nor its scoped values.
   */
  private void advanceOnAnotherThread(Duration duration) {
    CompletableFuture.runAsync(() -> advance(duration), task -> Thread.ofVirtual().start(task))
        .orTimeout(DEADLOCK_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /** Makes the calls one after another. */
  @Override
  public void runConcurrently(String name, List<? extends Runnable> calls) {
    calls.forEach(Runnable::run);
  }

  /**
   * Advances the simulated clock without running any loop, as if the whole process had been paused.
   */
  public synchronized void advanceWithoutRunningLoops(Duration duration) {
    nowNs += duration.toNanos();
  }

  @Override
  public Instant instant() {
    return startTime.plusNanos(nowNs);
  }

  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask round) {
    return new SteppedLoop(batchDelay.toNanos(), round);
  }

  @Override
  public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask round) {
    return newLoop(name, batchDelay, round);
  }

  @Override
  public long nanoTime() {
    return nowNs;
  }

  @Override
  public Duration allowedBlockingTime(Duration max) {
    return Duration.ZERO;
  }

  private final class SteppedLoop implements Loop {
    private final long batchDelayNs;
    private final IterationTask round;
    private volatile boolean closed;
    private volatile boolean wasWoken;
    private volatile long nextRunNs;

    SteppedLoop(long batchDelayNs, IterationTask round) {
      this.batchDelayNs = batchDelayNs;
      this.round = round;
    }

    /** Runs one iteration. If the loop is woken meanwhile, another follows. */
    void runIteration() {
      wasWoken = false;
      isInIteration = true;
      try {
        long delayNs = round.run().toNanos();
        nextRunNs = nowNs + batchDelayNs + Math.max(DELAY_NS_MIN, wasWoken ? 0 : delayNs);
      } finally {
        isInIteration = false;
      }
    }

    @Override
    public void start() {
      nextRunNs = nowNs + batchDelayNs;
      if (!closed) {
        loops.add(this);
      }
    }

    @Override
    public void wake() {
      wasWoken = true;
      nextRunNs = Math.min(nextRunNs, nowNs + batchDelayNs);
    }

    @Override
    public boolean isClosed() {
      return closed;
    }

    @Override
    public void close() {
      closed = true;
      loops.remove(this);
    }
  }
}
