package hotline.record.tiles;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes the tiles that a log would have if further entries were appended to it. The log itself
 * is not changed.
 *
 * @param baseSize the number of the log's entries that precede {@code added}
 */
record ExtendedTiles(LogStore base, long baseSize, List<byte[]> added) implements TileSource {
  @Override
  public Optional<byte[]> read(String path, int bytesMax) throws IOException {
    TilePath tile = TilePath.parse(path).orElse(null);
    if (tile == null) {
      return Optional.empty();
    }
    long first = tile.index() * TilePath.FULL;
    List<byte[]> entries = new ArrayList<>();
    List<Hash> hashes = new ArrayList<>();
    for (long index = first; index < first + tile.width(); index++) {
      if (tile.isEntries()) {
        entries.add(entry(index));
      } else {
        hashes.add(node(tile.level() * TilePath.TILE_HEIGHT, index));
      }
    }
    return Optional.of(
        tile.isEntries() ? EntryBundle.encode(entries) : TileMath.encodeHashes(hashes));
  }

  private byte[] entry(long index) throws IOException {
    return index < baseSize ? base.entry(index) : added.get((int) (index - baseSize));
  }

  private Hash node(int height, long index) throws IOException {
    if ((index + 1) << height <= baseSize) {
      return base.node(height, index);
    }
    return height == 0
        ? Merkle.leaf(entry(index))
        : Merkle.node(node(height - 1, 2 * index), node(height - 1, 2 * index + 1));
  }
}
