package hotline.node.service.notice;

import hotline.line.base.EntityId;
import hotline.line.terms.Retention;
import hotline.line.terms.Terms;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.details.GivenVolumeIndex;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the work on {@code private.db} for which nothing should wait. It indexes the log of
 * disclosures, adds checksums to the volumes that an older release has stored, and deletes the
 * routes that are older than {@code keep-private} and the intended meetings of ended flights. It
 * works in small batches, with pauses in which other threads can use the database.
 */
public final class PrivateStoreUpkeep implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(PrivateStoreUpkeep.class);
  private static final Duration BATCH_DELAY = Duration.ofMillis(20);
  private static final Duration IDLE_DELAY = Duration.ofSeconds(10);
  private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

  private final ViewContext context;
  private final PrivateStore store;
  private final ChangeCounter changes;
  private final Loop loop;

  /** When all expired routes were last deleted. Only the loop accesses this field. */
  private Instant lastExpiry = Instant.EPOCH;

  /** Creates the component without starting it. */
  public PrivateStoreUpkeep(
      ViewContext context, Threads threads, ChangeCounter changes, PrivateStore store) {
    this.context = context;
    this.store = store;
    this.changes = changes;
    loop = threads.newLoop("private-upkeep", this::runBatch);
  }

  public void start() {
    loop.start();
  }

  private Duration runBatch() {
    try {
      store.writeAdoptedChecksums();
      store.retainWhileInUse(this::isInUse);
      boolean isIndexed = indexSomeDisclosures();
      return deleteSomeRoutes() && isIndexed ? IDLE_DELAY : BATCH_DELAY;
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot maintain private.db; trying again later");
      return IDLE_DELAY;
    }
  }

  private boolean indexSomeDisclosures() throws IOException {
    GivenVolumeIndex index = store.exchanges().givenVolumes();
    if (!index.isComplete() && index.indexNextBatch()) {
      changes.increment();
    }
    return index.isComplete();
  }

  /** Returns whether nothing is left to delete at present. */
  private boolean deleteSomeRoutes() throws IOException {
    Instant now = context.clock().instant();
    Terms terms = context.terms().orElse(null);
    if (terms == null || Duration.between(lastExpiry, now).abs().compareTo(EXPIRY_INTERVAL) < 0) {
      return true;
    }
    long retentionUs = terms.get(Retention.CLAUSE).privateUs();
    boolean isDone =
        store.routeRetention().deleteSome(Micros.fromInstant(now), retentionUs, this::isInUse);
    if (isDone) {
      lastExpiry = now;
    }
    return isDone;
  }

  private boolean isInUse(EntityId flight) {
    return context
        .read(state -> state.notices().findLive(flight))
        .filter(notice -> LostVolumes.mayBeFlown(notice, context.clock().instant()))
        .isPresent();
  }

  @Override
  public void close() {
    loop.close();
  }
}
