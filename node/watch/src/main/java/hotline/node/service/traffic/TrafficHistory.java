package hotline.node.service.traffic;

import hotline.api.query.Past.Traffic;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.store.NodeDatabase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores snapshots of past traffic in a private database. There are two series of snapshots: one of
 * all tracks, and one of the open alerts with their aircraft. They are separate so that heavy
 * traffic does not reduce the rate of alert snapshots. One thread writes, and any thread may read.
 */
final class TrafficHistory implements Closeable {
  /**
   * The target size of the database file. It is enough for two days of track and alert snapshots at
   * their maximum data rate.
   */
  static final long TARGET_FILE_BYTES = 512L << 20;

  /**
   * The maximum data rate of each series of snapshots. To stay within it, a larger snapshot is
   * followed by a longer pause.
   */
  private static final int SERIES_BYTES_PER_SECOND_MAX = 1_500;

  private static final long SNAPSHOT_INTERVAL_MS = 5_000;
  private static final int TRACKS_PER_SNAPSHOT_MAX = 10_000;
  private static final JsonMapper JSON_MAPPER = JsonMapper.shared();
  private static final List<String> SCHEMA_STATEMENTS =
      List.of(
          "CREATE TABLE IF NOT EXISTS picture (series TEXT, at INTEGER, until INTEGER, event"
              + " INTEGER, json BLOB)",
          "CREATE UNIQUE INDEX IF NOT EXISTS by_time ON picture (at, series)",
          "CREATE INDEX IF NOT EXISTS events ON picture (at) WHERE event");

  private final NodeDatabase database;
  private final long targetFileBytes;
  private final SnapshotSeries trackSeries = new SnapshotSeries("tracks");
  private final SnapshotSeries alertSeries = new SnapshotSeries("alerts");

  /**
   * The number, state and alarm state of each alert in the latest snapshot, which are used to
   * detect when the alerts change.
   */
  private Set<List<Object>> lastAlertStates = Set.of();

  /** The tracks that were not lost in the latest snapshot. A lost track is stored only once. */
  private Set<String> flyingIds = Set.of();

  /** The time of the most recently deleted snapshot. */
  private long lastDeletedSnapshotTimeMs = Long.MIN_VALUE;

  TrafficHistory(Path file, NodeDatabase.Opener databaseOpener, long targetFileBytes)
      throws IOException {
    this.database = NodeDatabase.openOrSetAside(file, databaseOpener, SCHEMA_STATEMENTS);
    this.targetFileBytes = targetFileBytes;
  }

  /** Continues with an empty file if the present one has been found damaged. */
  void replaceIfDamaged() throws IOException {
    boolean _ = database.replaceIfDamaged();
  }

  /** Writes a snapshot of the alerts and a snapshot of all tracks, each only if it is due. */
  void writeDueSnapshots(
      Instant now,
      List<TrafficViews.Alert> openAlerts,
      Function<Integer, List<TrafficViews.Track>> tracksUpToLimit)
      throws IOException {
    Set<List<Object>> current =
        openAlerts.stream()
            .map(alert -> List.<Object>of(alert.number(), alert.state(), alert.life().alarm()))
            .collect(Collectors.toSet());
    boolean changed = !current.equals(lastAlertStates);
    if (changed
        ? alertSeries.isSnapshotDue(now, 0)
        : !openAlerts.isEmpty() && alertSeries.isSnapshotDue(now, SNAPSHOT_INTERVAL_MS)) {
      Set<String> ids =
          openAlerts.stream()
              .flatMap(alert -> Stream.of(alert.first().id(), alert.second().id()))
              .collect(Collectors.toSet());
      var involved =
          tracksUpToLimit.apply(TRACKS_PER_SNAPSHOT_MAX).stream()
              .filter(track -> ids.contains(track.id()));
      alertSeries.writeSnapshot(new Traffic(now, involved.toList(), openAlerts), changed);
      lastAlertStates = current;
    }
    if (trackSeries.isSnapshotDue(now, SNAPSHOT_INTERVAL_MS)) {
      List<TrafficViews.Track> tracks =
          tracksUpToLimit.apply(TRACKS_PER_SNAPSHOT_MAX).stream()
              .filter(each -> each.state() != TrackState.LOST || flyingIds.contains(each.id()))
              .toList();
      trackSeries.writeSnapshot(new Traffic(now, tracks, List.of()), false);
      flyingIds =
          tracks.stream()
              .filter(each -> each.state() != TrackState.LOST)
              .map(TrafficViews.Track::id)
              .collect(Collectors.toSet());
    }
  }

  /**
   * Deletes the oldest snapshots while the database file exceeds its target size.
   *
   * @param retainFrom the start of the retention period; later snapshots are deleted only while the
   *     file also exceeds {@code availableBytes}
   * @return false if a lack of space has forced the deletion of snapshots within the retention
   *     period; the result becomes true again once a tenth of {@code availableBytes} is free
   */
  boolean deleteOldestSnapshots(Instant retainFrom, long availableBytes) throws IOException {
    for (long bytes = usedDatabaseBytes(); bytes > targetFileBytes; bytes = usedDatabaseBytes()) {
      Optional<Long> oldest =
          database.readFirst(
              "SELECT at FROM picture ORDER BY rowid LIMIT 1", row -> row.getLong(1));
      if (oldest.isEmpty()
          || (oldest.get() >= retainFrom.toEpochMilli() && bytes <= availableBytes)) {
        break;
      }
      database.executeUpdate("DELETE FROM picture WHERE rowid = (SELECT min(rowid) FROM picture)");
      lastDeletedSnapshotTimeMs = oldest.get();
    }
    return lastDeletedSnapshotTimeMs < retainFrom.toEpochMilli()
        || usedDatabaseBytes() < availableBytes - availableBytes / 10;
  }

  private long usedDatabaseBytes() throws IOException {
    String used =
        "SELECT (page_count - freelist_count) * page_size FROM pragma_page_count,"
            + " pragma_freelist_count, pragma_page_size";
    return database.readFirst(used, row -> row.getLong(1)).orElseThrow();
  }

  /** Returns the traffic at an instant, or empty if none was recorded then. */
  Optional<Traffic> trafficAt(Instant instant) throws IOException {
    Optional<Traffic> all = trackSeries.readSnapshotAt(instant);
    Optional<Traffic> alerted = alertSeries.readSnapshotAt(instant);
    Map<String, TrafficViews.Track> newest = new LinkedHashMap<>();
    Stream.concat(all.stream(), alerted.stream())
        .sorted(Comparator.comparing(Traffic::taken))
        .flatMap(snapshot -> snapshot.tracks().stream())
        .forEach(track -> newest.put(track.id(), track));
    var open = alerted.map(Traffic::alerts).orElse(List.of());
    return all.map(snapshot -> new Traffic(snapshot.taken(), List.copyOf(newest.values()), open));
  }

  /** Passes the snapshots of both series within a period to {@code reader}, oldest first. */
  void readSnapshots(Instant from, Instant to, Consumer<Traffic> reader) throws IOException {
    for (byte[] compressed :
        database.read(
            "SELECT json FROM picture WHERE at BETWEEN ? AND ? ORDER BY at",
            row -> row.getBytes(1),
            from.toEpochMilli(),
            to.toEpochMilli())) {
      reader.accept(decodeSnapshot(compressed));
    }
  }

  Optional<Instant> oldestSnapshotTime() throws IOException {
    return database.readFirst(
        "SELECT at FROM picture ORDER BY at LIMIT 1", row -> Instant.ofEpochMilli(row.getLong(1)));
  }

  private static Traffic decodeSnapshot(byte[] compressed) throws IOException {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      return JSON_MAPPER.readValue(in, Traffic.class);
    } catch (JacksonException e) {
      throw new IOException("A snapshot of past traffic is damaged.", e);
    }
  }

  /**
   * Returns up to two times at which the alerts changed: the last one at or before {@code at}, and
   * the first one after it.
   */
  List<Instant> alertChangeTimesAround(Instant at) throws IOException {
    return database.read(
        """
        SELECT at FROM (SELECT max(at) AS at FROM picture WHERE event AND at <= ?1
                        UNION SELECT min(at) FROM picture WHERE event AND at > ?1)
        WHERE at IS NOT NULL\
        """,
        row -> Instant.ofEpochMilli(row.getLong(1)),
        at.toEpochMilli());
  }

  @Override
  public void close() throws IOException {
    database.close();
  }

  private final class SnapshotSeries {
    private final String name;
    private long lastSnapshotTimeMs;
    private long minIntervalToNextSnapshotMs;

    SnapshotSeries(String name) {
      this.name = name;
    }

    /**
     * Returns whether the next snapshot of this series is due. The time since the last snapshot is
     * taken as an absolute value, so that setting the clock back does not stop the recording.
     */
    boolean isSnapshotDue(Instant now, long intervalMs) {
      return Math.abs(now.toEpochMilli() - lastSnapshotTimeMs)
          >= Math.max(intervalMs, minIntervalToNextSnapshotMs);
    }

    /**
     * Writes a snapshot together with an expiry time, which is shortly after the next snapshot is
     * due. A replay therefore shows no traffic for a period when the node was down.
     */
    void writeSnapshot(Traffic snapshot, boolean isAlertChange) throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (OutputStream out = new GZIPOutputStream(bytes)) {
        JSON_MAPPER.writeValue(out, snapshot);
      }
      lastSnapshotTimeMs = snapshot.taken().toEpochMilli();
      minIntervalToNextSnapshotMs = bytes.size() * 1_000L / SERIES_BYTES_PER_SECOND_MAX;
      long until = lastSnapshotTimeMs + minIntervalToNextSnapshotMs + 2 * SNAPSHOT_INTERVAL_MS;
      database.executeUpdate(
          "REPLACE INTO picture VALUES (?, ?, ?, ?, ?)",
          name,
          lastSnapshotTimeMs,
          until,
          isAlertChange ? 1 : 0,
          bytes.toByteArray());
    }

    Optional<Traffic> readSnapshotAt(Instant at) throws IOException {
      Optional<byte[]> bytes =
          database.readFirst(
              """
              SELECT json FROM (SELECT json, until FROM picture WHERE series = ?1 AND at <= ?2
                                ORDER BY at DESC LIMIT 1)
              WHERE until >= ?2\
              """,
              row -> row.getBytes(1),
              name,
              at.toEpochMilli());
      return bytes.isEmpty() ? Optional.empty() : Optional.of(decodeSnapshot(bytes.get()));
    }
  }
}
