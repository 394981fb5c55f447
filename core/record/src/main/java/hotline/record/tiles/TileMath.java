package hotline.record.tiles;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import java.util.ArrayList;
import java.util.List;

/** Computes which tiles a log of a given size has, and the subtrees within a tile. */
final class TileMath {
  private TileMath() {}

  /** Returns the number of hashes at the given level in a log of the given size. */
  static long hashCountAtLevel(long size, int level) {
    return size >>> (TilePath.TILE_HEIGHT * level);
  }

  /** Returns the non-empty partial hash tiles of a log of the given size, lowest level first. */
  static List<TilePath> partialTilePaths(long size) {
    List<TilePath> edge = new ArrayList<>();
    for (int level = 0; level <= TilePath.LEVEL_MAX; level++) {
      long hashes = hashCountAtLevel(size, level);
      int width = (int) (hashes % TilePath.FULL);
      if (width > 0) {
        edge.add(TilePath.ofHashTile(level, hashes / TilePath.FULL, width));
      }
    }
    return edge;
  }

  /** Returns the hash at the given position in an encoded tile. */
  static Hash hashAt(byte[] tile, int index) {
    return Hash.of(tile, index * Hash.LENGTH, Hash.LENGTH);
  }

  /** Decodes all hashes of a tile. */
  static List<Hash> decodeHashes(byte[] tile) {
    List<Hash> hashes = new ArrayList<>(tile.length / Hash.LENGTH);
    for (int index = 0; index < tile.length / Hash.LENGTH; index++) {
      hashes.add(hashAt(tile, index));
    }
    return hashes;
  }

  /** Encodes the hashes as a tile. */
  static byte[] encodeHashes(List<Hash> hashes) {
    byte[] tile = new byte[hashes.size() * Hash.LENGTH];
    for (int index = 0; index < hashes.size(); index++) {
      hashes.get(index).copyTo(tile, index * Hash.LENGTH);
    }
    return tile;
  }

  /** Returns the Merkle root of the hashes, whose number must be a power of two. */
  static Hash merkleRoot(List<Hash> hashes) {
    List<Hash> row = hashes;
    while (row.size() > 1) {
      List<Hash> parents = new ArrayList<>(row.size() / 2);
      for (int i = 0; i < row.size(); i += 2) {
        parents.add(Merkle.node(row.get(i), row.get(i + 1)));
      }
      row = parents;
    }
    return row.getFirst();
  }
}
