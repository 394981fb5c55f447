package hotline.node.details;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.BoundedMap;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the volumes to which each version of this party's notices commits. For a broad flight,
 * they are the blocks. These are the only volumes that another party can be given.
 *
 * <p>This class is thread-safe. Its lock covers both the database access and the cache, so that a
 * read cannot put stale volumes over a newer write.
 */
public final class DeclaredVolumeStore {
  private static final VolumeTable TABLE = new VolumeTable("own_volume");
  static final String CREATE_TABLE_SQL = TABLE.createSql();

  private static final int CACHED_NOTICES_MAX = 10_000;

  private final NodeDatabase database;
  private final Map<NoticeRef, List<ExactVolume>> cache =
      BoundedMap.evictingLeastRecentlyUsed(CACHED_NOTICES_MAX);

  DeclaredVolumeStore(NodeDatabase database) {
    this.database = database;
  }

  /** Stores the volumes of a version, in one transaction with the caller's further writes. */
  public synchronized void save(
      NoticeRef notice, List<ExactVolume> volumes, NodeDatabase.Transaction further)
      throws IOException {
    database.inTransaction(() -> {
      TABLE.replace(database, notice, volumes);
      further.run();
    });
    cache.put(notice, volumes);
  }

  /** Returns the volumes of a version, or empty if they are not stored here. */
  public synchronized Optional<List<ExactVolume>> find(NoticeRef notice) throws IOException {
    List<ExactVolume> volumes = cache.get(notice);
    if (volumes == null) {
      volumes = TABLE.read(database, notice);
      if (volumes.isEmpty()) {
        return Optional.empty();
      }
      cache.put(notice, volumes);
    }
    return Optional.of(volumes);
  }
}
