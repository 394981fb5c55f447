package hotline.demo.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs calls in parallel on a limited number of threads. Closing waits for the calls in the order
 * of submission, and rethrows the first failure that it finds.
 */
public final class ParallelCalls implements AutoCloseable {
  private final ExecutorService executor;
  private final List<Future<?>> submittedCalls = new ArrayList<>();

  public ParallelCalls(int concurrency) {
    this.executor = Executors.newFixedThreadPool(concurrency, Thread.ofVirtual().factory());
  }

  public void submit(Runnable call) {
    submittedCalls.add(executor.submit(call));
  }

  @Override
  public void close() {
    try {
      for (Future<?> call : submittedCalls) {
        call.get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof DemoException cause) {
        throw cause;
      }
      throw new DemoException("A call failed: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", e);
    } finally {
      executor.shutdownNow();
      executor.close();
    }
  }
}
