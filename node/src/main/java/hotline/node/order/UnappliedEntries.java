package hotline.node.order;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Committed entries of a log that has failed. Ratis 3.3.0 closes such a log at once, and cannot
 * read them any more. A server that is closing at that moment waits for ever until they are
 * applied. The entries are on disk: the next start applies them.
 */
final class UnappliedEntries {
  private static final Logger LOG = LoggerFactory.getLogger(UnappliedEntries.class);

  private UnappliedEntries() {}

  /** Has the thread that applies entries end where it is. Ratis has no public way to do that. */
  static void leave(RaftServer.Division division) {
    try {
      stopIndex(division).set(Long.MIN_VALUE);
    } catch (ReflectiveOperationException | RuntimeException failed) {
      LOG.atWarn().setCause(failed).log("the failed sequencer may not close");
    }
  }

  /** Returns Ratis's private holder of the index at which it stops applying entries. */
  @SuppressWarnings("unchecked") // the type of StateMachineUpdater.stopIndex
  static AtomicReference<Long> stopIndex(RaftServer.Division division)
      throws ReflectiveOperationException {
    Object updater = ((Supplier<?>) field(field(division, "state"), "stateMachineUpdater")).get();
    return (AtomicReference<Long>) field(updater, "stopIndex");
  }

  private static Object field(Object of, String name) throws ReflectiveOperationException {
    Field field = of.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return Objects.requireNonNull(field.get(of));
  }
}
