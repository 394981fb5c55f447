package hotline.node.service.traffic;

import hotline.api.alarm.WarningKind;
import hotline.api.query.AlertApi;
import hotline.api.query.Past;
import hotline.api.query.TrafficApi;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.service.common.ViewContext;
import hotline.node.store.DamagedDatabaseException;
import hotline.node.store.NodeDatabase;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records live traffic for replay, on its own thread. A failure only raises a warning, and never
 * prevents the node from starting or an alert from being raised.
 */
public final class TrafficRecorder implements Closeable {

  /**
   * The minimum free disk space. Below it, traffic recording pauses, to leave room for the line's
   * record.
   */
  private static final long FREE_DISK_BYTES_MIN = 256L << 20;

  private final ViewContext context;
  private final Supplier<Instant> retentionStart;
  private final Threads threads;
  private final Warnings warnings;
  private final NodeDatabase.Opener databaseOpener;
  private final Path databaseFile;
  private volatile @Nullable TrafficHistory trafficHistory;
  private volatile @Nullable Loop recordingLoop;

  public TrafficRecorder(
      ViewContext context,
      Supplier<Instant> retentionStart,
      Threads threads,
      Warnings warnings,
      NodeDatabase.Opener databaseOpener) {
    this.context = context;
    this.retentionStart = retentionStart;
    this.threads = threads;
    this.warnings = warnings;
    this.databaseOpener = databaseOpener;
    this.databaseFile = context.config().data().resolve("tracks.db");
  }

  /**
   * Starts recording traffic. Does nothing if it is being recorded, or if this node has no
   * surveillance feed and no traffic history from an earlier run.
   */
  public synchronized void start(TrafficApi traffic, AlertApi alerts) {
    if (recordingLoop == null && (!traffic.feeds().isEmpty() || Files.exists(databaseFile))) {
      Loop started =
          threads.newDiskWriterLoop(
              WarningKind.TRAFFIC_NOT_RECORDED.code(),
              Duration.ZERO,
              () -> recordTrafficAndGetNextDelay(traffic, alerts));
      recordingLoop = started;
      started.start();
    }
  }

  private Duration recordTrafficAndGetNextDelay(TrafficApi traffic, AlertApi alerts) {
    try {
      TrafficHistory currentHistory = trafficHistory;
      if (currentHistory == null) {
        currentHistory =
            new TrafficHistory(databaseFile, databaseOpener, TrafficHistory.TARGET_FILE_BYTES);
        trafficHistory = currentHistory;
      }
      currentHistory.replaceIfDamaged();

      long freeBytes = Files.getFileStore(context.config().data()).getUsableSpace();
      if (freeBytes < FREE_DISK_BYTES_MIN) {
        warnings.raise(WarningKind.TRAFFIC_NOT_RECORDED, Sentence.of("replay.disk-full"));
        return Duration.ofMinutes(1);
      }
      if (!traffic.feeds().isEmpty()) {
        currentHistory.writeDueSnapshots(
            context.clock().instant(), alerts.alerts(false), traffic::tracks);
      }
      // The traffic history may use at most half of the sum of its current size and the free disk
      // space.
      if (currentHistory.deleteOldestSnapshots(
          retentionStart.get(), (Files.size(databaseFile) + freeBytes) / 2)) {
        warnings.clear(WarningKind.TRAFFIC_NOT_RECORDED);
      } else {
        warnings.raise(WarningKind.TRAFFIC_NOT_RECORDED, Sentence.of("replay.kept-shorter"));
      }
      return Duration.ofSeconds(1);
    } catch (DamagedDatabaseException e) {
      reportFailure(e);
      return Duration.ofSeconds(1);
    } catch (IOException e) {
      reportFailure(e);
      return Duration.ofMinutes(1);
    }
  }

  /** Returns the traffic at an instant, or empty if none was recorded or it cannot be read. */
  public Optional<Past.Traffic> trafficAt(Instant instant) {
    TrafficHistory currentHistory = trafficHistory;
    try {
      return currentHistory == null ? Optional.empty() : currentHistory.trafficAt(instant);
    } catch (IOException e) {
      reportFailure(e);
      return Optional.empty();
    }
  }

  /**
   * Passes the snapshots of a period to {@code reader}, oldest first. The compressed snapshots are
   * held in memory together, so the period should not exceed an hour.
   */
  public void readSnapshots(Instant from, Instant to, Consumer<Past.Traffic> reader)
      throws IOException {
    TrafficHistory currentHistory = trafficHistory;
    if (currentHistory != null) {
      currentHistory.readSnapshots(from, to, reader);
    }
  }

  /**
   * Returns up to two times at which the alerts changed: the last one at or before {@code at}, and
   * the first one after it.
   */
  public List<Instant> alertChangeTimesAround(Instant at) {
    TrafficHistory currentHistory = trafficHistory;
    try {
      return currentHistory == null ? List.of() : currentHistory.alertChangeTimesAround(at);
    } catch (IOException e) {
      reportFailure(e);
      return List.of();
    }
  }

  /**
   * Returns since when traffic can be replayed, or empty if none is stored or it cannot be read.
   */
  public Optional<Instant> oldestSnapshotTime() {
    TrafficHistory currentHistory = trafficHistory;
    try {
      return currentHistory == null ? Optional.empty() : currentHistory.oldestSnapshotTime();
    } catch (IOException e) {
      reportFailure(e);
      return Optional.empty();
    }
  }

  private void reportFailure(IOException e) {
    warnings.raise(
        WarningKind.TRAFFIC_NOT_RECORDED, Sentence.of("replay.failed", Sentence.from(e)));
  }

  @Override
  public void close() throws IOException {
    Optional.ofNullable(recordingLoop).ifPresent(Loop::close);
    TrafficHistory currentHistory = trafficHistory;
    if (currentHistory != null) {
      currentHistory.close();
    }
  }
}
