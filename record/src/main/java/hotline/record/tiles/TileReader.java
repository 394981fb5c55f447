package hotline.record.tiles;

import hotline.record.merkle.Hash;
import hotline.record.merkle.HashSource;
import hotline.record.merkle.Merkle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Reads tiles and bundles from an untrusted source and verifies them. A full tile must match its
 * hash in the level above, recursively up to the trusted hashes of the {@link Anchor}. An entry
 * must match its leaf hash.
 *
 * <p>This class is thread-safe. Its memory use is limited to two bounded caches.
 */
final class TileReader implements HashSource<IOException> {
  /** Supplies trusted hashes: the right edge of a tree whose root has been verified. */
  @FunctionalInterface
  interface Anchor {
    /** Returns the hash at the given level and index, if the anchor holds it. */
    Optional<Hash> hash(int level, long index);
  }

  private static final int TILE_BYTES = TilePath.FULL * Hash.LENGTH;
  private static final long TILE_CACHE_BYTES = 8L << 20;
  private static final long BUNDLE_CACHE_BYTES = 32L << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 24;

  private final TileSource source;
  private final Anchor anchor;
  private final WeightedCache<byte[]> tiles = new WeightedCache<>(TILE_CACHE_BYTES);
  private final WeightedCache<List<byte[]>> bundles = new WeightedCache<>(BUNDLE_CACHE_BYTES);

  /**
   * Caches the last node requested at each height, because trees of similar size share most nodes.
   */
  private final AtomicReferenceArray<@Nullable Computed> computed =
      new AtomicReferenceArray<>(Long.SIZE);

  private record Computed(long index, Hash hash) {}

  TileReader(TileSource source, Anchor anchor) {
    this.source = source;
    this.anchor = anchor;
  }

  @Override
  public Hash node(int height, long index) throws IOException {
    Computed last = computed.get(height);
    if (last != null && last.index() == index) {
      return last.hash();
    }
    int level = height / TilePath.HEIGHT;
    int heightInTile = height % TilePath.HEIGHT;
    Hash hash = Tiles.root(hashes(level, index << heightInTile, 1 << heightInTile));
    computed.set(height, new Computed(index, hash));
    return hash;
  }

  /** Returns {@code count} consecutive hashes, which must all lie in one tile. */
  private List<Hash> hashes(int level, long first, int count) throws IOException {
    List<Hash> hashes = new ArrayList<>(count);
    boolean known = anchor.hash(level, first).isPresent();
    byte[] tile = known ? new byte[0] : tile(level, first / TilePath.FULL);
    for (int i = 0; i < count; i++) {
      hashes.add(
          known ? hash(level, first + i) : Tiles.hash(tile, (int) ((first + i) % TilePath.FULL)));
    }
    return hashes;
  }

  /** Returns the verified hash at the given level and index. */
  Hash hash(int level, long index) throws IOException {
    Optional<Hash> known = anchor.hash(level, index);
    return known.isPresent()
        ? known.get()
        : Tiles.hash(tile(level, index / TilePath.FULL), (int) (index % TilePath.FULL));
  }

  /** Returns a full tile, verified against its hash in the level above. */
  private byte[] tile(int level, long index) throws IOException {
    TilePath path = TilePath.hashes(level, index, TilePath.FULL);
    byte[] cached = tiles.get(path);
    if (cached != null) {
      return cached;
    }
    byte[] bytes = read(source, path);
    Hash parentHash = hash(level + 1, index);
    if (!Tiles.root(Tiles.hashes(bytes)).equals(parentHash)) {
      throw new Diagnosis(source).tile(path, Tiles.hashes(bytes), parentHash);
    }
    tiles.put(path, bytes, bytes.length);
    return bytes;
  }

  /** Returns the first {@code width} entries of a bundle, each verified against its leaf hash. */
  List<byte[]> bundle(long index, int width) throws IOException {
    TilePath path = TilePath.entries(index, width);
    List<byte[]> cached = bundles.get(path);
    if (cached != null) {
      return cached;
    }
    List<Hash> leaves = hashes(0, index * TilePath.FULL, width);
    Optional<byte[]> partial = source.read(path.toString(), EntryBundle.BYTES_MAX);
    TilePath found = partial.isPresent() ? path : path.full();
    byte[] bytes =
        partial.isPresent()
            ? partial.get()
            : source
                .read(found.toString(), EntryBundle.BYTES_MAX)
                .orElseThrow(() -> Diagnosis.missing(path));
    List<byte[]> entries = check(found, bytes, leaves);
    bundles.put(path, entries, bytes.length + (long) ENTRY_OVERHEAD_BYTES * width);
    return entries;
  }

  /** Caches a bundle that has just been written. */
  void cache(TilePath path, List<byte[]> entries, long bytes) {
    bundles.put(path, entries, bytes);
  }

  /** Caches a full hash tile that has just been written. */
  void cache(TilePath path, byte[] tile) {
    tiles.put(path, tile, tile.length);
  }

  private static List<byte[]> check(TilePath found, byte[] bytes, List<Hash> leaves)
      throws LogDamage {
    EntryBundle.Reader reader = new EntryBundle.Reader(bytes);
    List<byte[]> entries = new ArrayList<>(leaves.size());
    for (int i = 0; i < leaves.size(); i++) {
      byte[] entry = reader.next();
      if (entry == null || !Merkle.leaf(entry).equals(leaves.get(i))) {
        throw Diagnosis.entry(found, i);
      }
      entries.add(entry);
    }
    if (found.width() == leaves.size() && !reader.atEnd()) {
      throw Diagnosis.trailingBytes(found);
    }
    return List.copyOf(entries);
  }

  /**
   * Reads a hash tile and checks only its length. If a partial tile has been pruned, its hashes are
   * read from the beginning of the full tile.
   */
  static byte[] read(TileSource source, TilePath path) throws IOException {
    int length = path.width() * Hash.LENGTH;
    Optional<byte[]> exact = source.read(path.toString(), length);
    if (exact.isPresent() || path.isFull()) {
      byte[] bytes = exact.orElseThrow(() -> Diagnosis.missing(path));
      if (bytes.length != length) {
        throw Diagnosis.length(path, bytes.length, length);
      }
      return bytes;
    }
    byte[] full =
        source.read(path.full().toString(), TILE_BYTES).orElseThrow(() -> Diagnosis.missing(path));
    if (full.length != TILE_BYTES) {
      throw Diagnosis.length(path.full(), full.length, TILE_BYTES);
    }
    return Arrays.copyOf(full, length);
  }
}
