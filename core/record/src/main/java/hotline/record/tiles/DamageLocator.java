package hotline.record.tiles;

import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the damaged file, and the position in it, when two files of a log disagree. Each hash
 * is recomputed from the level below; the damaged file is the one whose correction restores the
 * expected root.
 */
final class DamageLocator {
  private static final String REMEDY_SUFFIX =
      "; restore the file from another party's copy of the log, which holds the same bytes";

  private static final Comparator<TilePath> LEVEL_ORDER = Comparator.comparingInt(TilePath::level);

  private final TileSource source;

  DamageLocator(TileSource source) {
    this.source = source;
  }

  /** Diagnoses a full tile whose root differs from its hash in the level above. */
  LogDamage diagnoseFullTile(TilePath path, List<Hash> hashes, Hash parentHash) throws IOException {
    List<Hash> corrected = recomputeHashes(path, hashes);
    if (TileMath.merkleRoot(corrected).equals(parentHash)) {
      return wrongHashDamage(path, hashes, corrected);
    }
    return damageInTile(
        path,
        0,
        path.width(),
        path + " does not match its hash in the level above" + REMEDY_SUFFIX);
  }

  /** Diagnoses partial tiles that do not hash to the checkpoint's root. */
  LogDamage partialTiles(Checkpoint checkpoint, Map<TilePath, List<Hash>> edge) throws IOException {
    Map<TilePath, List<Hash>> corrected = new TreeMap<>(LEVEL_ORDER);
    for (Map.Entry<TilePath, List<Hash>> tile : edge.entrySet()) {
      corrected.put(tile.getKey(), recomputeHashes(tile.getKey(), tile.getValue()));
    }
    boolean correctionRestoresRoot =
        Frontier.of(
                (height, index) -> subtreeRootFromPartialTiles(corrected, height, index),
                checkpoint.size())
            .root()
            .equals(checkpoint.root());
    for (Map.Entry<TilePath, List<Hash>> tile : edge.entrySet()) {
      List<Hash> expectedHashes = corrected.getOrDefault(tile.getKey(), tile.getValue());
      if (correctionRestoresRoot && !expectedHashes.equals(tile.getValue())) {
        return wrongHashDamage(tile.getKey(), tile.getValue(), expectedHashes);
      }
    }
    return new LogDamage(
        TileSource.CHECKPOINT,
        0,
        checkpoint.size(),
        "the tiles at the right edge ("
            + String.join(", ", edge.keySet().stream().map(TilePath::toString).toList())
            + ") do not hash to the root in "
            + TileSource.CHECKPOINT
            + ": one of these files is wrong"
            + REMEDY_SUFFIX);
  }

  private static Hash subtreeRootFromPartialTiles(
      Map<TilePath, List<Hash>> edge, int height, long index) {
    int level = height / TilePath.TILE_HEIGHT;
    int heightInTile = height % TilePath.TILE_HEIGHT;
    for (Map.Entry<TilePath, List<Hash>> tile : edge.entrySet()) {
      if (tile.getKey().level() == level) {
        int from = (int) ((index << heightInTile) % TilePath.FULL);
        return TileMath.merkleRoot(tile.getValue().subList(from, from + (1 << heightInTile)));
      }
    }
    throw new IllegalStateException("the log has no partial tile at level " + level);
  }

  /**
   * Recomputes a tile's hashes from the level below. A hash is left unchanged if its source cannot
   * be read.
   */
  private List<Hash> recomputeHashes(TilePath path, List<Hash> hashes) throws IOException {
    List<Hash> corrected = new ArrayList<>(hashes);
    if (path.level() == 0) {
      TilePath bundle = TilePath.ofEntryBundle(path.index(), path.width());
      Optional<byte[]> bytes = source.read(bundle.toString(), EntryBundle.BYTES_MAX);
      if (bytes.isEmpty()) {
        bytes = source.read(bundle.full().toString(), EntryBundle.BYTES_MAX);
      }
      EntryBundle.Reader reader = new EntryBundle.Reader(bytes.orElseGet(() -> new byte[0]));
      for (int i = 0; i < corrected.size(); i++) {
        byte[] entry = reader.readNextEntry();
        if (entry == null) {
          break;
        }
        corrected.set(i, Merkle.leaf(entry));
      }
      return corrected;
    }
    for (int i = 0; i < corrected.size(); i++) {
      Hash root = readChildTileRoot(path.level() - 1, path.index() * TilePath.FULL + i);
      if (root != null) {
        corrected.set(i, root);
      }
    }
    return corrected;
  }

  private @Nullable Hash readChildTileRoot(int level, long index) throws IOException {
    try {
      TilePath path = TilePath.ofHashTile(level, index, TilePath.FULL);
      return TileMath.merkleRoot(
          TileMath.decodeHashes(TileReader.readUnverifiedTile(source, path)));
    } catch (LogDamage e) {
      return null;
    }
  }

  private static LogDamage wrongHashDamage(
      TilePath path, List<Hash> hashes, List<Hash> expectedHashes) {
    int first = 0;
    while (hashes.get(first).equals(expectedHashes.get(first))) {
      first++;
    }
    int last = hashes.size() - 1;
    while (hashes.get(last).equals(expectedHashes.get(last))) {
      last--;
    }
    String below =
        path.level() == 0
            ? "leaf hash of entry " + (path.firstEntryIndex() + first)
            : "root of " + TilePath.ofHashTile(path.level() - 1, path.index() * 256 + first, 256);
    return damageInTile(
        path,
        first,
        last + 1,
        "hash " + first + " of " + path + " is not the " + below + REMEDY_SUFFIX);
  }

  /** Reports an entry that does not match its already verified leaf hash. */
  static LogDamage wrongEntryDamage(TilePath bundle, int offset) {
    long entry = bundle.firstEntryIndex() + offset;
    String leaf = TilePath.ofHashTile(0, bundle.index(), bundle.width()).toString();
    return damageInTile(
        bundle,
        offset,
        offset + 1,
        "entry "
            + entry
            + " of "
            + bundle
            + " does not hash to its leaf in "
            + leaf
            + REMEDY_SUFFIX);
  }

  static LogDamage trailingBytesDamage(TilePath bundle) {
    return damageInTile(
        bundle,
        bundle.width() - 1,
        bundle.width(),
        bundle + " has extra bytes after its last entry" + REMEDY_SUFFIX);
  }

  static LogDamage missingFileDamage(TilePath path) {
    return damageInTile(path, 0, path.width(), path + " is missing" + REMEDY_SUFFIX);
  }

  static LogDamage wrongLengthDamage(TilePath path, int bytes, int expected) {
    String actualSize =
        bytes > expected ? "more than " + expected : bytes + " instead of " + expected;
    return damageInTile(
        path, 0, path.width(), path + " has " + actualSize + " bytes" + REMEDY_SUFFIX);
  }

  private static LogDamage damageInTile(TilePath path, int from, int to, String message) {
    int shift = TilePath.TILE_HEIGHT * Math.max(path.level(), 0);
    return new LogDamage(
        path.toString(),
        path.firstEntryIndex() + ((long) from << shift),
        path.firstEntryIndex() + ((long) to << shift),
        message);
  }
}
