package hotline.airspace;

import org.jspecify.annotations.Nullable;

/**
 * A search tree for extents that have the same height datum and a similar duration.
 *
 * <p>Items are sorted along a Z-order curve over their central cell and their start time, in units
 * of the tree's typical duration, so that extents that are close in space and time are neighbours.
 * The tree is a B+ tree over that order. As in an R-tree, each branch also stores the bounds of its
 * children in space, time and height. The tree stays balanced in any insertion order, and prunes by
 * time as effectively as by location.
 *
 * <p>This class is not thread-safe.
 */
final class ExtentTree {
  /**
   * An extent stored in the tree. {@code centreCellOrdinal} and the start time determine its
   * position on the Z-order curve, and {@code id} identifies it uniquely.
   */
  record Item(
      int centreCellOrdinal,
      int id,
      TimeInterval times,
      HeightBand heights,
      CellBounds cellBounds) {}

  /**
   * The number of cell bits that rank below the lowest time bit in the Z-order sort key. With this
   * value, consecutive keys within one time slot cover about eight by eight cells, which is the
   * size of a typical query.
   */
  private static final int SPATIAL_BITS_BELOW_TIME = 6;

  private final int timeBucketBits;
  private @Nullable Node root;

  /** Creates a tree for intervals of about 2^{@code timeBucketBits} microseconds. */
  ExtentTree(int timeBucketBits) {
    this.timeBucketBits = timeBucketBits;
  }

  void add(Item item) {
    Node top = root;
    if (top == null) {
      top = new IndexLeaf(timeBucketBits);
    }
    Node right = top.add(item);
    root = right == null ? top : new IndexBranch(timeBucketBits, top, right);
  }

  /** Removes an item, which must be in the tree. */
  void remove(Item item) {
    Node top = root;
    if (top == null || !top.remove(item)) {
      throw new IllegalStateException("cannot remove an item that is not in this index tree");
    }
    while (top instanceof IndexBranch branch && branch.count() == 1) {
      top = branch.onlyChild();
    }
    root = top.count() == 0 ? null : top;
  }

  void collectCandidates(IndexQuery query, VolumeIndex.CandidateIds candidateIds) {
    if (root != null) {
      root.collectCandidates(query, candidateIds);
    }
  }

  /** A sort key: a position on the Z-order curve, with the item's ID to break ties. */
  record SortKey(int centreCellOrdinal, long timeSlot, int itemId) {
    static SortKey of(Item item, int timeBucketBits) {
      return new SortKey(item.centreCellOrdinal, item.times.startUs() >> timeBucketBits, item.id);
    }

    int compare(int otherCellOrdinal, long otherTimeSlot, int otherItemId) {
      // Whichever coordinate differs in the higher bit decides, as if the bits were interleaved.
      long cellDifference = centreCellOrdinal ^ otherCellOrdinal;
      long timeDifference = (timeSlot ^ otherTimeSlot) << SPATIAL_BITS_BELOW_TIME;
      if (cellDifference < timeDifference && cellDifference < (cellDifference ^ timeDifference)) {
        return Long.compare(timeSlot, otherTimeSlot);
      }
      return cellDifference != 0
          ? Integer.compare(centreCellOrdinal, otherCellOrdinal)
          : Integer.compare(itemId, otherItemId);
    }

    int compare(SortKey other) {
      return compare(other.centreCellOrdinal, other.timeSlot, other.itemId);
    }
  }

  /** A node of the search tree, which covers a contiguous range of the Z-order curve. */
  abstract static sealed class Node permits IndexLeaf, IndexBranch {
    /** Returns the number of items or children. */
    abstract int count();

    /**
     * Adds an item. Returns the new right sibling if this node had to be split, and otherwise null.
     */
    abstract @Nullable Node add(Item item);

    /** Removes an item and returns whether it was present. */
    abstract boolean remove(Item item);

    /** Collects the IDs of the items that may match the query. */
    abstract void collectCandidates(IndexQuery query, VolumeIndex.CandidateIds candidateIds);

    /**
     * Returns a lower bound on the sort keys of the items in this node, which must not be empty.
     */
    abstract SortKey minSortKey();

    /**
     * Writes the bounding box of all items under this node into {@code target} at the given index.
     */
    abstract void writeBounds(BoundingBoxArray target, int index);
  }
}
