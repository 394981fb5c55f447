package hotline.airspace;

/**
 * A fixed-size array of bounding boxes in space, time and height. Each field has its own array, so
 * that the values that a query tests first are contiguous in memory. Spatial bounds are the minimum
 * and maximum x, y and z on the unit sphere, as floats rounded outward (1 m on the ground). Boxes
 * only prune the search; the cells determine the result.
 */
final class Boxes {
  /** The number of floats in the spatial bounds of one box. */
  static final int SPACE = 6;

  private final long[] minStartsUs;
  private final long[] maxEndsUs;
  private final int[] minFloors;
  private final int[] maxCeilings;
  private final float[] space;

  Boxes(int size) {
    minStartsUs = new long[size];
    maxEndsUs = new long[size];
    minFloors = new int[size];
    maxCeilings = new int[size];
    space = new float[SPACE * size];
  }

  /**
   * Returns whether the box may contain a match for the probe. For the box of a single item, only
   * the cells then remain to be compared.
   */
  boolean mayMatch(int index, Probe probe) {
    return minStartsUs[index] < probe.beforeUs
        && maxEndsUs[index] > probe.afterUs
        && minFloors[index] < probe.below
        && maxCeilings[index] > probe.above
        && probe.reaches(space, SPACE * index);
  }

  long startUs(int index) {
    return minStartsUs[index];
  }

  /** Sets the box to the bounds of one item. */
  void set(int index, Shelf.Item item) {
    minStartsUs[index] = item.times().startUs();
    maxEndsUs[index] = item.times().endUs();
    // Heights of either datum fit in 31 bits.
    minFloors[index] = (int) item.heights().floor();
    maxCeilings[index] = (int) item.heights().ceiling();
    item.space().copyTo(space, SPACE * index);
  }

  /** Makes the box empty. */
  void clear(int index) {
    minStartsUs[index] = Long.MAX_VALUE;
    maxEndsUs[index] = Long.MIN_VALUE;
    minFloors[index] = Integer.MAX_VALUE;
    maxCeilings[index] = Integer.MIN_VALUE;
    for (int k = 0; k < SPACE / 2; k++) {
      space[SPACE * index + k] = Float.POSITIVE_INFINITY;
      space[SPACE * index + SPACE / 2 + k] = Float.NEGATIVE_INFINITY;
    }
  }

  /** Expands the box to contain a box of {@code other}. */
  void include(int index, Boxes other, int otherIndex) {
    minStartsUs[index] = Math.min(minStartsUs[index], other.minStartsUs[otherIndex]);
    maxEndsUs[index] = Math.max(maxEndsUs[index], other.maxEndsUs[otherIndex]);
    minFloors[index] = Math.min(minFloors[index], other.minFloors[otherIndex]);
    maxCeilings[index] = Math.max(maxCeilings[index], other.maxCeilings[otherIndex]);
    for (int k = 0; k < SPACE / 2; k++) {
      int minIndex = SPACE * index + k;
      int maxIndex = minIndex + SPACE / 2;
      space[minIndex] = Math.min(space[minIndex], other.space[SPACE * otherIndex + k]);
      space[maxIndex] = Math.max(space[maxIndex], other.space[SPACE * otherIndex + SPACE / 2 + k]);
    }
  }

  /** Sets the box to the bounds of the first {@code count} boxes of {@code others}. */
  void enclose(int index, Boxes others, int count) {
    clear(index);
    for (int i = 0; i < count; i++) {
      include(index, others, i);
    }
  }

  /** Copies a range of boxes. Source and destination may overlap. */
  static void move(Boxes from, int index, Boxes to, int otherIndex, int length) {
    System.arraycopy(from.minStartsUs, index, to.minStartsUs, otherIndex, length);
    System.arraycopy(from.maxEndsUs, index, to.maxEndsUs, otherIndex, length);
    System.arraycopy(from.minFloors, index, to.minFloors, otherIndex, length);
    System.arraycopy(from.maxCeilings, index, to.maxCeilings, otherIndex, length);
    System.arraycopy(from.space, SPACE * index, to.space, SPACE * otherIndex, SPACE * length);
  }
}
