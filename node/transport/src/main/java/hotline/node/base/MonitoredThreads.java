package hotline.node.base;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Wraps every loop in a {@link MonitoredLoop}, so that no loop can be left unmonitored. */
final class MonitoredThreads implements Threads {
  private final Threads delegate;
  private final Set<MonitoredLoop> runningLoops;

  MonitoredThreads(Threads delegate, Set<MonitoredLoop> runningLoops) {
    this.delegate = delegate;
    this.runningLoops = runningLoops;
  }

  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return createMonitoredLoop(
        name, task, monitoredTask -> delegate.newLoop(name, batchDelay, monitoredTask));
  }

  @Override
  public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask task) {
    return createMonitoredLoop(
        name, task, monitoredTask -> delegate.newDiskWriterLoop(name, batchDelay, monitoredTask));
  }

  @Override
  public Loop newUrgentLoop(String name, Loop.IterationTask task) {
    return createMonitoredLoop(
        name, task, monitoredTask -> delegate.newUrgentLoop(name, monitoredTask));
  }

  @Override
  public Loop newPeerCallLoop(String name, Loop.IterationTask task) {
    return createMonitoredLoop(
        name, task, monitoredTask -> delegate.newPeerCallLoop(name, monitoredTask));
  }

  @Override
  public Loop newLongRunningLoop(String name, String warningCode, Loop.IterationTask task) {
    return new MonitoredLoop(
        name,
        warningCode,
        task,
        monitoredTask -> delegate.newLongRunningLoop(name, warningCode, monitoredTask),
        delegate::nanoTime,
        runningLoops);
  }

  private Loop createMonitoredLoop(
      String name, Loop.IterationTask task, Function<Loop.IterationTask, Loop> loopFactory) {
    return new MonitoredLoop(name, null, task, loopFactory, delegate::nanoTime, runningLoops);
  }

  @Override
  public void runConcurrently(String name, List<? extends Runnable> calls)
      throws InterruptedException {
    delegate.runConcurrently(name, calls);
  }

  @Override
  public Executor threadlessExecutor() {
    return delegate.threadlessExecutor();
  }

  @Override
  public Duration allowedBlockingTimeUntil(BooleanSupplier condition, Duration requested) {
    return delegate.allowedBlockingTimeUntil(condition, requested);
  }

  @Override
  public long nanoTime() {
    return delegate.nanoTime();
  }

  @Override
  public Duration allowedBlockingTime(Duration requested) {
    return delegate.allowedBlockingTime(requested);
  }
}
