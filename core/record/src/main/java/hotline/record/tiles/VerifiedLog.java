package hotline.record.tiles;

import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads an untrusted copy of a log, and verifies every returned hash and entry against one
 * checkpoint's root. The caller must verify the checkpoint's signature. Only the tiles that are
 * needed are read.
 *
 * <p>A mismatch is thrown as {@link LogDamage}, and a failure to read the source as a different
 * {@link IOException}. This class is thread-safe.
 */
public final class VerifiedLog {
  private final Checkpoint checkpoint;
  private final Map<Integer, Map.Entry<Long, List<Hash>>> partialTilesByLevel;
  private final TileReader tileReader;
  private final Frontier frontier;

  private VerifiedLog(
      TileSource source,
      Checkpoint checkpoint,
      Map<Integer, Map.Entry<Long, List<Hash>>> partialTilesByLevel)
      throws IOException {
    this.checkpoint = checkpoint;
    this.partialTilesByLevel = partialTilesByLevel;
    this.tileReader = new TileReader(source, this::findPartialTileHash);
    this.frontier = Frontier.of(tileReader, checkpoint.size());
  }

  /**
   * Opens a log by reading the right edge of its tree and verifying it against the checkpoint's
   * root.
   *
   * @throws LogDamage if they do not match
   */
  public static VerifiedLog open(TileSource source, Checkpoint checkpoint) throws IOException {
    Map<TilePath, List<Hash>> tiles = new LinkedHashMap<>();
    Map<Integer, Map.Entry<Long, List<Hash>>> edge = new TreeMap<>();
    for (TilePath path : TileMath.partialTilePaths(checkpoint.size())) {
      List<Hash> hashes = TileMath.decodeHashes(TileReader.readUnverifiedTile(source, path));
      tiles.put(path, hashes);
      edge.put(path.level(), Map.entry(path.index() * TilePath.FULL, hashes));
    }
    VerifiedLog log = new VerifiedLog(source, checkpoint, edge);
    if (!log.frontier.root().equals(checkpoint.root())) {
      throw new DamageLocator(source).partialTiles(checkpoint, tiles);
    }
    return log;
  }

  /**
   * Opens the log that consists of a trusted copy followed by untrusted entries. No hash tiles are
   * needed for this. While the result is in use, the copy may grow but must not shrink.
   *
   * @return the log, or empty if its size or root differs from the checkpoint's
   */
  public static Optional<VerifiedLog> extending(
      LogStore copy, List<byte[]> added, Checkpoint checkpoint) throws IOException {
    Frontier edge = copy.frontier();
    long baseSize = edge.size();
    for (byte[] entry : added) {
      edge = edge.append(Merkle.leaf(entry));
    }
    return edge.size() == checkpoint.size() && edge.root().equals(checkpoint.root())
        ? Optional.of(open(new ExtendedTiles(copy, baseSize, List.copyOf(added)), checkpoint))
        : Optional.empty();
  }

  /** Returns the checkpoint against which this log is verified. */
  public Checkpoint checkpoint() {
    return checkpoint;
  }

  /** Returns the number of entries. */
  public long size() {
    return checkpoint.size();
  }

  /** Returns the right edge of the Merkle tree, from which appending can continue. */
  public Frontier frontier() {
    return frontier;
  }

  /** Returns the root hash of the first {@code size} entries. */
  public Hash rootAt(long size) throws IOException {
    return MerkleProofs.root(tileReader, Objects.checkIndex(size, size() + 1));
  }

  /** Returns the leaf hash of an entry. */
  public Hash leafHash(long index) throws IOException {
    return tileReader.readHash(0, Objects.checkIndex(index, size()));
  }

  /** Returns a copy of the entry at the given index. */
  public byte[] entry(long index) throws IOException {
    return readBundleContaining(index).get((int) (index % TilePath.FULL)).clone();
  }

  /**
   * Returns up to {@code max} consecutive entries, starting at {@code from} and ending no later
   * than the bundle that contains it. The list is empty at the end of the log.
   */
  public List<byte[]> entries(long from, int max) throws IOException {
    if (from == size()) {
      return List.of();
    }
    List<byte[]> bundle = readBundleContaining(from);
    int offset = (int) (from % TilePath.FULL);
    return bundle.subList(offset, (int) Math.min(bundle.size(), (long) offset + max)).stream()
        .map(byte[]::clone)
        .toList();
  }

  /**
   * Returns the proof that entry {@code index} is included in the tree of the first {@code size}
   * entries.
   */
  public List<Hash> inclusion(long index, long size) throws IOException {
    return MerkleProofs.inclusion(tileReader, index, Objects.checkIndex(size, size() + 1));
  }

  /**
   * Returns the proof that the tree of {@code oldSize} entries is a prefix of the tree of {@code
   * newSize} entries.
   */
  public List<Hash> consistency(long oldSize, long newSize) throws IOException {
    return MerkleProofs.consistency(tileReader, oldSize, Objects.checkIndex(newSize, size() + 1));
  }

  /** Returns the hashes of the level's partial tile, or an empty list if it has none. */
  List<Hash> partialTileHashes(int level) {
    Map.Entry<Long, List<Hash>> row = partialTilesByLevel.get(level);
    return row == null ? List.of() : row.getValue();
  }

  /**
   * Returns the entries of the final partial bundle, or an empty list if the last bundle is full.
   */
  List<byte[]> readPartialBundle() throws IOException {
    int width = (int) (size() % TilePath.FULL);
    return width == 0 ? new ArrayList<>() : tileReader.readBundle(size() / TilePath.FULL, width);
  }

  private List<byte[]> readBundleContaining(long index) throws IOException {
    long bundle = Objects.checkIndex(index, size()) / TilePath.FULL;
    return tileReader.readBundle(
        bundle, (int) Math.min(TilePath.FULL, size() - bundle * TilePath.FULL));
  }

  private Optional<Hash> findPartialTileHash(int level, long index) {
    Map.Entry<Long, List<Hash>> row = partialTilesByLevel.get(level);
    if (row == null || index < row.getKey() || index - row.getKey() >= row.getValue().size()) {
      return Optional.empty();
    }
    return Optional.of(row.getValue().get((int) (index - row.getKey())));
  }
}
