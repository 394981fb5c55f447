package hotline.airspace;

/**
 * Integer arithmetic on S2 cell IDs, following the layout documented with S2CellId. An ID is an
 * unsigned 64-bit value: three bits for the cube face, two bits per level along the Hilbert curve,
 * a one bit, and then zeros. The IDs of a cell's descendants form a contiguous range around its
 * own.
 */
final class CellIds {
  static final int LEAF_LEVEL = 30;
  private static final int FACE_COUNT = 6;
  private static final int FACE_SHIFT = 61;
  private static final long LEVEL_MARKER_MASK = 0x1555555555555555L;

  private CellIds() {}

  static boolean isValid(long id) {
    return id >>> FACE_SHIFT < FACE_COUNT && (Long.lowestOneBit(id) & LEVEL_MARKER_MASK) != 0;
  }

  static int level(long id) {
    return LEAF_LEVEL - Long.numberOfTrailingZeros(id) / 2;
  }

  /** Returns the smallest ID among the cell's descendants. */
  static long firstDescendantId(long id) {
    return id - (Long.lowestOneBit(id) - 1);
  }

  /** Returns the largest ID among the cell's descendants. */
  static long lastDescendantId(long id) {
    return id + (Long.lowestOneBit(id) - 1);
  }

  static boolean isFace(long id) {
    return level(id) == 0;
  }

  /**
   * Returns the cell at {@code level} that contains the given cell, which must not be coarser than
   * that level.
   */
  static long ancestor(long id, int level) {
    long lowest = 1L << (2 * (LEAF_LEVEL - level));
    return (id & -lowest) | lowest;
  }

  static long parent(long id) {
    return ancestor(id, level(id) - 1);
  }

  /**
   * Returns the cell's position among the cells of the given level, in ID order; it is below
   * 6·4^level.
   */
  static long ordinalAtLevel(long id, int level) {
    return id >>> (2 * (LEAF_LEVEL - level) + 1);
  }

  static boolean contains(long outer, long inner) {
    return Long.compareUnsigned(firstDescendantId(outer), inner) <= 0
        && Long.compareUnsigned(inner, lastDescendantId(outer)) <= 0;
  }
}
