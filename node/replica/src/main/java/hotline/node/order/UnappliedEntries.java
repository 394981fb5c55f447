package hotline.node.order;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows a Ratis server to close when its Raft log has failed and still holds committed entries
 * that were not applied. Ratis 3.3.0 closes a failed log at once and can then no longer read those
 * entries, so a closing server would wait for them forever. The entries are on disk, and are
 * applied at the next start.
 */
final class UnappliedEntries {
  private static final Logger LOG = LoggerFactory.getLogger(UnappliedEntries.class);

  private UnappliedEntries() {}

  /**
   * Tells the Ratis thread that applies log entries to stop without applying the remaining ones.
   * This uses reflection, because Ratis has no API for it.
   */
  static void abandon(RaftServer.Division division) {
    try {
      applierStopIndexReference(division).set(Long.MIN_VALUE);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.atWarn()
          .setCause(e)
          .log("cannot stop the failed sequencer from applying entries; closing it may hang");
    }
  }

  /**
   * Returns the private field of Ratis that holds the log index at which it stops applying entries.
   */
  @SuppressWarnings("unchecked") // StateMachineUpdater.stopIndex is an AtomicReference<Long>.
  static AtomicReference<Long> applierStopIndexReference(RaftServer.Division division)
      throws ReflectiveOperationException {
    Object updater =
        ((Supplier<?>) readPrivateField(readPrivateField(division, "state"), "stateMachineUpdater"))
            .get();
    return (AtomicReference<Long>) readPrivateField(updater, "stopIndex");
  }

  private static Object readPrivateField(Object owner, String name)
      throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return Objects.requireNonNull(field.get(owner));
  }
}
