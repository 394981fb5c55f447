package hotline.record.merkle;

import java.util.ArrayList;
import java.util.List;

/**
 * A Merkle tree held entirely in memory, at about two hashes for each leaf. It is intended for
 * small trees and for tests, and is not thread-safe.
 */
public final class MemoryTree implements HashSource<RuntimeException> {
  private final List<List<Hash>> hashesByHeight = new ArrayList<>();

  /** Creates an empty tree. */
  public MemoryTree() {
    hashesByHeight.add(new ArrayList<>());
  }

  /** Returns the number of leaves. */
  public long size() {
    return hashesByHeight.getFirst().size();
  }

  /** Appends a leaf hash, and returns its index. */
  public long append(Hash leaf) {
    Hash hash = leaf;
    int height = 0;
    hashesByHeight.getFirst().add(hash);
    while (hashesByHeight.get(height).size() % 2 == 0) {
      List<Hash> row = hashesByHeight.get(height);
      hash = Merkle.node(row.get(row.size() - 2), row.getLast());
      height++;
      if (height == hashesByHeight.size()) {
        hashesByHeight.add(new ArrayList<>());
      }
      hashesByHeight.get(height).add(hash);
    }
    return size() - 1;
  }

  /** Returns the root hash of the tree. */
  public Hash root() {
    return MerkleProofs.root(this, size());
  }

  @Override
  public Hash node(int height, long index) {
    return hashesByHeight.get(height).get(Math.toIntExact(index));
  }
}
