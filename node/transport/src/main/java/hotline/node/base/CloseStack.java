package hotline.node.base;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes resources in the reverse order of their registration. A resource that fails to close does
 * not prevent the others from being closed. This class is not thread-safe.
 */
public final class CloseStack implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(CloseStack.class);

  private final Deque<Closeable> resources = new ArrayDeque<>();

  /** Registers a resource, which will be closed before all that were registered earlier. */
  public <T extends Closeable> T register(T resource) {
    resources.push(resource);
    return resource;
  }

  /** Closes all resources, logs every failure, and then rethrows the first one. */
  @Override
  public void close() throws IOException {
    Exception firstFailure = null;
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (IOException | RuntimeException e) {
        LOG.atError().setCause(e).log("a component did not close cleanly");
        firstFailure = firstFailure == null ? e : firstFailure;
      }
    }
    if (firstFailure instanceof IOException checked) {
      throw checked;
    }
    if (firstFailure instanceof RuntimeException unchecked) {
      throw unchecked;
    }
  }
}
