package hotline.node.base;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks that wait for the disk on a thread of its own, in order, so that a disk that hangs
 * cannot hold their callers. A call of the operating system cannot be timed out or safely
 * interrupted, so this is the only way to limit such a wait.
 *
 * <p>A caller waits for its task until that task, or the one that holds it up, has taken longer
 * than the timeout. Once the disk hangs, callers therefore do not wait at all. Their tasks run when
 * it returns, unless too many are queued. The thread ends by itself when it is idle.
 *
 * <p>This class is thread-safe.
 */
public final class DiskThread {
  private static final int QUEUED_TASKS_MAX = 1_024;
  private static final long IDLE_TIMEOUT_S = 10;

  private final Duration timeout;
  private final ThreadPoolExecutor executor;

  /** When the running task began; null between tasks. */
  private volatile @Nullable Long runningSinceNs;

  /**
   * Creates an instance.
   *
   * @param timeout the longest wait of a caller. If it is zero, as for a simulated node, each task
   *     runs on the calling thread
   */
  public DiskThread(String name, Duration timeout) {
    this.timeout = timeout;
    executor =
        new ThreadPoolExecutor(
            1,
            1,
            IDLE_TIMEOUT_S,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(QUEUED_TASKS_MAX),
            Thread.ofPlatform().daemon().name(name).factory());
    executor.allowCoreThreadTimeOut(true);
  }

  /** Runs a task, and waits a limited time for it. */
  public void run(Runnable task) {
    var _ =
        call(() -> {
          task.run();
          return true;
        });
  }

  /** Runs a task, and returns its result, or empty if it has not ended in time. */
  public <T> Optional<T> call(Supplier<T> task) {
    if (timeout.isZero()) {
      return Optional.of(task.get());
    }
    FutureTask<T> future = new FutureTask<>(() -> timed(task));
    try {
      executor.execute(future);
      return Optional.of(future.get(remainingNs(), TimeUnit.NANOSECONDS));
    } catch (RejectedExecutionException | TimeoutException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }

  /** Returns whether the running task has exceeded the timeout. */
  public boolean isHanging() {
    return remainingNs() < 0;
  }

  private long remainingNs() {
    Long sinceNs = runningSinceNs;
    return timeout.toNanos() - (sinceNs == null ? 0 : System.nanoTime() - sinceNs);
  }

  private <T> T timed(Supplier<T> task) {
    runningSinceNs = System.nanoTime();
    try {
      return task.get();
    } finally {
      runningSinceNs = null;
    }
  }
}
