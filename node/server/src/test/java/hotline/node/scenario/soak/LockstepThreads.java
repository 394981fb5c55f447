package hotline.node.scenario.soak;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Runs each loop on the thread that it has in production, but one at a time and on simulated wall
 * and monotonic clocks. What a node does therefore does not depend on the speed of the machine.
 */
final class LockstepThreads implements Threads, InstantSource {
  private static final Duration ITERATION_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration UNTIL_WOKEN = Duration.ofDays(1);

  /** Limits how often the loops may wake each other while no time passes. */
  private static final int ROUNDS_PER_STEP_MAX = 1_000;

  private final Threads system = Threads.system();
  private final List<LockstepLoop> loops = new CopyOnWriteArrayList<>();
  private final Instant start;
  private volatile long nowNs;

  LockstepThreads(Instant start) {
    this.start = start;
  }

  /** Advances both clocks in one step, without running any loop. */
  synchronized void advance(Duration step) {
    nowNs += step.toNanos();
  }

  /** Runs the loops until none is due. */
  void runDueLoops() {
    for (int round = 0; round < ROUNDS_PER_STEP_MAX; round++) {
      if (loops.stream().noneMatch(LockstepLoop::isDue)) {
        return;
      }
      loops.forEach(LockstepLoop::runIfDue);
    }
    throw new AssertionError("the loops never stop waking each other");
  }

  @Override
  public Instant instant() {
    return start.plusNanos(nowNs);
  }

  @Override
  public long nanoTime() {
    return nowNs;
  }

  /** Returns zero, because no other thread could end the wait. */
  @Override
  public Duration allowedBlockingTime(Duration requested) {
    return Duration.ZERO;
  }

  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return new LockstepLoop(task, turn -> system.newLoop(name, turn));
  }

  @Override
  public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return new LockstepLoop(task, turn -> system.newDiskWriterLoop(name, Duration.ZERO, turn));
  }

  @Override
  public void runConcurrently(String name, List<? extends Runnable> calls) {
    calls.forEach(Runnable::run);
  }

  private final class LockstepLoop implements Loop {
    private final IterationTask task;
    private final Loop thread;
    private volatile CompletableFuture<Duration> nextDelay = new CompletableFuture<>();
    private volatile long dueNs;
    private volatile boolean isClosed;
    private boolean hasRun;

    LockstepLoop(IterationTask task, Function<IterationTask, Loop> threadFactory) {
      this.task = task;
      thread = threadFactory.apply(this::takeTurn);
    }

    private Duration takeTurn() {
      var _ = nextDelay.completeAsync(task::run, Runnable::run);
      return UNTIL_WOKEN;
    }

    boolean isDue() {
      return !isClosed && dueNs <= nowNs;
    }

    /** Runs one iteration, and throws its exception, if any, on the calling thread. */
    void runIfDue() {
      if (isDue()) {
        dueNs = Long.MAX_VALUE;
        nextDelay = new CompletableFuture<>();
        if (hasRun) {
          thread.wake();
        } else {
          hasRun = true;
          thread.start();
        }
        Duration delay = await(nextDelay);
        dueNs = Math.min(dueNs, nowNs + Math.max(1, delay.toNanos()));
      }
    }

    private static Duration await(CompletableFuture<Duration> result) {
      try {
        return result.get(ITERATION_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } catch (InterruptedException | ExecutionException | TimeoutException e) {
        throw new AssertionError("an iteration failed or did not end", e);
      }
    }

    @Override
    public void start() {
      loops.add(this);
    }

    @Override
    public void wake() {
      dueNs = nowNs;
    }

    @Override
    public boolean isClosed() {
      return isClosed;
    }

    @Override
    public void close() {
      isClosed = true;
      loops.remove(this);
      thread.close();
    }
  }
}
