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
final class Tail {
  /** The hashes of one level, starting at index {@code first}. */
  private static final class Row {
    private long first;
    private final List<Hash> hashes = new ArrayList<>();

    private long end() {
      return first + hashes.size();
    }

    private void dropBefore(long index) {
      if (index > first) {
        hashes.subList(0, (int) (index - first)).clear();
        first = index;
      }
    }
  }

  private final List<Row> rows = new ArrayList<>();
  private final List<byte[]> entries;
  private Frontier frontier;
  private long firstEntry;
  private long synced;
  private long unsyncedBytes;

  /** Creates the tail of the given log, all of whose entries are durable. */
  Tail(VerifiedLog log) throws IOException {
    frontier = log.frontier();
    synced = log.size();
    firstEntry = synced / TilePath.FULL * TilePath.FULL;
    entries = new ArrayList<>(log.lastEntries());
    for (int level = 0; level <= TilePath.LEVEL_MAX; level++) {
      Row row = new Row();
      row.first = Tiles.hashCount(synced, level) / TilePath.FULL * TilePath.FULL;
      row.hashes.addAll(log.edge(level));
      rows.add(row);
    }
  }

  synchronized long append(byte[] entry) {
    Hash leaf = Merkle.leaf(entry);
    frontier = frontier.append(leaf);
    entries.add(entry);
    unsyncedBytes += entry.length;
    Hash hash = leaf;
    for (int level = 0; ; level++) {
      Row row = rows.get(level);
      row.hashes.add(hash);
      if (row.end() % TilePath.FULL != 0) {
        return frontier.size() - 1;
      }
      int count = row.hashes.size();
      hash = Tiles.root(row.hashes.subList(count - TilePath.FULL, count));
    }
  }

  synchronized Frontier frontier() {
    return frontier;
  }

  synchronized long synced() {
    return synced;
  }

  synchronized long unsyncedBytes() {
    return unsyncedBytes;
  }

  synchronized Optional<Hash> hash(int level, long index) {
    Row row = rows.get(level);
    return index < row.first || index >= row.end()
        ? Optional.empty()
        : Optional.of(row.hashes.get((int) (index - row.first)));
  }

  /** Returns the entry, without copying it, if it is still held in memory. */
  synchronized Optional<byte[]> entry(long index) {
    return index < firstEntry
        ? Optional.empty()
        : Optional.of(entries.get((int) (index - firstEntry)));
  }

  /** Returns the tiles and bundles that are new or have grown since the last sync. */
  synchronized Unsynced unsynced() {
    List<Unsynced.Tile> tiles = new ArrayList<>();
    long size = frontier.size();
    for (int level = 0; level <= TilePath.LEVEL_MAX; level++) {
      Row row = rows.get(level);
      if (Tiles.hashCount(size, level) == Tiles.hashCount(synced, level)) {
        break;
      }
      for (int offset = 0; offset < row.hashes.size(); offset += TilePath.FULL) {
        int width = Math.min(TilePath.FULL, row.hashes.size() - offset);
        tiles.add(
            new Unsynced.Tile(
                TilePath.hashes(level, (row.first + offset) / TilePath.FULL, width),
                List.copyOf(row.hashes.subList(offset, offset + width))));
      }
    }
    List<Unsynced.Bundle> bundles = new ArrayList<>();
    for (int offset = 0; offset < entries.size() && size > synced; offset += TilePath.FULL) {
      int width = Math.min(TilePath.FULL, entries.size() - offset);
      bundles.add(
          new Unsynced.Bundle(
              TilePath.entries((firstEntry + offset) / TilePath.FULL, width),
              List.copyOf(entries.subList(offset, offset + width))));
    }
    return new Unsynced(size, unsyncedBytes, tiles, bundles);
  }

  /**
   * Returns the partial tiles and bundle for an earlier log size, except those that a full one on
   * disk has already superseded.
   */
  synchronized Unsynced partials(long size) {
    List<Unsynced.Tile> tiles = new ArrayList<>();
    for (TilePath path : Tiles.edge(size)) {
      Row row = rows.get(path.level());
      if (row.first == path.index() * TilePath.FULL) {
        tiles.add(new Unsynced.Tile(path, List.copyOf(row.hashes.subList(0, path.width()))));
      }
    }
    List<Unsynced.Bundle> bundles = new ArrayList<>();
    int width = (int) (size % TilePath.FULL);
    if (width > 0 && firstEntry == size - width) {
      bundles.add(
          new Unsynced.Bundle(
              TilePath.entries(size / TilePath.FULL, width),
              List.copyOf(entries.subList(0, width))));
    }
    return new Unsynced(size, 0, tiles, bundles);
  }

  /** Marks the given data as durable and releases the full tiles from memory. */
  synchronized void markSynced(Unsynced written) {
    synced = written.size();
    unsyncedBytes -= written.bytes();
    long first = synced / TilePath.FULL * TilePath.FULL;
    entries.subList(0, (int) (first - firstEntry)).clear();
    firstEntry = first;
    for (int level = 0; level <= TilePath.LEVEL_MAX; level++) {
      rows.get(level).dropBefore(Tiles.hashCount(synced, level) / TilePath.FULL * TilePath.FULL);
    }
  }

  /**
   * The data that a sync has to write.
   *
   * @param size the size of the log that this data covers
   * @param bytes the total size of the entries that were not yet durable
   */
  record Unsynced(long size, long bytes, List<Tile> tiles, List<Bundle> bundles) {
    record Tile(TilePath path, List<Hash> hashes) {}

    record Bundle(TilePath path, List<byte[]> entries) {}
  }
}
