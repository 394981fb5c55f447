package hotline.record.merkle;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes and verifies the roots and proofs of RFC 6962 §2.1. Computing needs a {@link
 * HashSource}; verifying needs only the hashes in the proof.
 *
 * <p>The verification methods never throw, whatever their arguments. A proof with an extra or a
 * missing hash is rejected.
 */
public final class MerkleProofs {
  /** The maximum length of an inclusion or consistency proof, for fewer than 2⁶³ leaves. */
  public static final int LENGTH_MAX = 63;

  private MerkleProofs() {}

  /**
   * Returns the root of the tree's first {@code size} leaves.
   *
   * @throws IllegalArgumentException if the size is negative
   */
  public static <X extends Exception> Hash root(HashSource<X> source, long size) throws X {
    require(size >= 0, "the size must not be negative");
    if (size == 0) {
      return Merkle.EMPTY_ROOT;
    }
    return rootOfLeafRange(source, 0, size);
  }

  /**
   * Returns the inclusion proof of leaf {@code index} in the tree's first {@code size} leaves. The
   * proof begins with the leaf's sibling.
   *
   * @throws IllegalArgumentException unless 0 ≤ index &lt; size
   */
  public static <X extends Exception> List<Hash> inclusion(
      HashSource<X> source, long index, long size) throws X {
    require(0 <= index && index < size, "the index must be inside the tree");
    List<Hash> hashesFromRoot = new ArrayList<>();
    long begin = 0;
    long end = size;
    while (end - begin > 1) {
      long middle = begin + leftSubtreeSize(end - begin);
      if (index < middle) {
        hashesFromRoot.add(rootOfLeafRange(source, middle, end));
        end = middle;
      } else {
        hashesFromRoot.add(rootOfLeafRange(source, begin, middle));
        begin = middle;
      }
    }
    return List.copyOf(hashesFromRoot.reversed());
  }

  /**
   * Returns the proof that the tree's first {@code oldSize} leaves are a prefix of its first {@code
   * newSize} leaves. The proof is empty if the sizes are equal or the old size is zero.
   *
   * @throws IllegalArgumentException unless 0 ≤ oldSize ≤ newSize
   */
  public static <X extends Exception> List<Hash> consistency(
      HashSource<X> source, long oldSize, long newSize) throws X {
    require(0 <= oldSize && oldSize <= newSize, "the old size must be between 0 and the new size");
    if (oldSize == 0 || oldSize == newSize) {
      return List.of();
    }
    List<Hash> hashesFromRoot = new ArrayList<>();
    long begin = 0;
    long end = newSize;
    while (oldSize < end) {
      long middle = begin + leftSubtreeSize(end - begin);
      if (oldSize <= middle) {
        hashesFromRoot.add(rootOfLeafRange(source, middle, end));
        end = middle;
      } else {
        hashesFromRoot.add(rootOfLeafRange(source, begin, middle));
        begin = middle;
      }
    }
    if (begin > 0) {
      hashesFromRoot.add(rootOfLeafRange(source, begin, end));
    }
    return List.copyOf(hashesFromRoot.reversed());
  }

  /** Returns whether {@code proof} shows that the leaf is at {@code index} in the given tree. */
  public static boolean verifyInclusion(
      Hash leaf, long index, long size, List<Hash> proof, Hash root) {
    if (index < 0 || index >= size) {
      return false;
    }
    Hash computedRoot = rootFromInclusionProof(leaf, index, size, proof);
    return computedRoot != null && computedRoot.equals(root);
  }

  /**
   * Returns whether {@code proof} shows that the old tree is a prefix of the new tree. If the old
   * tree is empty, the proof must be empty and the old root must be {@link Merkle#EMPTY_ROOT}.
   */
  public static boolean verifyConsistency(
      long oldSize, Hash oldRoot, long newSize, Hash newRoot, List<Hash> proof) {
    if (oldSize < 0 || oldSize > newSize) {
      return false;
    }
    if (oldSize == 0) {
      return proof.isEmpty()
          && oldRoot.equals(Merkle.EMPTY_ROOT)
          && (newSize > 0 || newRoot.equals(Merkle.EMPTY_ROOT));
    }
    if (oldSize == newSize) {
      return proof.isEmpty() && oldRoot.equals(newRoot);
    }
    return reconstructsBothRoots(oldSize, oldRoot, newSize, newRoot, proof);
  }

  /*
   * Implements RFC 9162 §2.1.4.2 in terms of node positions. The proof begins with the largest
   * complete subtree that ends where the old tree ends, which is the old root itself if the old
   * tree is complete. On the way up, a right child combines with its left sibling in both roots, a
   * left child combines with its right sibling in the new root only, and a node without a sibling
   * is promoted unchanged.
   */
  private static boolean reconstructsBothRoots(
      long oldSize, Hash oldRoot, long newSize, Hash newRoot, List<Hash> proof) {
    int height = Long.numberOfTrailingZeros(oldSize);
    long node = (oldSize >>> height) - 1;
    long last = (newSize - 1) >>> height;
    int next = 0;
    Hash computedOldRoot = oldRoot;
    if (node > 0) {
      if (proof.isEmpty()) {
        return false;
      }
      computedOldRoot = proof.get(next++);
    }
    Hash computedNewRoot = computedOldRoot;
    while (last > 0) {
      if ((node & 1) == 1 || node < last) {
        if (next == proof.size()) {
          return false;
        }
        Hash sibling = proof.get(next++);
        if ((node & 1) == 1) {
          computedOldRoot = Merkle.node(sibling, computedOldRoot);
          computedNewRoot = Merkle.node(sibling, computedNewRoot);
        } else {
          computedNewRoot = Merkle.node(computedNewRoot, sibling);
        }
      }
      node >>>= 1;
      last >>>= 1;
    }
    return next == proof.size()
        && computedOldRoot.equals(oldRoot)
        && computedNewRoot.equals(newRoot);
  }

  private static @Nullable Hash rootFromInclusionProof(
      Hash leaf, long index, long size, List<Hash> proof) {
    Hash hash = leaf;
    long node = index;
    long last = size - 1;
    int next = 0;
    while (last > 0) {
      if ((node & 1) == 1 || node < last) {
        if (next == proof.size()) {
          return null;
        }
        Hash sibling = proof.get(next++);
        hash = (node & 1) == 1 ? Merkle.node(sibling, hash) : Merkle.node(hash, sibling);
      }
      node >>>= 1;
      last >>>= 1;
    }
    return next == proof.size() ? hash : null;
  }

  /** Returns the root of a range of leaves that the recursive split of RFC 6962 produces. */
  private static <X extends Exception> Hash rootOfLeafRange(
      HashSource<X> source, long begin, long end) throws X {
    return Frontier.combineIntoRoot(Frontier.subtreeRoots(source, begin, end));
  }

  /** Returns the largest power of two below {@code count}; {@code count} must be at least 2. */
  private static long leftSubtreeSize(long count) {
    return Long.highestOneBit(count - 1);
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
