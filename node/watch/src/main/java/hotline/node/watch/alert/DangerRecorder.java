package hotline.node.watch.alert;

import hotline.api.alarm.WarningKind;
import hotline.api.query.TodoApi;
import hotline.api.view.traffic.AlertViews;
import hotline.node.base.DiskThread;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.backstop.BackstopLog;
import hotline.node.watch.encounter.EncounterStore;
import hotline.node.watch.feed.Feeds;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.flight.StripBoard;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the strips, the dangers and the doubts on a thread of its own, so that a slow or failing
 * disk delays no alarm, and restores them when the node starts. This class is thread-safe.
 */
public final class DangerRecorder implements Closeable {
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(1);

  /** Every so many rounds, expired dangers are deleted and unchanged doubts are stored again. */
  private static final int ROUNDS_PER_UPKEEP = 60;

  private final Path file;
  private final NodeDatabase.Opener opener;
  private final InstantSource clock;
  private final SettledClock settledClock;
  private final Warnings warnings;
  private final SafetyNet net;
  private final Feeds feeds;
  private final DangerItems items;
  private final BackstopLog backstopLog;
  private final WatchInventory inventory;
  private final Loop loop;
  private final DiskThread requestWriter;
  private volatile Supplier<Instant> retentionStart = () -> Instant.EPOCH;
  private volatile @Nullable DangerStore store;

  /** Why the earlier dangers are unknown. Nothing is then stored, since it could replace them. */
  private volatile @Nullable IOException restoreFailure;

  private volatile boolean isRestored;
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final AtomicLong round = new AtomicLong();

  /** Held while writing. It guards the remaining fields. */
  private final Object writeLock = new Object();

  private List<?> savedSummary = List.of();

  private boolean isFileNew = true;
  private boolean mustStoreAll;
  private long lastPictureUs;

  public DangerRecorder(
      Path data,
      NodeDatabase.Opener opener,
      InstantSource clock,
      SettledClock settledClock,
      Threads threads,
      Warnings warnings,
      LiveTraffic traffic,
      TodoApi todo) {
    this.file = data.resolve("alerts.db");
    this.opener = opener;
    this.clock = clock;
    this.settledClock = settledClock;
    this.warnings = warnings;
    net = traffic.net();
    feeds = traffic.feeds();
    items = new DangerItems(todo, net.dangers(), clock);
    net.dangers().setAcknowledgements(each -> items.acknowledgementOf(each).isPresent());
    loop = threads.newDiskWriterLoop("dangers", Duration.ZERO, this::writePeriodically);
    requestWriter = threads.newDiskThread("actions on dangers");
    inventory = new WatchInventory(data, clock, settledClock, warnings);
    backstopLog = new BackstopLog(traffic.backstop(), todo);
  }

  public DangerItems items() {
    return items;
  }

  /**
   * Restores what an earlier run has stored, unless that has been done. It must precede the checks.
   *
   * @param nowUs the time on the clock of the tracks
   */
  public synchronized void open(Supplier<Instant> startOfRetention, boolean hasFeeds, long nowUs) {
    retentionStart = startOfRetention;
    if (hasFeeds || Files.exists(file) || inventory.exists()) {
      if (!isRestored) {
        restore(nowUs);
      }
      start();
    }
    isRestored = true;
  }

  private void restore(long nowUs) {
    try {
      DangerStore opened = store();
      opened.restore(net, nowUs, Micros.fromInstant(settledClock.instant()));
      inventory.compare(
          net.stripBoard().stored().lastNumber(),
          opened.hasDangers(),
          opened.hasDamagedPredecessor());
    } catch (IOException | RuntimeException e) {
      restoreFailure =
          new IOException(file + " cannot be read. Move it away, and restart the node.", e);
      inventory.compare(0, false, true);
    }
  }

  /** Starts the thread, unless it is running. A node without any source of positions needs none. */
  public void start() {
    if (!isStarted.getAndSet(true)) {
      loop.start();
    }
  }

  private synchronized DangerStore store() throws IOException {
    IOException failure = restoreFailure;
    if (failure != null) {
      throw failure;
    }
    DangerStore opened = store == null ? new DangerStore(file, opener) : store;
    store = opened;
    return opened;
  }

  private Duration writePeriodically() {
    var _ = write(round.incrementAndGet() % ROUNDS_PER_UPKEEP == 0);
    return WRITE_INTERVAL;
  }

  /**
   * Stores what has changed, for the reply to a request that has taken effect. Returns false if
   * that has failed, or has not finished within a short time.
   */
  public boolean storeNow() {
    return !isStarted.get() || requestWriter.call(() -> write(false)).orElse(false);
  }

  private boolean write(boolean isUpkeep) {
    synchronized (writeLock) {
      // The inventory is taken first and noted last, so it is never ahead of a working database.
      boolean hasInventory = isRestored;
      var watched = WatchInventory.Watched.by(net);
      boolean isStored = writeDatabase(isUpkeep);
      if (hasInventory) {
        inventory.update(watched);
      }
      return isStored;
    }
  }

  private boolean writeDatabase(boolean isUpkeep) {
    long nowUs = Micros.fromInstant(clock.instant());
    net.dangers().all().forEach(items::recordAcknowledgements);
    try {
      DangerStore opened = store();
      if (opened.replaceIfDamaged()) {
        isFileNew = true;
        mustStoreAll = true;
        savedSummary = List.of();
      }
      if (isFileNew) {
        opened.noteGapAfterDamage(nowUs);
        isFileNew = false;
      }
      opened.strips().save(net.stripBoard());
      for (Dangers each : net.dangers().all()) {
        List<Danger> changed =
            mustStoreAll
                ? Stream.concat(each.unsaved().stream(), each.list().stream()).toList()
                : each.unsaved();
        if (!changed.isEmpty()) {
          opened.save(changed, each::awaitsSound, nowUs, feeds::toNodeTime);
          each.onSaved(changed);
        }
      }
      backstopLog.saveTo(opened.encounters(), mustStoreAll);
      mustStoreAll = false;
      opened.save(net.crossings(), nowUs, feeds::toNodeTime);
      TrafficPicture picture = net.picture();
      if (picture.nowUs() != lastPictureUs && feeds.isAnyWorking(picture.outages())) {
        opened.encounters().noteWatching(nowUs, feeds.playbackSpeed());
      }
      lastPictureUs = picture.nowUs();
      SafetyNet.Carried carried = net.carried();
      List<?> summary =
          Arrays.asList(
              carried.foreign(),
              carried.doubts().stream()
                  .map(each -> each.address() + each.jumpUs() + each.hasLostIntegrity())
                  .toList());
      if (!summary.equals(savedSummary) || (isUpkeep && !carried.doubts().isEmpty())) {
        opened.save(carried);
        savedSummary = summary;
      }
      if (isUpkeep) {
        opened.deleteBefore(Micros.fromInstant(retentionStart.get()));
      }
      warnings.clear(WarningKind.ALERTS_NOT_STORED);
      return true;
    } catch (IOException e) {
      warnings.raise(
          WarningKind.ALERTS_NOT_STORED, Sentence.of("warning.alerts-unwritten", e.getMessage()));
      return false;
    }
  }

  /** Returns the statistics of the stored alerts, which are zero if they cannot be read. */
  public AlertViews.Counts countAlerts() {
    long unacknowledged =
        net.alerts().list().stream()
            .filter(each -> !each.facts().isQuiet() && items.acknowledgementOf(each).isEmpty())
            .count();
    var none = new AlertViews.Counts(null, 0, 0, 0, 0, 0, unacknowledged);
    DangerStore opened = store;
    try {
      return opened == null ? none : opened.count(clock.instant(), unacknowledged);
    } catch (IOException _) {
      return none;
    }
  }

  /** Reads an alert from the disk. */
  public Optional<LoggedAlert> findAlert(long number) throws IOException {
    return isStarted.get() ? store().findAlert(number) : Optional.empty();
  }

  /** Replaces a stored alert that the checks no longer list. This method waits for the disk. */
  public void update(LoggedAlert alert) throws IOException {
    store().update(alert);
  }

  /** Returns the log of encounters, or empty if the node has never had a source of positions. */
  public Optional<EncounterStore> encounters() throws IOException {
    return isStarted.get() ? Optional.of(store().encounters()) : Optional.empty();
  }

  /**
   * Returns the latest releases of aircraft, the newest first, whether or not they are stored yet.
   */
  public List<StripBoard.Release> releases() {
    List<StripBoard.Release> unsaved = net.stripBoard().unsavedReleases().reversed();
    DangerStore opened = store;
    try {
      return Stream.concat(
              unsaved.stream(),
              opened == null ? Stream.empty() : opened.strips().releases().stream())
          .distinct()
          .limit(StripStore.RELEASES_LISTED_MAX)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the log of releases", e);
    }
  }

  @Override
  public void close() throws IOException {
    loop.close();
    try (DangerStore opened = store) {
      if (opened != null) {
        var _ = write(false);
      }
    }
  }
}
