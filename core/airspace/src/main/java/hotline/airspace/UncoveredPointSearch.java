package hotline.airspace;

import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2LatLng;

/**
 * Searches for a point of a footprint that lies outside the cells that were declared to cover it.
 *
 * <p>Such a point is evidence against the declaring party, so doubtful cases never count. The only
 * candidates are the centres of uncovered cells, down to level {@value Cells#LEVEL_MAX}. These lie
 * hundreds of metres from any border of the declared cells, far more than the rounding differences
 * between machines. A sliver that contains no such centre is not detected.
 */
final class UncoveredPointSearch {
  /**
   * The maximum number of cells that one search visits, which limits the work that a malicious
   * footprint can cause. A search that reaches it reports no uncovered point.
   */
  private static final int VISITED_CELLS_MAX = 20_000;

  private final Cells cells;
  private final Footprint footprint;
  private final CoveringRegion region;
  private int visitedCellCount;

  UncoveredPointSearch(Cells cells, Footprint footprint) {
    this.cells = cells;
    this.footprint = footprint;
    this.region = new CoveringRegion(footprint);
  }

  boolean findsUncoveredPoint() {
    for (int face = 0; face < 6; face++) {
      if (findsUncoveredPointIn(S2CellId.fromFace(face))) {
        return true;
      }
    }
    return false;
  }

  private boolean findsUncoveredPointIn(S2CellId id) {
    if (cells.containsId(id.id()) || visitedCellCount++ >= VISITED_CELLS_MAX) {
      return false;
    }
    if (!region.mayIntersect(id)) {
      return false;
    }
    if (!cells.meets(Cells.of(id.id())) && footprint.contains(cellCentre(id))) {
      return true;
    }
    if (id.level() == Cells.LEVEL_MAX) {
      return false;
    }
    for (int child = 0; child < 4; child++) {
      if (findsUncoveredPointIn(id.child(child))) {
        return true;
      }
    }
    return false;
  }

  private static Position cellCentre(S2CellId id) {
    S2LatLng centre = id.toLatLng();
    return Position.ofDegrees(centre.latDegrees(), centre.lngDegrees());
  }
}
