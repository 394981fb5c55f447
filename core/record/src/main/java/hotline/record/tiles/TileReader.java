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
 * hash in the level above, recursively up to the trusted hashes of the {@link TrustedHashes}. An
 * entry must match its leaf hash.
 *
 * <p>This class is thread-safe. Its memory use is limited to two bounded caches.
 */
final class TileReader implements HashSource<IOException> {
  /** Supplies trusted hashes: the right edge of a tree whose root has been verified. */
  @FunctionalInterface
  interface TrustedHashes {
    /** Returns the hash at the given level and index, if the anchor holds it. */
    Optional<Hash> findHash(int level, long index);
  }

  private static final int FULL_TILE_BYTES = TilePath.FULL * Hash.LENGTH;
  private static final long TILE_CACHE_BYTES = 8L << 20;
  private static final long BUNDLE_CACHE_BYTES = 32L << 20;
  private static final int ENTRY_OVERHEAD_BYTES = 24;

  private final TileSource source;
  private final TrustedHashes trustedHashes;
  private final WeightedCache<byte[]> tileCache = new WeightedCache<>(TILE_CACHE_BYTES);
  private final WeightedCache<List<byte[]>> bundleCache = new WeightedCache<>(BUNDLE_CACHE_BYTES);

  /**
   * Caches the last node requested at each height, because trees of similar size share most nodes.
   */
  private final AtomicReferenceArray<@Nullable CachedNode> lastNodeByHeight =
      new AtomicReferenceArray<>(Long.SIZE);

  private record CachedNode(long index, Hash hash) {}

  TileReader(TileSource source, TrustedHashes trustedHashes) {
    this.source = source;
    this.trustedHashes = trustedHashes;
  }

  @Override
  public Hash node(int height, long index) throws IOException {
    CachedNode last = lastNodeByHeight.get(height);
    if (last != null && last.index() == index) {
      return last.hash();
    }
    int level = height / TilePath.TILE_HEIGHT;
    int heightInTile = height % TilePath.TILE_HEIGHT;
    Hash hash = TileMath.merkleRoot(readHashes(level, index << heightInTile, 1 << heightInTile));
    lastNodeByHeight.set(height, new CachedNode(index, hash));
    return hash;
  }

  /** Returns {@code count} consecutive hashes, which must all lie in one tile. */
  private List<Hash> readHashes(int level, long first, int count) throws IOException {
    List<Hash> hashes = new ArrayList<>(count);
    boolean known = trustedHashes.findHash(level, first).isPresent();
    byte[] tile = known ? new byte[0] : readFullTile(level, first / TilePath.FULL);
    for (int i = 0; i < count; i++) {
      hashes.add(
          known
              ? readHash(level, first + i)
              : TileMath.hashAt(tile, (int) ((first + i) % TilePath.FULL)));
    }
    return hashes;
  }

  /** Returns the verified hash at the given level and index. */
  Hash readHash(int level, long index) throws IOException {
    Optional<Hash> known = trustedHashes.findHash(level, index);
    return known.isPresent()
        ? known.get()
        : TileMath.hashAt(
            readFullTile(level, index / TilePath.FULL), (int) (index % TilePath.FULL));
  }

  /** Returns a full tile, verified against its hash in the level above. */
  private byte[] readFullTile(int level, long index) throws IOException {
    TilePath path = TilePath.ofHashTile(level, index, TilePath.FULL);
    byte[] cached = tileCache.get(path);
    if (cached != null) {
      return cached;
    }
    byte[] bytes = readUnverifiedTile(source, path);
    Hash parentHash = readHash(level + 1, index);
    if (!TileMath.merkleRoot(TileMath.decodeHashes(bytes)).equals(parentHash)) {
      throw new DamageLocator(source)
          .diagnoseFullTile(path, TileMath.decodeHashes(bytes), parentHash);
    }
    tileCache.put(path, bytes, bytes.length);
    return bytes;
  }

  /** Returns the first {@code width} entries of a bundle, each verified against its leaf hash. */
  List<byte[]> readBundle(long index, int width) throws IOException {
    TilePath path = TilePath.ofEntryBundle(index, width);
    List<byte[]> cached = bundleCache.get(path);
    if (cached != null) {
      return cached;
    }
    List<Hash> leaves = readHashes(0, index * TilePath.FULL, width);
    Optional<byte[]> partial = source.read(path.toString(), EntryBundle.BYTES_MAX);
    TilePath found = partial.isPresent() ? path : path.full();
    byte[] bytes =
        partial.isPresent()
            ? partial.get()
            : source
                .read(found.toString(), EntryBundle.BYTES_MAX)
                .orElseThrow(() -> DamageLocator.missingFileDamage(path));
    List<byte[]> entries = decodeAndVerifyBundle(found, bytes, leaves);
    bundleCache.put(path, entries, bytes.length + (long) ENTRY_OVERHEAD_BYTES * width);
    return entries;
  }

  /** Caches a bundle that has just been written. */
  void cacheBundle(TilePath path, List<byte[]> entries, long bytes) {
    bundleCache.put(path, entries, bytes);
  }

  /** Caches a full hash tile that has just been written. */
  void cacheTile(TilePath path, byte[] tile) {
    tileCache.put(path, tile, tile.length);
  }

  private static List<byte[]> decodeAndVerifyBundle(TilePath found, byte[] bytes, List<Hash> leaves)
      throws LogDamage {
    EntryBundle.Reader reader = new EntryBundle.Reader(bytes);
    List<byte[]> entries = new ArrayList<>(leaves.size());
    for (int i = 0; i < leaves.size(); i++) {
      byte[] entry = reader.readNextEntry();
      if (entry == null || !Merkle.leaf(entry).equals(leaves.get(i))) {
        throw DamageLocator.wrongEntryDamage(found, i);
      }
      entries.add(entry);
    }
    if (found.width() == leaves.size() && !reader.isAtEnd()) {
      throw DamageLocator.trailingBytesDamage(found);
    }
    return List.copyOf(entries);
  }

  /**
   * Reads a hash tile and checks only its length. If a partial tile has been pruned, its hashes are
   * read from the beginning of the full tile.
   */
  static byte[] readUnverifiedTile(TileSource source, TilePath path) throws IOException {
    int length = path.width() * Hash.LENGTH;
    Optional<byte[]> exact = source.read(path.toString(), length);
    if (exact.isPresent() || path.isFull()) {
      byte[] bytes = exact.orElseThrow(() -> DamageLocator.missingFileDamage(path));
      if (bytes.length != length) {
        throw DamageLocator.wrongLengthDamage(path, bytes.length, length);
      }
      return bytes;
    }
    byte[] full =
        source
            .read(path.full().toString(), FULL_TILE_BYTES)
            .orElseThrow(() -> DamageLocator.missingFileDamage(path));
    if (full.length != FULL_TILE_BYTES) {
      throw DamageLocator.wrongLengthDamage(path.full(), full.length, FULL_TILE_BYTES);
    }
    return Arrays.copyOf(full, length);
  }
}
