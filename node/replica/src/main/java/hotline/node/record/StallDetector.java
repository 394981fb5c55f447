package hotline.node.record;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notices an operation on the record that does not end, because it waits for a disk that hangs or
 * for another operation that does. This class is thread-safe.
 */
final class StallDetector {
  private static final long STALL_NS = Duration.ofSeconds(5).toNanos();

  private final Map<Operation, Long> startNsByOperation = new ConcurrentHashMap<>();

  /** An operation that is timed until it is closed. */
  final class Operation implements AutoCloseable {
    @Override
    public void close() {
      startNsByOperation.remove(this);
    }
  }

  Operation begin() {
    Operation operation = new Operation();
    startNsByOperation.put(operation, System.nanoTime());
    return operation;
  }

  boolean isStalled() {
    long nowNs = System.nanoTime();
    return startNsByOperation.values().stream().anyMatch(startNs -> nowNs - startNs > STALL_NS);
  }
}
