package hotline.airspace;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An inner node of an {@link ExtentTree}. It stores the bounding box and the sort key of each
 * child.
 */
final class IndexBranch extends ExtentTree.Node {
  static final int CHILDREN_MAX = 32;

  private final int timeBucketBits;
  private final ExtentTree.@Nullable Node[] children = new ExtentTree.Node[CHILDREN_MAX];

  /**
   * The separator keys. The items of a child sort at or after its key, and those of the previous
   * child sort before it.
   */
  private final ExtentTree.@Nullable SortKey[] separatorKeys = new ExtentTree.SortKey[CHILDREN_MAX];

  private final BoundingBoxArray childBounds = new BoundingBoxArray(CHILDREN_MAX);
  private int childCount;

  IndexBranch(int timeBucketBits, ExtentTree.Node left, ExtentTree.Node right) {
    this(timeBucketBits);
    insertChild(0, left);
    insertChild(1, right);
  }

  private IndexBranch(int timeBucketBits) {
    this.timeBucketBits = timeBucketBits;
  }

  @Override
  int count() {
    return childCount;
  }

  ExtentTree.Node onlyChild() {
    return child(0);
  }

  private ExtentTree.Node child(int index) {
    return requirePresent(children[index]);
  }

  private static <T> T requirePresent(@Nullable T part) {
    if (part == null) {
      throw new IllegalStateException("a branch is missing one of its children");
    }
    return part;
  }

  @Override
  @Nullable IndexBranch add(ExtentTree.Item item) {
    ExtentTree.SortKey sortKey = ExtentTree.SortKey.of(item, timeBucketBits);
    int index = findChildIndex(sortKey);
    if (index == 0 && sortKey.compare(requirePresent(separatorKeys[0])) < 0) {
      separatorKeys[0] = sortKey;
    }
    ExtentTree.Node right = child(index).add(item);
    child(index).writeBounds(childBounds, index);
    if (right == null) {
      return null;
    }
    if (childCount < CHILDREN_MAX) {
      insertChild(index + 1, right);
      return null;
    }
    int half = CHILDREN_MAX / 2;
    IndexBranch next = new IndexBranch(timeBucketBits);
    copyChildren(this, half, next, 0, CHILDREN_MAX - half);
    next.childCount = CHILDREN_MAX - half;
    truncateChildren(half);
    if (index < half) {
      insertChild(index + 1, right);
    } else {
      next.insertChild(index + 1 - half, right);
    }
    return next;
  }

  private void insertChild(int index, ExtentTree.Node child) {
    copyChildren(this, index, this, index + 1, childCount - index);
    children[index] = child;
    separatorKeys[index] = child.minSortKey();
    child.writeBounds(childBounds, index);
    childCount++;
  }

  private void removeChild(int index) {
    copyChildren(this, index + 1, this, index, childCount - index - 1);
    truncateChildren(childCount - 1);
  }

  private void truncateChildren(int length) {
    Arrays.fill(children, length, childCount, null);
    Arrays.fill(separatorKeys, length, childCount, null);
    childCount = length;
  }

  private static void copyChildren(
      IndexBranch from, int index, IndexBranch to, int targetIndex, int length) {
    System.arraycopy(from.children, index, to.children, targetIndex, length);
    System.arraycopy(from.separatorKeys, index, to.separatorKeys, targetIndex, length);
    BoundingBoxArray.copyRange(from.childBounds, index, to.childBounds, targetIndex, length);
  }

  @Override
  boolean remove(ExtentTree.Item item) {
    int index = findChildIndex(ExtentTree.SortKey.of(item, timeBucketBits));
    ExtentTree.Node child = child(index);
    if (!child.remove(item)) {
      return false;
    }
    if (child.count() == 0) {
      removeChild(index);
      return true;
    }
    child.writeBounds(childBounds, index);
    if (index + 1 < childCount && tryMerge(child, child(index + 1))) {
      childBounds.expandToInclude(index, childBounds, index + 1);
      removeChild(index + 1);
    } else if (index > 0 && tryMerge(child(index - 1), child)) {
      childBounds.expandToInclude(index - 1, childBounds, index);
      removeChild(index);
    }
    return true;
  }

  /**
   * Moves the contents of {@code right} into {@code left} if together they fill at most half a
   * node, and returns whether it did.
   */
  private static boolean tryMerge(ExtentTree.Node left, ExtentTree.Node right) {
    return switch (left) {
      case IndexLeaf leaf -> {
        if (leaf.count() + right.count() > IndexLeaf.ITEMS_MAX / 2) {
          yield false;
        }
        leaf.appendItemsOf((IndexLeaf) right);
        yield true;
      }
      case IndexBranch branch -> {
        if (branch.childCount + right.count() > CHILDREN_MAX / 2) {
          yield false;
        }
        IndexBranch next = (IndexBranch) right;
        copyChildren(next, 0, branch, branch.childCount, next.childCount);
        branch.childCount += next.childCount;
        yield true;
      }
    };
  }

  @Override
  void collectCandidates(IndexQuery query, VolumeIndex.CandidateIds candidateIds) {
    for (int i = 0; i < childCount; i++) {
      if (childBounds.mayMatch(i, query)) {
        child(i).collectCandidates(query, candidateIds);
      }
    }
  }

  @Override
  ExtentTree.SortKey minSortKey() {
    return requirePresent(separatorKeys[0]);
  }

  @Override
  void writeBounds(BoundingBoxArray into, int index) {
    into.setToUnionOf(index, childBounds, childCount);
  }

  /**
   * Returns the index of the last child whose separator key is not after {@code sortKey}, or 0 if
   * there is none.
   */
  private int findChildIndex(ExtentTree.SortKey sortKey) {
    int low = 0;
    int high = childCount - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (sortKey.compare(requirePresent(separatorKeys[middle])) >= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }
}
