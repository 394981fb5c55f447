package hotline.node.cache;

import hotline.record.merkle.Merkle;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Maps statement ids to their indexes in the log, for detecting duplicates and resolving
 * references.
 *
 * <p>The newest ids are held in memory. The others are stored in segments that span 1, 16 or 256
 * snapshot intervals, and cost 10 bytes of disk and 2.2 bytes of heap per entry. A segment stores
 * only a prefix of each id, so {@link #find} confirms every match against the log.
 *
 * <p>One thread may add and save ids while any number of threads look them up.
 */
public final class IdIndex {
  private static final int SEGMENT_MERGE_FACTOR = 16;

  private final CacheFolder cache;
  private final LogStore log;
  private final Consumer<IOException> damageHandler;

  /**
   * The parts of the index that are stored on disk. Together they cover the log from entry 0
   * without gaps. This list and the two collections of unsaved ids are modified only while holding
   * this object's lock.
   */
  private final List<IdSegment> segments = new ArrayList<>();

  /**
   * The search keys (id prefixes) of the entries that are not yet stored in a segment on disk, in
   * log order.
   */
  private final List<Long> unsavedSearchKeys = new ArrayList<>();

  private final Map<StatementId, Long> unsavedIndexById = new HashMap<>();

  /**
   * The index segments that were merged into a larger one during the latest save. Their files are
   * deleted only at the next save. Until the log has been published up to the end of the merged
   * segment, a restart still needs the old files.
   */
  private List<IdSegment> replacedSegments = List.of();

  /**
   * Creates an empty index.
   *
   * @param damageHandler called when a file is unusable; a new index rebuilds that file from the
   *     log
   */
  public IdIndex(CacheFolder cache, LogStore log, Consumer<IOException> damageHandler) {
    this.cache = cache;
    this.log = log;
    this.damageHandler = damageHandler;
  }

  /**
   * Loads the ids of at least the first {@code entryCount} log entries. They are read from the
   * segment files where possible, and otherwise from the log itself.
   */
  public synchronized void load(long entryCount) throws IOException {
    while (indexedEntryCount() < entryCount) {
      if (!unsavedSearchKeys.isEmpty() || !tryLoadNextSegment()) {
        do {
          long index = indexedEntryCount();
          byte[] entry = log.entry(index);
          add(
              Statements.parse(entry) instanceof Statement statement
                  ? statement.id()
                  : new StatementId(Merkle.plain(entry)),
              index);
        } while (indexedEntryCount() < entryCount
            && unsavedSearchKeys.size() < cache.snapshotIntervalEntries());
        save();
      }
    }
  }

  private boolean tryLoadNextSegment() throws IOException {
    for (long span = maxSegmentEntries();
        span >= cache.snapshotIntervalEntries();
        span /= SEGMENT_MERGE_FACTOR) {
      Optional<IdSegment> found =
          IdSegment.open(cache, log, savedEntryCount(), savedEntryCount() + span);
      if (found.isPresent()) {
        return segments.add(found.get());
      }
    }
    return false;
  }

  /** Adds the statement id of the next log entry. An entry that is already indexed is ignored. */
  public synchronized void add(StatementId id, long index) {
    if (index == indexedEntryCount()) {
      unsavedSearchKeys.add(IdSegment.searchKey(id));
      unsavedIndexById.putIfAbsent(id, index);
    }
  }

  /**
   * Writes the ids that are held in memory to segment files, one complete snapshot interval at a
   * time. If writing fails, the ids remain in memory.
   */
  public void save() throws IOException {
    int interval = cache.snapshotIntervalEntries();
    while (unsavedSearchKeys.size() >= interval) {
      for (IdSegment each : replacedSegments) {
        each.delete();
      }
      long to = savedEntryCount() + interval;
      long span = maxSegmentEntries();
      while (to % span != 0) {
        span /= SEGMENT_MERGE_FACTOR;
      }
      long from = to - span;
      List<IdSegment> parts = segments.stream().filter(each -> each.startIndex >= from).toList();
      long[] rows = new long[(int) span];
      for (IdSegment part : parts) {
        try {
          part.copyRowsTo(rows, from);
        } catch (IOException e) {
          throw reportDamage(part, e);
        }
      }
      for (int i = 0; i < interval; i++) {
        int offset = rows.length - interval + i;
        rows[offset] = unsavedSearchKeys.get(i) + offset;
      }
      replaceSegments(parts, IdSegment.write(cache, log, from, rows));
    }
  }

  private synchronized void replaceSegments(List<IdSegment> parts, IdSegment merged) {
    segments.removeAll(parts);
    segments.add(merged);
    replacedSegments = parts;
    unsavedSearchKeys.subList(0, cache.snapshotIntervalEntries()).clear();
    unsavedIndexById.values().removeIf(index -> index < merged.endIndex);
  }

  /**
   * Returns the lowest log index at which the statement occurs among the first {@code entryCount}
   * entries, or empty if it does not occur there.
   *
   * @throws IOException if a segment file or the log cannot be read, so that the answer is unknown
   */
  public OptionalLong find(StatementId id, long entryCount) throws IOException {
    for (long index : candidateIndexes(id)) {
      if (index < entryCount
          && Statements.parse(log.entry(index)) instanceof Statement statement
          && statement.id().equals(id)) {
        return OptionalLong.of(index);
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Returns the log indexes at which the statement with this id may occur, in ascending order. Some
   * may be false matches, because only a prefix of each id is stored on disk.
   */
  public synchronized List<Long> candidateIndexes(StatementId id) throws IOException {
    List<Long> found = new ArrayList<>();
    long key = IdSegment.searchKey(id);
    for (IdSegment segment : segments) {
      try {
        segment.collectMatches(key, found);
      } catch (IOException e) {
        throw reportDamage(segment, e);
      }
    }
    Optional.ofNullable(unsavedIndexById.get(id)).ifPresent(found::add);
    return found;
  }

  private IOException reportDamage(IdSegment segment, IOException cause) {
    if (!(cause instanceof ClosedByInterruptException)) {
      try {
        segment.delete();
      } catch (IOException deleteFailed) {
        cause.addSuppressed(deleteFailed);
      }
      damageHandler.accept(cause);
    }
    return cause;
  }

  private long maxSegmentEntries() {
    return (long) cache.snapshotIntervalEntries() * SEGMENT_MERGE_FACTOR * SEGMENT_MERGE_FACTOR;
  }

  private long savedEntryCount() {
    return segments.isEmpty() ? 0 : segments.getLast().endIndex;
  }

  private long indexedEntryCount() {
    return savedEntryCount() + unsavedSearchKeys.size();
  }
}
