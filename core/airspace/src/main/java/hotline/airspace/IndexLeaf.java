package hotline.airspace;

import org.jspecify.annotations.Nullable;

/**
 * A leaf of an {@link ExtentTree}. Its items are stored in parallel arrays, to avoid allocating an
 * object for each item.
 */
final class IndexLeaf extends ExtentTree.Node {
  static final int ITEMS_MAX = 32;

  private final int timeBucketBits;
  private final BoundingBoxArray itemBounds = new BoundingBoxArray(ITEMS_MAX);
  private final int[] centreCellOrdinals = new int[ITEMS_MAX];
  private final int[] itemIds = new int[ITEMS_MAX];
  private int itemCount;

  IndexLeaf(int timeBucketBits) {
    this.timeBucketBits = timeBucketBits;
  }

  @Override
  int count() {
    return itemCount;
  }

  @Override
  @Nullable IndexLeaf add(ExtentTree.Item item) {
    ExtentTree.SortKey sortKey = ExtentTree.SortKey.of(item, timeBucketBits);
    if (itemCount < ITEMS_MAX) {
      insert(item, sortKey);
      return null;
    }
    IndexLeaf right = new IndexLeaf(timeBucketBits);
    int half = ITEMS_MAX / 2;
    copyItems(this, half, right, 0, ITEMS_MAX - half);
    right.itemCount = ITEMS_MAX - half;
    itemCount = half;
    (right.compareKeyToItem(sortKey, 0) < 0 ? this : right).insert(item, sortKey);
    return right;
  }

  private void insert(ExtentTree.Item item, ExtentTree.SortKey sortKey) {
    int index = findItemIndex(sortKey);
    copyItems(this, index, this, index + 1, itemCount - index);
    centreCellOrdinals[index] = item.centreCellOrdinal();
    itemIds[index] = item.id();
    itemBounds.setToItemBounds(index, item);
    itemCount++;
  }

  @Override
  boolean remove(ExtentTree.Item item) {
    ExtentTree.SortKey sortKey = ExtentTree.SortKey.of(item, timeBucketBits);
    int index = findItemIndex(sortKey);
    if (index == itemCount || compareKeyToItem(sortKey, index) != 0) {
      return false;
    }
    copyItems(this, index + 1, this, index, itemCount - index - 1);
    itemCount--;
    return true;
  }

  /** Appends all items of the next leaf to this leaf, which must have room for them. */
  void appendItemsOf(IndexLeaf next) {
    copyItems(next, 0, this, itemCount, next.itemCount);
    itemCount += next.itemCount;
  }

  @Override
  void collectCandidates(IndexQuery query, VolumeIndex.CandidateIds candidateIds) {
    for (int i = 0; i < itemCount; i++) {
      if (itemBounds.mayMatch(i, query)) {
        candidateIds.add(itemIds[i]);
      }
    }
  }

  @Override
  ExtentTree.SortKey minSortKey() {
    return new ExtentTree.SortKey(
        centreCellOrdinals[0], itemBounds.startUs(0) >> timeBucketBits, itemIds[0]);
  }

  @Override
  void writeBounds(BoundingBoxArray into, int index) {
    into.setToUnionOf(index, itemBounds, itemCount);
  }

  /** Returns the index of the first item that does not sort before {@code sortKey}. */
  private int findItemIndex(ExtentTree.SortKey sortKey) {
    int low = 0;
    int high = itemCount;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compareKeyToItem(sortKey, middle) > 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private int compareKeyToItem(ExtentTree.SortKey sortKey, int index) {
    return sortKey.compare(
        centreCellOrdinals[index], itemBounds.startUs(index) >> timeBucketBits, itemIds[index]);
  }

  private static void copyItems(
      IndexLeaf from, int index, IndexLeaf to, int targetIndex, int length) {
    BoundingBoxArray.copyRange(from.itemBounds, index, to.itemBounds, targetIndex, length);
    System.arraycopy(from.centreCellOrdinals, index, to.centreCellOrdinals, targetIndex, length);
    System.arraycopy(from.itemIds, index, to.itemIds, targetIndex, length);
  }
}
