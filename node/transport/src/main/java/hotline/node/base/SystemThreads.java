package hotline.node.base;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Runs each loop on its own thread and uses the system's monotonic clock.
 *
 * @param warnings receives a warning when an iteration of a loop fails; if null, failures are only
 *     logged
 */
record SystemThreads(@Nullable Warnings warnings) implements Threads {
  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return new ThreadLoop(Thread.ofVirtual(), name, batchDelay, task, warnings);
  }

  @Override
  public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return new ThreadLoop(Thread.ofPlatform().daemon(), name, batchDelay, task, warnings);
  }

  @Override
  public Loop newUrgentLoop(String name, Loop.IterationTask task) {
    return newDiskWriterLoop(name, Duration.ZERO, task);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Duration allowedBlockingTime(Duration requested) {
    return requested;
  }

  @Override
  public Threads withLoopFailureWarnings(Warnings newWarnings) {
    return new SystemThreads(newWarnings);
  }
}
