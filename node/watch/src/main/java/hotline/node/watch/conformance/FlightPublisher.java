package hotline.node.watch.conformance;

import hotline.line.LineState;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker;
import hotline.node.own.PrivateStore;
import hotline.node.record.ApplyResult;
import hotline.node.service.common.ViewContext;
import hotline.node.watch.KnownFlights;
import hotline.node.watch.KnownLine;
import hotline.node.watch.WatchContext;
import hotline.positions.SharingPlan;
import hotline.safetynet.flight.BindingArrangements;
import hotline.text.Sentence;
import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Reads the terms and the flights from the open record, and pushes them into the {@link
 * WatchContext}. It has a thread of its own, so that only this thread waits if the record or the
 * private store hangs.
 *
 * <p>This class is thread-safe.
 */
public final class FlightPublisher implements Closeable {
  /** The interval at which changes that make no entry, such as disclosures, are noticed. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** The delay after which a burst of entries is read at once. */
  private static final Duration BATCH_DELAY = Duration.ofMillis(20);

  private final ViewContext record;
  private final WatchContext watch;
  private final ConflictTracker conflicts;
  private final Supplier<Optional<Sentence>> obstacleToSharing;
  private final Supplier<Set<EntityId>> flightsOffTheirPaths;
  private final Loop loop;
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final AtomicBoolean haveNoticesChanged = new AtomicBoolean(true);

  private volatile Supplier<BindingArrangements> arrangements = () -> BindingArrangements.UNKNOWN;

  // This object's lock guards the remaining fields.
  private final OwnNoticeCache ownNotices;
  private final DisclosedPathCache disclosures;
  private List<Notice> ownLiveNotices = List.of();
  private long readEntryCount;

  /**
   * Creates the publisher without starting it.
   *
   * @param flightsOffTheirPaths returns a result of the checks that the conflicts need
   */
  public FlightPublisher(
      ViewContext record,
      PrivateStore store,
      ConflictTracker conflicts,
      Supplier<Optional<Sentence>> obstacleToSharing,
      Supplier<Set<EntityId>> flightsOffTheirPaths,
      WatchContext watch) {
    this.record = record;
    this.watch = watch;
    this.conflicts = conflicts;
    this.obstacleToSharing = obstacleToSharing;
    this.flightsOffTheirPaths = flightsOffTheirPaths;
    ownNotices = new OwnNoticeCache(store, watch);
    disclosures = new DisclosedPathCache(store);
    loop =
        watch
            .threads()
            .newDiskWriterLoop(
                "flights",
                BATCH_DELAY,
                () -> {
                  publishFlights();
                  return POLL_INTERVAL;
                });
  }

  /**
   * Publishes the flights, and continues to do so in the background. Later calls have no effect. A
   * node without any source of positions never calls this method, and so holds no copy.
   */
  public void start() {
    if (!isStarted.getAndSet(true)) {
      try {
        publishFlights();
      } finally {
        loop.start();
      }
    }
  }

  /** Sets the source of the arrangements, which are unknown until then. */
  public void setArrangements(Supplier<BindingArrangements> source) {
    arrangements = source;
  }

  /** Publishes the flights before it returns, if the publisher has been started. */
  public void refresh() {
    if (isStarted.get()) {
      publishFlights();
    }
  }

  /** Publishes the terms and the parties. */
  public void publishLine() {
    watch.setLine(
        new KnownLine(
            record.terms(),
            record.parties(),
            record.currentAndFormerParties(),
            obstacleToSharing.get()));
  }

  /** Publishes what a new entry has changed. Runs on the thread that applies the entries. */
  public void onRecorded(ApplyResult.Recorded entry) {
    publishLine();
    if (isStarted.get()
        && entry.outcome().effects().stream().anyMatch(NoticeEffect.class::isInstance)) {
      haveNoticesChanged.set(true);
      loop.wake();
    }
  }

  private synchronized void publishFlights() {
    watch.onReadingBegun();
    publishLine();
    refreshNotices();
    Set<EntityId> possible = new HashSet<>();
    Map<NoticeRef, Boolean> inMargins = new HashMap<>();
    for (ConflictTracker.PairState pair : conflicts.allPairStates()) {
      if (pair.hasEnded()) {
        continue;
      }
      if (pair.assessment() instanceof ConflictTracker.ConflictAssessment.Possible) {
        possible.add(pair.other().entity());
      } else if (pair.assessment() instanceof ConflictTracker.ConflictAssessment.Exact(var conflict)
          && conflict.marginsOnly()) {
        inMargins.put(pair.own(), true);
        inMargins.put(pair.other(), false);
      }
    }
    Map<NoticeRef, KnownFlights.Disclosure> disclosed = disclosures.refresh(watch.notices());
    watch.setFlights(
        new KnownFlights(
            ownNotices.refresh(ownLiveNotices),
            disclosed,
            disclosures.loadedDisclosureCount(),
            possible,
            inMargins,
            readExpectedPositions(),
            arrangements.get()));
    Set<EntityId> offTheirPaths = flightsOffTheirPaths.get();
    if (!offTheirPaths.equals(conflicts.flightsOffTheirPaths())) {
      conflicts.setFlightsOffTheirPaths(offTheirPaths);
      watch.changes().increment();
    }
  }

  /** Copies the live notices if they may have changed. A rollback changes only the entry count. */
  private void refreshNotices() {
    long entryCount = record.read(LineState::appliedEntryCount);
    if (haveNoticesChanged.getAndSet(false) || entryCount != readEntryCount) {
      List<Notice> live = record.read(state -> List.copyOf(state.notices().liveNotices()));
      watch.notices().replaceWith(live);
      ownLiveNotices = live.stream().filter(each -> each.party().equals(record.party())).toList();
      readEntryCount = entryCount;
    }
  }

  private Map<String, SharingPlan> readExpectedPositions() {
    long nowUs = Micros.fromInstant(record.clock().instant());
    Map<String, SharingPlan> plans = new HashMap<>();
    for (String party : record.parties()) {
      record
          .read(
              state -> SharingPlan.of(state, party, record.party(), record.config().mode(), nowUs))
          .ifPresent(plan -> plans.put(party, plan));
    }
    return plans;
  }

  @Override
  public void close() {
    loop.close();
  }
}
