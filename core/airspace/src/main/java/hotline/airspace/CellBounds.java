package hotline.airspace;

import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2Point;

/**
 * The 3-D bounding boxes of a set of cells on the unit sphere: first one box around all cells, then
 * one for each cell.
 *
 * <p>A cell lies within half its diagonal of its centre. In S2's quadratic projection, no diagonal
 * is longer than 2.44 / 2^level radians, and a chord is shorter than its arc.
 */
final class CellBounds {
  private static final double FACE_HALF_DIAGONAL_RADIANS = 1.23;
  private static final int DIMENSIONS = BoundingBoxArray.FLOATS_PER_BOX / 2;

  /**
   * The level of the S2 cell that represents the centre of the bounds. Its cells are about 8 km
   * wide, which is the size of a typical notice.
   */
  private static final int CENTRE_CELL_LEVEL = 10;

  private final float[] bounds;

  private CellBounds(float[] bounds) {
    this.bounds = bounds;
  }

  static CellBounds of(Cells cells) {
    float[] bounds = new float[BoundingBoxArray.FLOATS_PER_BOX * (1 + cells.count())];
    for (int k = 0; k < DIMENSIONS; k++) {
      bounds[k] = Float.POSITIVE_INFINITY;
      bounds[DIMENSIONS + k] = Float.NEGATIVE_INFINITY;
    }
    for (int i = 0; i < cells.count(); i++) {
      S2Point centre = new S2CellId(cells.id(i)).toPoint();
      double halfDiagonal = Math.scalb(FACE_HALF_DIAGONAL_RADIANS, -CellIds.level(cells.id(i)));
      int cellOffset = BoundingBoxArray.FLOATS_PER_BOX * (1 + i);
      for (int k = 0; k < DIMENSIONS; k++) {
        float min = Math.nextDown((float) (centre.get(k) - halfDiagonal));
        float max = Math.nextUp((float) (centre.get(k) + halfDiagonal));
        bounds[cellOffset + k] = min;
        bounds[cellOffset + DIMENSIONS + k] = max;
        bounds[k] = Math.min(bounds[k], min);
        bounds[DIMENSIONS + k] = Math.max(bounds[DIMENSIONS + k], max);
      }
    }
    return new CellBounds(bounds);
  }

  /**
   * Copies the bounding box of the whole set of cells into {@code boxes}, starting at {@code
   * offset}.
   */
  void copyTo(float[] boxes, int offset) {
    System.arraycopy(bounds, 0, boxes, offset, BoundingBoxArray.FLOATS_PER_BOX);
  }

  /**
   * Finds the cell at the centre of the overall bounding box, and returns its position along S2's
   * Hilbert curve.
   */
  int centreCellOrdinal() {
    S2Point middle =
        new S2Point(
            (double) bounds[0] + bounds[DIMENSIONS],
            (double) bounds[1] + bounds[DIMENSIONS + 1],
            (double) bounds[2] + bounds[DIMENSIONS + 2]);
    // The centre of a box around the whole globe has no direction, so any cell will do.
    long id = middle.norm2() == 0 ? S2CellId.begin(0).id() : S2CellId.fromPoint(middle).id();
    return (int) CellIds.ordinalAtLevel(id, CENTRE_CELL_LEVEL);
  }

  /** Returns whether the given box intersects the box of any cell. */
  boolean intersects(float[] boxes, int offset) {
    if (!cellBoxOverlaps(0, boxes, offset)) {
      return false;
    }
    for (int cellOffset = BoundingBoxArray.FLOATS_PER_BOX;
        cellOffset < bounds.length;
        cellOffset += BoundingBoxArray.FLOATS_PER_BOX) {
      if (cellBoxOverlaps(cellOffset, boxes, offset)) {
        return true;
      }
    }
    return false;
  }

  private boolean cellBoxOverlaps(int cellOffset, float[] boxes, int offset) {
    return bounds[cellOffset] <= boxes[offset + 3]
        && bounds[cellOffset + 3] >= boxes[offset]
        && bounds[cellOffset + 1] <= boxes[offset + 4]
        && bounds[cellOffset + 4] >= boxes[offset + 1]
        && bounds[cellOffset + 2] <= boxes[offset + 5]
        && bounds[cellOffset + 5] >= boxes[offset + 2];
  }
}
