package hotline.airspace;

/**
 * A fixed-size array of bounding boxes in space, time and height. Each field has its own array, so
 * that the values that a query tests first are contiguous in memory. Spatial bounds are the minimum
 * and maximum x, y and z on the unit sphere, as floats rounded outward (1 m on the ground). Boxes
 * only prune the search; the cells determine the result.
 */
final class BoundingBoxArray {
  /** The number of floats in the spatial bounds of one box. */
  static final int FLOATS_PER_BOX = 6;

  private final long[] minStartsUs;
  private final long[] maxEndsUs;
  private final int[] minFloors;
  private final int[] maxCeilings;
  private final float[] spatialBounds;

  BoundingBoxArray(int size) {
    minStartsUs = new long[size];
    maxEndsUs = new long[size];
    minFloors = new int[size];
    maxCeilings = new int[size];
    spatialBounds = new float[FLOATS_PER_BOX * size];
  }

  /**
   * Returns whether the box at the given index may contain an extent that matches the query. If the
   * box bounds a single extent, only that extent's cells remain to be compared.
   */
  boolean mayMatch(int index, IndexQuery query) {
    return minStartsUs[index] < query.endUs
        && maxEndsUs[index] > query.startUs
        && minFloors[index] < query.ceiling
        && maxCeilings[index] > query.floor
        && query.intersectsBox(spatialBounds, FLOATS_PER_BOX * index);
  }

  long startUs(int index) {
    return minStartsUs[index];
  }

  /** Sets the box to the bounds of one item. */
  void setToItemBounds(int index, ExtentTree.Item item) {
    minStartsUs[index] = item.times().startUs();
    maxEndsUs[index] = item.times().endUs();
    // The casts are safe, because heights in either datum fit in 31 bits.
    minFloors[index] = (int) item.heights().floor();
    maxCeilings[index] = (int) item.heights().ceiling();
    item.cellBounds().copyTo(spatialBounds, FLOATS_PER_BOX * index);
  }

  /** Resets the bounding box at the given index, so that it contains nothing. */
  void clear(int index) {
    minStartsUs[index] = Long.MAX_VALUE;
    maxEndsUs[index] = Long.MIN_VALUE;
    minFloors[index] = Integer.MAX_VALUE;
    maxCeilings[index] = Integer.MIN_VALUE;
    for (int k = 0; k < FLOATS_PER_BOX / 2; k++) {
      spatialBounds[FLOATS_PER_BOX * index + k] = Float.POSITIVE_INFINITY;
      spatialBounds[FLOATS_PER_BOX * index + FLOATS_PER_BOX / 2 + k] = Float.NEGATIVE_INFINITY;
    }
  }

  /** Expands the box to contain a box of {@code other}. */
  void expandToInclude(int index, BoundingBoxArray other, int otherIndex) {
    minStartsUs[index] = Math.min(minStartsUs[index], other.minStartsUs[otherIndex]);
    maxEndsUs[index] = Math.max(maxEndsUs[index], other.maxEndsUs[otherIndex]);
    minFloors[index] = Math.min(minFloors[index], other.minFloors[otherIndex]);
    maxCeilings[index] = Math.max(maxCeilings[index], other.maxCeilings[otherIndex]);
    for (int k = 0; k < FLOATS_PER_BOX / 2; k++) {
      int minIndex = FLOATS_PER_BOX * index + k;
      int maxIndex = minIndex + FLOATS_PER_BOX / 2;
      spatialBounds[minIndex] =
          Math.min(spatialBounds[minIndex], other.spatialBounds[FLOATS_PER_BOX * otherIndex + k]);
      spatialBounds[maxIndex] =
          Math.max(
              spatialBounds[maxIndex],
              other.spatialBounds[FLOATS_PER_BOX * otherIndex + FLOATS_PER_BOX / 2 + k]);
    }
  }

  /** Sets the box to the bounds of the first {@code sourceCount} boxes of {@code sourceBoxes}. */
  void setToUnionOf(int targetIndex, BoundingBoxArray sourceBoxes, int sourceCount) {
    clear(targetIndex);
    for (int i = 0; i < sourceCount; i++) {
      expandToInclude(targetIndex, sourceBoxes, i);
    }
  }

  /** Copies a range of boxes. Source and destination may overlap. */
  static void copyRange(
      BoundingBoxArray from, int fromIndex, BoundingBoxArray to, int toIndex, int length) {
    System.arraycopy(from.minStartsUs, fromIndex, to.minStartsUs, toIndex, length);
    System.arraycopy(from.maxEndsUs, fromIndex, to.maxEndsUs, toIndex, length);
    System.arraycopy(from.minFloors, fromIndex, to.minFloors, toIndex, length);
    System.arraycopy(from.maxCeilings, fromIndex, to.maxCeilings, toIndex, length);
    System.arraycopy(
        from.spatialBounds,
        FLOATS_PER_BOX * fromIndex,
        to.spatialBounds,
        FLOATS_PER_BOX * toIndex,
        FLOATS_PER_BOX * length);
  }
}
