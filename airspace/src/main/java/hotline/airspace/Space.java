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
final class Space {
  private static final double HALF_DIAGONAL = 1.23;
  private static final int HALF = Boxes.SPACE / 2;

  /** The level of the cell that represents the centre: about 8 km, the size of a typical notice. */
  private static final int MIDDLE_LEVEL = 10;

  private final float[] bounds;

  private Space(float[] bounds) {
    this.bounds = bounds;
  }

  static Space of(Cells cells) {
    float[] bounds = new float[Boxes.SPACE * (1 + cells.count())];
    for (int k = 0; k < HALF; k++) {
      bounds[k] = Float.POSITIVE_INFINITY;
      bounds[HALF + k] = Float.NEGATIVE_INFINITY;
    }
    for (int i = 0; i < cells.count(); i++) {
      S2Point centre = new S2CellId(cells.id(i)).toPoint();
      double reach = Math.scalb(HALF_DIAGONAL, -CellIds.level(cells.id(i)));
      int cellOffset = Boxes.SPACE * (1 + i);
      for (int k = 0; k < HALF; k++) {
        float min = Math.nextDown((float) (centre.get(k) - reach));
        float max = Math.nextUp((float) (centre.get(k) + reach));
        bounds[cellOffset + k] = min;
        bounds[cellOffset + HALF + k] = max;
        bounds[k] = Math.min(bounds[k], min);
        bounds[HALF + k] = Math.max(bounds[HALF + k], max);
      }
    }
    return new Space(bounds);
  }

  /** Copies the box around all cells. */
  void copyTo(float[] space, int offset) {
    System.arraycopy(bounds, 0, space, offset, Boxes.SPACE);
  }

  /** Returns the position along the Hilbert curve of the cell at the centre of the overall box. */
  int middle() {
    S2Point middle =
        new S2Point(
            (double) bounds[0] + bounds[HALF],
            (double) bounds[1] + bounds[HALF + 1],
            (double) bounds[2] + bounds[HALF + 2]);
    // The centre of a box around the whole globe has no direction, so any cell will do.
    long id = middle.norm2() == 0 ? S2CellId.begin(0).id() : S2CellId.fromPoint(middle).id();
    return (int) CellIds.ordinal(id, MIDDLE_LEVEL);
  }

  /** Returns whether the given box intersects the box of any cell. */
  boolean intersects(float[] space, int offset) {
    if (!overlap(0, space, offset)) {
      return false;
    }
    for (int cellOffset = Boxes.SPACE; cellOffset < bounds.length; cellOffset += Boxes.SPACE) {
      if (overlap(cellOffset, space, offset)) {
        return true;
      }
    }
    return false;
  }

  private boolean overlap(int cellOffset, float[] space, int offset) {
    return bounds[cellOffset] <= space[offset + 3]
        && bounds[cellOffset + 3] >= space[offset]
        && bounds[cellOffset + 1] <= space[offset + 4]
        && bounds[cellOffset + 4] >= space[offset + 1]
        && bounds[cellOffset + 2] <= space[offset + 5]
        && bounds[cellOffset + 5] >= space[offset + 2];
  }
}
