package hotline.record.tiles;

import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds the end of a log in memory: the hashes and entries of all tiles and bundles that have not
 * yet been written to disk as full ones. Everything before the tail is durable.
 *
 * <p>This class is thread-safe. Its synchronized methods perform no I/O, so the lock is held only
 * briefly.
 */
final class InMemoryLogTail {
  /** The hashes of one level, starting at index {@code first}. */
  private static final class LevelHashes {
    private long firstIndex;
    private final List<Hash> hashes = new ArrayList<>();

    private long endIndex() {
      return firstIndex + hashes.size();
    }

    private void dropBefore(long index) {
      if (index > firstIndex) {
        hashes.subList(0, (int) (index - firstIndex)).clear();
        firstIndex = index;
      }
    }
  }

  private final List<LevelHashes> hashesByLevel = new ArrayList<>();
  private final List<byte[]> entries;
  private Frontier frontier;
  private long firstEntryIndex;
  private long syncedSize;
  private long unsyncedBytes;

  /** Creates the tail of the given log, all of whose entries are durable. */
  InMemoryLogTail(VerifiedLog log) throws IOException {
    frontier = log.frontier();
    syncedSize = log.size();
    firstEntryIndex = syncedSize / TilePath.FULL * TilePath.FULL;
    entries = new ArrayList<>(log.readPartialBundle());
    for (int level = 0; level <= TilePath.LEVEL_MAX; level++) {
      LevelHashes levelHashes = new LevelHashes();
      levelHashes.firstIndex =
          TileMath.hashCountAtLevel(syncedSize, level) / TilePath.FULL * TilePath.FULL;
      levelHashes.hashes.addAll(log.partialTileHashes(level));
      hashesByLevel.add(levelHashes);
    }
  }

  synchronized long append(byte[] entry) {
    Hash leaf = Merkle.leaf(entry);
    frontier = frontier.append(leaf);
    entries.add(entry);
    unsyncedBytes += entry.length;
    Hash nextHash = leaf;
    for (int level = 0; ; level++) {
      LevelHashes levelHashes = hashesByLevel.get(level);
      levelHashes.hashes.add(nextHash);
      if (levelHashes.endIndex() % TilePath.FULL != 0) {
        return frontier.size() - 1;
      }
      int count = levelHashes.hashes.size();
      nextHash = TileMath.merkleRoot(levelHashes.hashes.subList(count - TilePath.FULL, count));
    }
  }

  synchronized Frontier frontier() {
    return frontier;
  }

  synchronized long syncedSize() {
    return syncedSize;
  }

  synchronized long unsyncedBytes() {
    return unsyncedBytes;
  }

  synchronized Optional<Hash> findHash(int level, long index) {
    LevelHashes levelHashes = hashesByLevel.get(level);
    return index < levelHashes.firstIndex || index >= levelHashes.endIndex()
        ? Optional.empty()
        : Optional.of(levelHashes.hashes.get((int) (index - levelHashes.firstIndex)));
  }

  /** Returns the entry, without copying it, if it is still held in memory. */
  synchronized Optional<byte[]> findEntry(long index) {
    return index < firstEntryIndex
        ? Optional.empty()
        : Optional.of(entries.get((int) (index - firstEntryIndex)));
  }

  /** Returns the tiles and bundles that are new or have grown since the last sync. */
  synchronized PendingWrite collectPendingWrite() {
    List<PendingWrite.Tile> tiles = new ArrayList<>();
    long size = frontier.size();
    for (int level = 0; level <= TilePath.LEVEL_MAX; level++) {
      LevelHashes levelHashes = hashesByLevel.get(level);
      if (TileMath.hashCountAtLevel(size, level) == TileMath.hashCountAtLevel(syncedSize, level)) {
        break;
      }
      for (int offset = 0; offset < levelHashes.hashes.size(); offset += TilePath.FULL) {
        int width = Math.min(TilePath.FULL, levelHashes.hashes.size() - offset);
        tiles.add(
            new PendingWrite.Tile(
                TilePath.ofHashTile(
                    level, (levelHashes.firstIndex + offset) / TilePath.FULL, width),
                List.copyOf(levelHashes.hashes.subList(offset, offset + width))));
      }
    }
    List<PendingWrite.Bundle> bundles = new ArrayList<>();
    for (int offset = 0; offset < entries.size() && size > syncedSize; offset += TilePath.FULL) {
      int width = Math.min(TilePath.FULL, entries.size() - offset);
      bundles.add(
          new PendingWrite.Bundle(
              TilePath.ofEntryBundle((firstEntryIndex + offset) / TilePath.FULL, width),
              List.copyOf(entries.subList(offset, offset + width))));
    }
    return new PendingWrite(size, unsyncedBytes, tiles, bundles);
  }

  /**
   * Returns the partial tiles and bundle for an earlier log size, except those that a full one on
   * disk has already superseded.
   */
  synchronized PendingWrite partialFilesForSize(long size) {
    List<PendingWrite.Tile> tiles = new ArrayList<>();
    for (TilePath path : TileMath.partialTilePaths(size)) {
      LevelHashes levelHashes = hashesByLevel.get(path.level());
      if (levelHashes.firstIndex == path.index() * TilePath.FULL) {
        tiles.add(
            new PendingWrite.Tile(path, List.copyOf(levelHashes.hashes.subList(0, path.width()))));
      }
    }
    List<PendingWrite.Bundle> bundles = new ArrayList<>();
    int width = (int) (size % TilePath.FULL);
    if (width > 0 && firstEntryIndex == size - width) {
      bundles.add(
          new PendingWrite.Bundle(
              TilePath.ofEntryBundle(size / TilePath.FULL, width),
              List.copyOf(entries.subList(0, width))));
    }
    return new PendingWrite(size, 0, tiles, bundles);
  }

  /** Marks the given data as durable and releases the full tiles from memory. */
  synchronized void markSynced(PendingWrite written) {
    syncedSize = written.logSize();
    unsyncedBytes -= written.entryBytes();
    long first = syncedSize / TilePath.FULL * TilePath.FULL;
    entries.subList(0, (int) (first - firstEntryIndex)).clear();
    firstEntryIndex = first;
    for (int level = 0; level <= TilePath.LEVEL_MAX; level++) {
      hashesByLevel
          .get(level)
          .dropBefore(TileMath.hashCountAtLevel(syncedSize, level) / TilePath.FULL * TilePath.FULL);
    }
  }

  /**
   * The data that a sync has to write.
   *
   * @param logSize the size of the log that this data covers
   * @param entryBytes the total size of the entries that were not yet durable
   */
  record PendingWrite(long logSize, long entryBytes, List<Tile> tiles, List<Bundle> bundles) {
    record Tile(TilePath path, List<Hash> hashes) {}

    record Bundle(TilePath path, List<byte[]> entries) {}
  }
}
