package hotline.node.base;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Creates a node's background loops and measures elapsed time. The simulator replaces it with an
 * event queue, which makes runs deterministic.
 */
public interface Threads {
  /**
   * Creates a loop without starting it.
   *
   * @param batchDelay how long to wait before each iteration, so that more work can accumulate for
   *     it
   */
  Loop newLoop(String name, Duration batchDelay, Loop.IterationTask task);

  /**
   * Creates a loop for work that syncs to disk in nearly every iteration. Such a loop runs on a
   * platform thread instead of a virtual thread.
   */
  Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask task);

  /**
   * Creates a loop for urgent work without starting it. It runs on a platform thread so that
   * routine work cannot delay it: virtual threads wait for each other when all cores are busy.
   */
  default Loop newUrgentLoop(String name, Loop.IterationTask task) {
    return newLoop(name, task);
  }

  /**
   * Creates a loop that makes one of several concurrent calls to another node. The simulator delays
   * such loops at random, so that the calls can arrive out of order.
   */
  default Loop newPeerCallLoop(String name, Loop.IterationTask task) {
    return newLoop(name, task);
  }

  /**
   * Creates a loop whose iterations can take many minutes. While the warning with the given code is
   * active, the health check reports that warning instead of reporting the loop as overdue.
   * Restarting the node would not help, because the iteration would only start again.
   */
  default Loop newLongRunningLoop(String name, String warningCode, Loop.IterationTask task) {
    return newLoop(name, task);
  }

  /**
   * Returns monotonic time in nanoseconds from an arbitrary origin, unaffected by the wall clock.
   */
  long nanoTime();

  /**
   * Returns how long a caller may block while it waits for other threads.
   *
   * @param requestedTimeout the desired timeout. An implementation returns it unchanged unless
   *     blocking would delay other work
   */
  Duration allowedBlockingTime(Duration requestedTimeout);

  /**
   * Returns how long a request may block until the background loops have met a condition. An
   * implementation without threads can run the loops here instead, and then return zero.
   */
  default Duration allowedBlockingTimeUntil(BooleanSupplier condition, Duration requestedTimeout) {
    return allowedBlockingTime(requestedTimeout);
  }

  /**
   * Makes several calls to other nodes at once, and returns when all have ended. The simulator
   * makes them in a random order instead.
   *
   * @param calls at least one task. Each must have a time limit, and must hold its own result or
   *     failure
   */
  default void runConcurrently(String name, List<? extends Runnable> calls)
      throws InterruptedException {
    List<Thread> others = calls.stream().skip(1).map(Thread.ofVirtual().name(name)::start).toList();
    calls.getFirst().run();
    for (Thread each : others) {
      each.join();
    }
  }

  /**
   * Returns the executor for a node that must start no threads. It runs each task at once, but the
   * simulator can let other events come first.
   */
  default Executor threadlessExecutor() {
    return Runnable::run;
  }

  /** Creates a loop that has no batching delay, without starting it. */
  default Loop newLoop(String name, Loop.IterationTask task) {
    return newLoop(name, Duration.ZERO, task);
  }

  /**
   * Returns a loop factory whose loops raise a warning when an iteration fails. The simulator does
   * not override this method, because any such failure ends the simulation.
   */
  default Threads withLoopFailureWarnings(Warnings warnings) {
    return this;
  }

  /** Returns the implementation that uses real threads and the system clock. */
  static Threads system() {
    return new SystemThreads(null);
  }

  /** Creates a thread for tasks that wait for the disk, whose callers wait at most 2 s. */
  default DiskThread newDiskThread(String name) {
    return new DiskThread(name, allowedBlockingTime(Duration.ofSeconds(2)));
  }
}
