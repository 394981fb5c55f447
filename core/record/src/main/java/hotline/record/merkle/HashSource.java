package hotline.record.merkle;

/**
 * Supplies the hashes of complete subtrees, for example from memory or from local or remote tiles.
 *
 * @param <X> the exception that a read can throw; {@link RuntimeException} if it cannot fail
 */
@FunctionalInterface
public interface HashSource<X extends Exception> {
  /**
   * Returns the root of the complete subtree of 2<sup>height</sup> leaves that begins at leaf
   * {@code index · 2^height}. It is called only for subtrees that lie inside the tree.
   *
   * @param height 0 for a leaf, and at most 62
   */
  Hash node(int height, long index) throws X;
}
