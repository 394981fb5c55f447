package hotline.record.merkle;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The right edge of a Merkle tree: its size and the roots of its complete subtrees, largest first.
 * These at most 63 hashes suffice to append leaves and to compute the root. A frontier is
 * immutable, and can be stored in a snapshot.
 *
 * @param size the number of leaves, not negative
 * @param peaks one hash for each bit that is set in the size, beginning with the highest bit
 */
public record Frontier(long size, List<Hash> peaks) {
  /** The frontier of the empty tree. */
  public static final Frontier EMPTY = new Frontier(0, List.of());

  /** Rejects a number of peaks that does not match the size. */
  public Frontier {
    if (size < 0 || peaks.size() != Long.bitCount(size)) {
      throw new IllegalArgumentException(
          "a frontier must have one peak for each bit that is set in its size");
    }
    peaks = List.copyOf(peaks);
  }

  /** Returns the frontier of a tree's first {@code size} leaves. */
  public static <X extends Exception> Frontier of(HashSource<X> source, long size) throws X {
    return new Frontier(size, subtreeRoots(source, 0, size));
  }

  /** Returns the frontier after appending a leaf. */
  public Frontier append(Hash leaf) {
    int merged = Long.numberOfTrailingZeros(~size);
    Hash hash = leaf;
    for (int i = 1; i <= merged; i++) {
      hash = Merkle.node(peaks.get(peaks.size() - i), hash);
    }
    List<Hash> next = new ArrayList<>(peaks.subList(0, peaks.size() - merged));
    next.add(hash);
    return new Frontier(Math.incrementExact(size), next);
  }

  /** Returns the root hash of the tree. */
  public Hash root() {
    return peaks.isEmpty() ? Merkle.EMPTY_ROOT : combineIntoRoot(peaks);
  }

  /** Returns the canonical encoding: the size as eight big-endian bytes, followed by the peaks. */
  public byte[] bytes() {
    ByteBuffer out = ByteBuffer.allocate(Long.BYTES + peaks.size() * Hash.LENGTH).putLong(size);
    peaks.forEach(peak -> out.put(peak.internalBytes()));
    return out.array();
  }

  /** Parses the canonical encoding, or returns empty if the bytes are anything else. */
  public static Optional<Frontier> parse(byte[] bytes) {
    if (bytes.length < Long.BYTES) {
      return Optional.empty();
    }
    long size = ByteBuffer.wrap(bytes).getLong();
    int count = Long.bitCount(size);
    if (size < 0 || bytes.length != Long.BYTES + count * Hash.LENGTH) {
      return Optional.empty();
    }
    List<Hash> peaks = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      peaks.add(Hash.of(bytes, Long.BYTES + i * Hash.LENGTH, Hash.LENGTH));
    }
    return Optional.of(new Frontier(size, peaks));
  }

  /**
   * Returns the roots of the complete subtrees that cover a range, from left to right. The range
   * must be one that the recursive split of RFC 6962 produces.
   */
  static <X extends Exception> List<Hash> subtreeRoots(HashSource<X> source, long begin, long end)
      throws X {
    List<Hash> peaks = new ArrayList<>();
    long at = begin;
    while (at < end) {
      int height = 63 - Long.numberOfLeadingZeros(end - at);
      peaks.add(source.node(height, at >>> height));
      at += 1L << height;
    }
    return peaks;
  }

  /** Hashes complete subtrees of decreasing size into one root, starting from the right. */
  static Hash combineIntoRoot(List<Hash> peaks) {
    Hash hash = peaks.getLast();
    for (int i = peaks.size() - 2; i >= 0; i--) {
      hash = Merkle.node(peaks.get(i), hash);
    }
    return hash;
  }
}
