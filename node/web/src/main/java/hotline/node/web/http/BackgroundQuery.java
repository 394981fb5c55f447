package hotline.node.web.http;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A query that may wait for the record or the disk for ever. It runs on a thread of its own, so
 * that the request that needs its result can give up. That thread is never interrupted, because an
 * interruption would close the file that it is reading.
 */
public final class BackgroundQuery<T> {
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("query").factory());

  private final FutureTask<T> task;
  private final long startNs = System.nanoTime();

  /** Starts a query. */
  public BackgroundQuery(Supplier<T> query) {
    task = new FutureTask<>(query::get);
    THREADS.execute(task);
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - startNs);
  }

  boolean isDone() {
    return task.isDone();
  }

  /** Waits for the result, and returns empty after the timeout. It rethrows the query's failure. */
  public Optional<T> await(Duration timeout) throws InterruptedException {
    try {
      return Optional.of(task.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException _) {
      return Optional.empty();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
