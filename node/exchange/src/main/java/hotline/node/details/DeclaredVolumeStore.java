package hotline.node.details;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.DeclaredVolumes;
import hotline.node.base.BoundedMap;
import hotline.node.details.VolumeTable.Integrity;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the volumes to which each version of this party's notices commits. For a broad flight,
 * they are the blocks. These are the only volumes that another party can be given.
 *
 * <p>Damaged volumes count as missing. Volumes without a matching checksum are compared with the
 * commitment in the record, if they belong to the latest version of a notice that has not ended.
 *
 * <p>This class is thread-safe. Its lock covers both the database access and the cache, so that a
 * read cannot put stale volumes over a newer write. The record is never read under that lock.
 */
public final class DeclaredVolumeStore {
  private static final Logger LOG = LoggerFactory.getLogger(DeclaredVolumeStore.class);
  private static final String TABLE_NAME = "own_volume";
  static final List<String> SCHEMA_SQL = VolumeTable.schemaSql(TABLE_NAME);

  private static final int CACHED_NOTICES_MAX = 10_000;

  /** The commitments in the record. */
  @FunctionalInterface
  public interface Commitments {
    /** Returns a test for a version's volumes, or empty if its commitment is not at hand. */
    Optional<Predicate<DeclaredVolumes>> find(NoticeRef notice);
  }

  /**
   * The volumes of a version, which are empty if they are missing or damaged.
   *
   * @param isFinal false if the commitment could still change the verdict
   */
  private record Entry(DeclaredVolumes volumes, boolean isFinal) {}

  private final NodeDatabase database;
  private final VolumeTable table;
  private final Commitments commitments;
  private final Map<NoticeRef, Entry> cache =
      BoundedMap.evictingLeastRecentlyUsed(CACHED_NOTICES_MAX);

  DeclaredVolumeStore(NodeDatabase database, Commitments commitments) {
    this.database = database;
    this.commitments = commitments;
    table = new VolumeTable(database, TABLE_NAME);
  }

  /** Stores the volumes of a version, in one transaction with the caller's further writes. */
  public synchronized void save(
      NoticeRef notice, DeclaredVolumes volumes, NodeDatabase.Transaction further)
      throws IOException {
    database.inTransaction(() -> {
      table.replace(notice, volumes);
      further.run();
    });
    cache.put(notice, new Entry(volumes, true));
  }

  /** Returns the volumes of a version, or empty if they are not stored here or are damaged. */
  public Optional<DeclaredVolumes> find(NoticeRef notice) throws IOException {
    Entry entry = load(notice);
    if (!entry.isFinal()) {
      Optional<Predicate<DeclaredVolumes>> commitment = commitments.find(notice);
      if (commitment.isPresent()) {
        entry = verify(notice, commitment.get());
      }
    }
    return Optional.of(entry.volumes()).filter(volumes -> !volumes.isEmpty());
  }

  /**
   * Works like {@link #find}, but does not read the record. The result is empty for missing
   * volumes, and may be damaged if it has no checksum.
   */
  public DeclaredVolumes findUnverified(NoticeRef notice) throws IOException {
    return load(notice).volumes();
  }

  private synchronized Entry load(NoticeRef notice) throws IOException {
    Entry entry = cache.get(notice);
    if (entry == null) {
      VolumeTable.Stored stored = table.read(notice);
      entry =
          new Entry(
              stored.integrity() == Integrity.DAMAGED
                  ? DeclaredVolumes.NONE
                  : DeclaredVolumes.forDisclosure(stored.volumes()),
              stored.integrity() == Integrity.INTACT || stored.byItem().isEmpty());
      cache.put(notice, entry);
    }
    return entry;
  }

  private synchronized Entry verify(NoticeRef notice, Predicate<DeclaredVolumes> commitment)
      throws IOException {
    VolumeTable.Stored stored = table.read(notice);
    DeclaredVolumes volumes = DeclaredVolumes.forDisclosure(stored.volumes());
    boolean matches = commitment.test(volumes);
    if (matches) {
      table.adopt(notice, stored);
    } else {
      LOG.warn("the volumes of flight {} in private.db are damaged", notice.entity().hex());
    }
    var entry = new Entry(matches ? volumes : DeclaredVolumes.NONE, true);
    cache.put(notice, entry);
    return entry;
  }

  void writeAdoptedChecksums() throws IOException {
    table.writeAdoptedChecksums();
  }
}
