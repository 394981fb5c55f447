package hotline.simulator.world;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs a simulated node's background loops as events in the simulation's queue, instead of on real
 * threads. The loops end when the node stops.
 */
final class SimThreads implements Threads {
  private static final int CALL_DELAY_MS_MAX = 100;

  private final EventQueue eventQueue;
  private final Machine machine;
  private final int bootCount;
  private final Seed.RandomStream delayRandom;
  private boolean delayingTasks;

  /**
   * Creates the simulated threads of a node. They run only while the machine's boot count equals
   * {@code bootCount}.
   */
  SimThreads(EventQueue eventQueue, Machine machine, int bootCount, Seed.RandomStream delayRandom) {
    this.eventQueue = eventQueue;
    this.machine = machine;
    this.bootCount = bootCount;
    this.delayRandom = delayRandom;
  }

  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask iterationTask) {
    return new SimulatedLoop(
        machine.party() + ": " + name,
        () -> batchDelay.plus(machine.loopDelay(name)),
        iterationTask);
  }

  /**
   * Creates a loop that calls another node. Simulated calls are synchronous, so a random delay
   * before each iteration models the time that a call spends in transit.
   */
  @Override
  public Loop newPeerCallLoop(String name, Loop.IterationTask iterationTask) {
    return new SimulatedLoop(
        machine.party() + ": " + name,
        () ->
            Duration.ofMillis(
                delayRandom.occursWithPermille(500)
                    ? delayRandom.nextIntBelow(CALL_DELAY_MS_MAX)
                    : 0),
        iterationTask);
  }

  @Override
  public Loop newDiskWriterLoop(
      String name, Duration batchDelay, Loop.IterationTask iterationTask) {
    return newLoop(name, batchDelay, iterationTask);
  }

  /** Makes the calls one after another, in a random order. */
  @Override
  public void runConcurrently(String name, List<? extends Runnable> calls) {
    List<Runnable> waiting = new ArrayList<>(calls);
    while (waiting.size() > 1) {
      waiting.remove(delayRandom.nextIntBelow(waiting.size())).run();
    }
    waiting.getFirst().run();
  }

  /** Runs each task at once or, during {@link #runWithDelayedTasks}, as an event of its own. */
  @Override
  public Executor threadlessExecutor() {
    return task -> {
      if (!delayingTasks) {
        task.run();
        return;
      }
      String name = machine.party() + ": delayed task";
      eventQueue.schedule(
          Duration.ofMillis(delayRandom.nextIntBelow(CALL_DELAY_MS_MAX)),
          name,
          () -> {
            if (machine.isCurrentBoot(bootCount)) {
              machine.runAndHandleFailures(name, task);
            }
          });
    };
  }

  /** Runs an action that does not wait for the tasks which it passes to the executor. */
  <T> T runWithDelayedTasks(Supplier<T> action) {
    delayingTasks = true;
    try {
      return action.get();
    } finally {
      delayingTasks = false;
    }
  }

  @Override
  public long nanoTime() {
    return eventQueue.nowNs();
  }

  /**
   * Returns zero, so that the node never blocks. The simulation has only one thread, so nothing
   * could change during a wait.
   */
  @Override
  public Duration allowedBlockingTime(Duration requested) {
    return Duration.ZERO;
  }

  private final class SimulatedLoop implements Loop {
    /** The time that a thread takes to wake up. */
    private static final Duration WAKE_UP_DELAY = Duration.ofNanos(50_000);

    private final String name;
    private final Supplier<Duration> batchDelay;
    private final IterationTask iterationTask;
    private boolean started;
    private boolean closed;
    private boolean wakeRequested;
    private boolean iterationRunning;

    /**
     * The sequence number of the most recently scheduled iteration of this loop. Events with an
     * earlier number have been superseded, and are ignored.
     */
    private long latestScheduledEventNumber;

    private long nextIterationDueNs = Long.MAX_VALUE;

    SimulatedLoop(String name, Supplier<Duration> batchDelay, IterationTask iterationTask) {
      this.name = name;
      this.batchDelay = batchDelay;
      this.iterationTask = iterationTask;
    }

    @Override
    public void start() {
      started = true;
      scheduleIteration(batchDelay.get().plus(WAKE_UP_DELAY));
    }

    @Override
    public void wake() {
      wakeRequested = true;
      Duration wakeDelay = batchDelay.get().plus(WAKE_UP_DELAY);
      if (started
          && !closed
          && !iterationRunning
          && eventQueue.nowNs() + wakeDelay.toNanos() < nextIterationDueNs) {
        scheduleIteration(wakeDelay);
      }
    }

    private void scheduleIteration(Duration delay) {
      long eventNumber = ++latestScheduledEventNumber;
      nextIterationDueNs = eventQueue.nowNs() + delay.toNanos();
      eventQueue.schedule(delay, name, () -> runIteration(eventNumber));
    }

    private void runIteration(long eventNumber) {
      if (closed
          || eventNumber != latestScheduledEventNumber
          || !machine.isCurrentBoot(bootCount)) {
        return;
      }
      machine.runAndHandleFailures(
          name,
          () -> {
            wakeRequested = false;
            iterationRunning = true;
            Duration pause = iterationTask.run();
            iterationRunning = false;
            if (!closed) {
              Duration nextPause =
                  wakeRequested || pause.compareTo(WAKE_UP_DELAY) < 0 ? WAKE_UP_DELAY : pause;
              scheduleIteration(batchDelay.get().plus(nextPause));
            }
          });
    }

    @Override
    public boolean isClosed() {
      return closed;
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
