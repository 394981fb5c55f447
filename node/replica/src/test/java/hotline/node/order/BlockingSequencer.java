package hotline.node.order;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A sequencer whose submissions return only once they are complete. No simulated time can therefore
 * pass while the threads of the underlying sequencer work.
 */
public record BlockingSequencer(Sequencer delegate) implements Sequencer {
  @Override
  public CompletableFuture<byte[]> submit(byte[] entry, @Nullable Object applyHint) {
    CompletableFuture<byte[]> answer = delegate.submit(entry, applyHint);
    var _ = answer.handle((_, _) -> true).join();
    return answer;
  }

  @Override
  public boolean isRunning() {
    return delegate.isRunning();
  }

  @Override
  public void start() throws IOException {
    delegate.start();
  }

  @Override
  public void stop() throws IOException {
    delegate.stop();
  }

  @Override
  public void close() throws IOException {
    delegate.close();
  }
}
