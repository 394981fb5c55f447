package hotline.terrain;

import java.util.Locale;

/** The cell of one degree that a DTED file covers, identified by its south-west corner. */
record TileName(int south, int west) {
  TileName {
    west = Math.floorMod(west + 180, 360) - 180;
  }

  /** Returns the name under which the tile is usually distributed, such as {@code e007/n46}. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%s%03d/%s%02d",
        west < 0 ? "w" : "e",
        Math.abs(west),
        south < 0 ? "s" : "n",
        Math.abs(south));
  }
}
