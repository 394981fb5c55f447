package hotline.node.own;

import hotline.airspace.TimeInterval;
import hotline.flight.GridBlocks;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.node.details.DeclaredVolumeStore;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/**
 * Deletes the routes of broad flights that ended long ago. The blocks stay, because they prove the
 * commitments. All versions of a flight expire together, since a move refers to the request of an
 * earlier version.
 *
 * <p>The table {@code route_end} notes when each flight ends, so that its blocks are not read again
 * until it may have expired. Only one thread may use this class.
 */
public final class RouteRetention {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS route_end (entity BLOB NOT NULL PRIMARY KEY,"
          + " end_us INTEGER NOT NULL) STRICT, WITHOUT ROWID";

  /** The number of flights that are examined in one transaction. */
  private static final int BATCH_SIZE = 100;

  /** How long a flight that is still needed is spared before it is examined again. */
  private static final long SPARED_US = TimeUnit.MINUTES.toMicros(30);

  private static final String CANDIDATES_SQL =
      "SELECT DISTINCT entity, end_us FROM (SELECT entity FROM private_route"
          + " UNION ALL SELECT entity FROM private_volume_checksum"
          + " UNION ALL SELECT entity FROM spreadsheet_row WHERE broad) LEFT JOIN route_end USING (entity)"
          + " WHERE end_us IS NULL OR end_us < ? LIMIT "
          + BATCH_SIZE;

  private record Candidate(EntityId flight, OptionalLong notedEndUs) {}

  private final NodeDatabase database;
  private final DeclaredVolumeStore declaredVolumes;
  private final PrivateStore store;

  /** Whether SQLite's write-ahead log may still contain a deleted route. */
  private boolean mustEmptyLog;

  RouteRetention(NodeDatabase database, DeclaredVolumeStore declaredVolumes, PrivateStore store) {
    this.database = database;
    this.declaredVolumes = declaredVolumes;
    this.store = store;
  }

  /**
   * Deletes some of the routes whose flights ended more than {@code retentionUs} ago.
   *
   * @param isNeeded whether a flight must be spared, given the time span of its versions
   * @return whether there is nothing more to do at present
   */
  public boolean deleteSome(
      long nowUs, long retentionUs, BiPredicate<EntityId, TimeInterval> isNeeded)
      throws IOException {
    long cutoffUs = nowUs - retentionUs;
    List<Candidate> candidates =
        database.read(
            CANDIDATES_SQL,
            row ->
                new Candidate(
                    new EntityId(row.getBytes(1)),
                    row.getObject(2) == null
                        ? OptionalLong.empty()
                        : OptionalLong.of(row.getLong(2))),
            cutoffUs);
    if (candidates.isEmpty()) {
      // The checkpoint reports 1 if a reader, such as a backup, has kept it from finishing.
      mustEmptyLog =
          mustEmptyLog
              && database.read("PRAGMA wal_checkpoint(TRUNCATE)", row -> row.getInt(1)).contains(1);
      return true;
    }

    Map<EntityId, Long> endsUs = new HashMap<>();
    for (Candidate each : candidates) {
      long notedUs = each.notedEndUs().orElse(nowUs);
      TimeInterval span = findSpan(each.flight()).orElse(new TimeInterval(notedUs - 1, notedUs));
      boolean isSpared = span.endUs() < cutoffUs && isNeeded.test(each.flight(), span);
      endsUs.put(each.flight(), isSpared ? cutoffUs + SPARED_US : span.endUs());
    }
    database.inTransaction(() -> {
      for (Map.Entry<EntityId, Long> each : endsUs.entrySet()) {
        int _ =
            database.executeUpdate(
                "INSERT OR REPLACE INTO route_end VALUES (?, ?)",
                each.getKey().bytes(),
                each.getValue());
      }
    });
    endsUs.values().removeIf(endUs -> endUs >= cutoffUs);
    if (!endsUs.isEmpty()) {
      mustEmptyLog = true;
      store.deleteRoutes(endsUs.keySet());
    }
    return false;
  }

  /** Returns the time span of all versions of a flight, or empty if none has its volumes. */
  private Optional<TimeInterval> findSpan(EntityId flight) throws IOException {
    List<ExactVolume> volumes = new ArrayList<>();
    for (long version :
        database.read(
            "SELECT DISTINCT version FROM own_volume WHERE entity = ?",
            row -> row.getLong(1),
            (Object) flight.bytes())) {
      volumes.addAll(declaredVolumes.findUnverified(new NoticeRef(flight, version)));
    }
    return volumes.isEmpty() ? Optional.empty() : Optional.of(GridBlocks.spanOf(volumes));
  }
}
