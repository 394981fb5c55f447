package hotline.airspace;

import com.google.common.geometry.S1Angle;
import com.google.common.geometry.S2Cap;
import com.google.common.geometry.S2Cell;
import com.google.common.geometry.S2CellId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Set operations on {@link Cells}. All operations except {@link #widened} use integer arithmetic
 * and are exact.
 */
public final class CellSets {
  private CellSets() {}

  /**
   * Returns cells that cover the intersection of the two sets, or empty if the sets do not overlap.
   * The result is exact unless it needs more than {@value Cells#COUNT_MAX} cells, in which case it
   * is coarser.
   */
  public static Optional<Cells> intersection(Cells a, Cells b) {
    if (!a.meets(b)) {
      return Optional.empty();
    }
    long[] ids = new long[a.count() + b.count()];
    int count = copyContainedIds(b, a, ids, copyContainedIds(a, b, ids, 0));
    Cells common = Cells.normalized(Arrays.copyOf(ids, count));
    return Optional.of(
        common.count() <= Cells.COUNT_MAX ? common : Cells.union(List.of(common), Cells.COUNT_MAX));
  }

  /**
   * Copies the cells that lie inside {@code outer} to {@code target}, and returns the next index.
   */
  private static int copyContainedIds(Cells cells, Cells outer, long[] target, int firstIndex) {
    int next = firstIndex;
    for (int i = 0; i < cells.count(); i++) {
      if (outer.containsId(cells.id(i))) {
        target[next++] = cells.id(i);
      }
    }
    return next;
  }

  /** Returns whether the union of the {@code outer} sets contains every cell of {@code inner}. */
  public static boolean cover(Collection<Cells> outer, Cells inner) {
    return Cells.exactUnion(outer).contains(inner);
  }

  /**
   * Returns a coarser set, in which every cell finer than {@code levelMax} is replaced by its
   * ancestor at that level.
   */
  public static Cells coarsened(Cells cells, int levelMax) {
    return Cells.normalized(
        Arrays.stream(cells.ids())
            .map(id -> CellIds.ancestor(id, Math.min(levelMax, CellIds.level(id)))));
  }

  /**
   * Splits the cells into two parts. A single cell is split into its children.
   *
   * @throws IllegalArgumentException for a single cell of level {@value Cells#LEVEL_MAX}
   */
  public static List<Cells> halves(Cells cells) {
    long[] ids = cells.ids();
    if (ids.length == 1) {
      S2CellId parent = new S2CellId(ids[0]);
      ids = new long[4];
      Arrays.setAll(ids, position -> parent.child(position).id());
    }
    return List.of(
        Cells.of(Arrays.copyOfRange(ids, 0, ids.length / 2)),
        Cells.of(Arrays.copyOfRange(ids, ids.length / 2, ids.length)));
  }

  /**
   * Returns cells that cover every point within {@code marginMm} of the given cells.
   *
   * @param levelMax the finest cell level to use, as in {@link Cells#covering}
   * @param countMax the maximum number of cells, as in {@link Cells#covering}
   */
  public static Cells widened(Cells cells, long marginMm, int levelMax, int countMax) {
    double margin = marginMm / 1000.0 / Ellipsoid.CURVATURE_RADIUS_MIN_M;
    List<Cells> parts = new ArrayList<>();
    for (long id : cells.ids()) {
      S2Cap cap = new S2Cell(new S2CellId(id)).getCapBound();
      S1Angle radius = S1Angle.radians(cap.angle().radians() + margin);
      parts.add(Cells.covering(S2Cap.fromAxisAngle(cap.axis(), radius), levelMax, countMax));
    }
    return Cells.union(parts, countMax);
  }
}
