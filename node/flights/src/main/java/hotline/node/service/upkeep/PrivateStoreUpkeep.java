package hotline.node.service.upkeep;

import hotline.flight.FlightDelay;
import hotline.line.base.EntityId;
import hotline.line.notice.Notice;
import hotline.line.terms.Retention;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.clock.SettledClock;
import hotline.node.own.FlightData;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the work on {@code private.db} for which nothing should wait. It adds checksums to the
 * volumes that have none, and deletes the {@link FlightData} whose lifetime has passed on the
 * {@link SettledClock}. It also refreshes the copy from which damage is repaired, and announces
 * which other private data has expired. It works in small batches, with pauses in which other
 * threads can use the database.
 */
public final class PrivateStoreUpkeep implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(PrivateStoreUpkeep.class);
  private static final Duration BATCH_DELAY = Duration.ofMillis(20);
  private static final Duration IDLE_DELAY = Duration.ofSeconds(10);
  private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

  /** Limits how often a large copy is written, so that it does not wear out the disk. */
  private static final long COPY_BYTES_PER_SECOND_MAX = 200_000;

  private final ViewContext context;
  private final SettledClock settledClock;
  private final Threads threads;
  private final PrivateStore store;
  private final Consumer<Instant> retentionListener;
  private final Loop loop;

  private final long startNs;

  /** When to look for expired routes again. Only the loop accesses this field. */
  private long nextExpiryNs;

  /** When to refresh the copy again. Only the loop accesses this field. */
  private long nextCopyNs;

  /**
   * Creates the component without starting it.
   *
   * @param retentionListener receives the time before which tracks, alerts and positions may be
   *     deleted
   */
  public PrivateStoreUpkeep(
      ViewContext context,
      SettledClock settledClock,
      Threads threads,
      PrivateStore store,
      Consumer<Instant> retentionListener) {
    this.retentionListener = retentionListener;
    this.context = context;
    this.settledClock = settledClock;
    this.threads = threads;
    startNs = threads.nanoTime();
    nextExpiryNs = startNs;
    nextCopyNs = startNs;
    this.store = store;
    loop = threads.newLoop("private-upkeep", this::runBatch);
  }

  public void start() {
    loop.start();
  }

  private Duration runBatch() {
    announceRetention();
    try {
      store.writeAdoptedChecksums();
      store.retainWhileInUse(this::isInUse);
      boolean isDone = deleteSomeRoutes();
      if (threads.nanoTime() - nextCopyNs >= 0) {
        Duration pause = Duration.ofSeconds(refreshCopy() / COPY_BYTES_PER_SECOND_MAX);
        nextCopyNs = threads.nanoTime() + Math.max(pause.toNanos(), IDLE_DELAY.toNanos());
      }
      return isDone ? IDLE_DELAY : BATCH_DELAY;
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot maintain private.db; trying again later");
      return IDLE_DELAY;
    }
  }

  private void announceRetention() {
    long retentionUs =
        context
            .terms()
            .map(it -> it.get(Retention.CLAUSE))
            .orElse(TermsDefaults.RETENTION)
            .privateUs();
    long cutoffUs = Micros.fromInstant(settledClock.instant()) - retentionUs;
    long heldSinceUs = new OpenIncidents(context).heldSinceUs(retentionUs);
    retentionListener.accept(Micros.toInstant(Math.min(cutoffUs, heldSinceUs)));
  }

  private long refreshCopy() throws IOException {
    List<EntityId> own =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> each.party().equals(context.party()))
                .map(Notice::entity)
                .toList());
    return store
        .recovery()
        .refreshCopy(own.stream().filter(this::mayBeFlown).collect(Collectors.toSet()));
  }

  /** Returns whether nothing is left to delete at present. */
  private boolean deleteSomeRoutes() throws IOException {
    Terms terms = context.terms().orElse(null);
    Instant settled = settledClock.instant();
    if (terms == null || threads.nanoTime() - nextExpiryNs < 0 || settled.equals(Instant.EPOCH)) {
      return true;
    }
    long nowUs = Micros.fromInstant(context.clock().instant());
    long cutoffUs = Micros.fromInstant(settled) - terms.get(Retention.CLAUSE).privateUs();
    var incidents = new OpenIncidents(context);
    boolean isDone =
        store
            .routeRetention()
            .deleteSome(
                nowUs,
                nowUs - cutoffUs,
                (flight, span) -> mayBeFlown(flight) || incidents.concern(flight, span));
    if (isDone) {
      nextExpiryNs = threads.nanoTime() + EXPIRY_INTERVAL.toNanos();
    }
    return isDone;
  }

  /**
   * Returns whether the data of a flight is still needed. A flight that the record does not know
   * counts for an hour after the start, because the record may still be catching up.
   */
  private boolean isInUse(EntityId flight) {
    return mayBeFlown(flight)
        || (threads.nanoTime() - startNs < EXPIRY_INTERVAL.toNanos()
            && context.read(state ->
                state.notices().findLive(flight).isEmpty()
                    && state.notices().findEnded(flight).isEmpty()));
  }

  /**
   * Returns whether a flight may be flown, even if it is as late as can be measured. One that may
   * have taken off without an activation counts until it is ended, as an activated one does.
   */
  private boolean mayBeFlown(EntityId flight) {
    Instant passed = settledClock.instant().minus(FlightDelay.DELAY_MAX_US, ChronoUnit.MICROS);
    boolean mayHaveLeft = store.lives().of(flight).hasSignOfTakeOff();
    return context
        .read(state -> state.notices().findLive(flight))
        .filter(notice -> mayHaveLeft || LostVolumes.mayBeFlown(notice, passed))
        .isPresent();
  }

  @Override
  public void close() {
    loop.close();
    try {
      long _ = refreshCopy();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot copy private.db");
    }
  }
}
