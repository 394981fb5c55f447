package hotline.airspace;

import com.google.common.geometry.S2Cell;
import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2LatLng;
import com.google.common.geometry.S2Point;
import com.google.common.geometry.S2Region;
import com.google.common.geometry.S2RegionCoverer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * An immutable, coarse area of the globe, represented as a canonical set of S2 cells of mixed
 * levels.
 *
 * <p>In canonical form there are 1 to {@value #COUNT_MAX} IDs in ascending unsigned order. No cell
 * lies inside another, no four cells make up their parent, and none is finer than level {@value
 * #LEVEL_MAX} (about 1 km). Geodetic latitude and longitude are used directly as spherical
 * coordinates, so a cell denotes the same area in every S2 implementation.
 *
 * <p>The declaring node computes a volume's covering in floating point, so two machines may differ
 * by a cell; they need not agree. All other nodes treat the IDs as data: {@link #check}, {@link
 * #meets}, {@link #contains} and {@link #union} compare cells with integer arithmetic and give the
 * same result everywhere.
 */
public final class Cells {
  /** The finest level allowed, whose cells have an area of 0.7 to 1.5 km². */
  public static final int LEVEL_MAX = 13;

  /** The maximum number of cells in one set. */
  public static final int COUNT_MAX = 512;

  /**
   * The smallest value that {@link #covering} accepts as the maximum number of cells. It allows one
   * cell for each face of the S2 cube.
   */
  public static final int COVERING_LEAST = 6;

  /** The whole globe, which consists of the six faces of the S2 cube. */
  public static final Cells WORLD =
      new Cells(IntStream.range(0, 6).mapToLong(face -> S2CellId.fromFace(face).id()).toArray());

  private static final double EARTH_RADIUS_MM = 6_371_010_000.0;

  /**
   * The minimum squared length of a usable centroid vector. A shorter vector is too close to the
   * Earth's centre to have a direction.
   */
  private static final double CENTROID_SQUARED_LENGTH_MIN = 1e-6;

  private static final int SAMPLED_VERTICES_MAX = 8;

  private final long[] ids;

  private Cells(long[] ids) {
    this.ids = ids;
  }

  /** Returns the set with the given IDs, which must pass {@link #check(long[], int, int)}. */
  public static Cells of(long... ids) {
    ValueChecks.requireValid(check(ids, LEVEL_MAX, COUNT_MAX));
    return new Cells(ids.clone());
  }

  /**
   * Returns the reason why the IDs are not a canonical set of cells, or empty if they are.
   *
   * @param levelMax the finest level that the terms allow, 0 to {@value #LEVEL_MAX}
   * @param countMax the maximum number of cells, 1 to {@value #COUNT_MAX}
   */
  public static Optional<String> check(long[] ids, int levelMax, int countMax) {
    requireValidLimits(levelMax, countMax, 1);
    if (ids.length == 0 || ids.length > countMax) {
      return Optional.of("give 1 to %d cells, not %d".formatted(countMax, ids.length));
    }
    for (int i = 0; i < ids.length; i++) {
      long id = ids[i];
      if (!CellIds.isValid(id)) {
        return Optional.of("give S2 cell ids; %016x is not a valid one".formatted(id));
      }
      if (CellIds.level(id) > levelMax) {
        return Optional.of(
            "give cells no finer than level %d; %s is of level %d"
                .formatted(levelMax, token(id), CellIds.level(id)));
      }
      if (i > 0
          && Long.compareUnsigned(
                  CellIds.lastDescendantId(ids[i - 1]), CellIds.firstDescendantId(id))
              >= 0) {
        return Optional.of(
            "give cells in rising order, none inside another; %s may not follow %s"
                .formatted(token(id), token(ids[i - 1])));
      }
      if (i >= 3 && areSiblings(ids[i - 3], ids[i - 2], ids[i - 1], id)) {
        return Optional.of(
            "give the parent %s instead of its four children".formatted(token(CellIds.parent(id))));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns cells that cover the footprint and at least one metre around it, so that intersecting
   * footprints always have intersecting coverings.
   *
   * @param levelMax the finest level to use, 0 to {@value #LEVEL_MAX}
   * @param countMax the maximum number of cells, {@value #COVERING_LEAST} to {@value #COUNT_MAX}
   */
  public static Cells covering(Footprint footprint, int levelMax, int countMax) {
    return covering(new CoveringRegion(footprint), levelMax, countMax);
  }

  /**
   * Returns cells that cover the ground track of the path; see {@link #covering(Footprint, int,
   * int)}.
   */
  public static Cells along(FlightPath path, int levelMax, int countMax) {
    return covering(List.of(GroundFigure.of(path)), levelMax, countMax);
  }

  static Cells covering(List<GroundFigure> figures, int levelMax, int countMax) {
    return covering(new CoveringRegion(figures), levelMax, countMax);
  }

  static Cells covering(S2Region region, int levelMax, int countMax) {
    requireValidLimits(levelMax, countMax, COVERING_LEAST);
    S2RegionCoverer coverer =
        S2RegionCoverer.builder().setMaxLevel(levelMax).setMaxCells(countMax).build();
    return normalized(coverer.getCovering(region).cellIds().stream().mapToLong(S2CellId::id));
  }

  /** Returns the union of both sets, coarsened if necessary to at most {@code countMax} cells. */
  public Cells union(Cells other, int countMax) {
    return union(List.of(this, other), countMax);
  }

  /**
   * Returns the union of one or more sets. While it has more than {@code countMax} cells ({@value
   * #COVERING_LEAST} to {@value #COUNT_MAX}), the cells of the finest level are replaced by their
   * parents.
   */
  public static Cells union(Collection<Cells> parts, int countMax) {
    requireValidLimits(LEVEL_MAX, countMax, COVERING_LEAST);
    if (parts.isEmpty()) {
      throw new IllegalArgumentException("give at least one set of cells to unite");
    }
    Cells all = exactUnion(parts);
    while (all.ids.length > countMax) {
      int finest = all.levelMax();
      all =
          normalized(
              Arrays.stream(all.ids)
                  .map(id -> CellIds.level(id) == finest ? CellIds.parent(id) : id));
    }
    return all;
  }

  /** Returns the union of the sets, which may have any number of cells. */
  static Cells exactUnion(Collection<Cells> parts) {
    int count = 0;
    for (Cells part : parts) {
      count += part.ids.length;
    }
    long[] all = new long[count];
    for (Cells part : parts) {
      count -= part.ids.length;
      System.arraycopy(part.ids, 0, all, count, part.ids.length);
    }
    return normalized(all);
  }

  /**
   * Sorts the cells, drops those that lie inside another, and repeatedly replaces four siblings by
   * their parent.
   */
  static Cells normalized(LongStream cells) {
    return normalized(cells.toArray());
  }

  /** Works like {@link #normalized(LongStream)}, and overwrites the array. */
  static Cells normalized(long[] cells) {
    for (int i = 0; i < cells.length; i++) {
      cells[i] ^= Long.MIN_VALUE; // Maps unsigned order to signed order for sorting.
    }
    Arrays.sort(cells);
    long[] retained = new long[cells.length];
    int count = 0;
    for (long next : cells) {
      long id = next ^ Long.MIN_VALUE;
      if (count > 0 && CellIds.contains(retained[count - 1], id)) {
        continue;
      }
      while (count > 0 && CellIds.contains(id, retained[count - 1])) {
        count--;
      }
      while (count >= 3
          && areSiblings(retained[count - 3], retained[count - 2], retained[count - 1], id)) {
        id = CellIds.parent(id);
        count -= 3;
      }
      retained[count++] = id;
    }
    return new Cells(Arrays.copyOf(retained, count));
  }

  /** Returns whether four distinct cells have the same parent. */
  private static boolean areSiblings(long a, long b, long c, long d) {
    if (CellIds.isFace(d)) {
      return false;
    }
    return isSibling(a, d) && isSibling(b, d) && isSibling(c, d);
  }

  private static boolean isSibling(long id, long other) {
    return CellIds.level(id) == CellIds.level(other) && CellIds.parent(id) == CellIds.parent(other);
  }

  private static void requireValidLimits(int levelMax, int countMax, int countMin) {
    if (levelMax < 0 || levelMax > LEVEL_MAX || countMax < countMin || countMax > COUNT_MAX) {
      throw new IllegalArgumentException(
          "give a level of 0 to %d and a count of %d to %d, not %d and %d"
              .formatted(LEVEL_MAX, countMin, COUNT_MAX, levelMax, countMax));
    }
  }

  /** Returns whether the two sets overlap. Cells that only share a border do not. */
  public boolean meets(Cells other) {
    int i = 0;
    int j = 0;
    while (i < ids.length && j < other.ids.length) {
      if (Long.compareUnsigned(
              CellIds.lastDescendantId(ids[i]), CellIds.firstDescendantId(other.ids[j]))
          < 0) {
        i++;
      } else if (Long.compareUnsigned(
              CellIds.lastDescendantId(other.ids[j]), CellIds.firstDescendantId(ids[i]))
          < 0) {
        j++;
      } else {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the footprint intersects one of these cells or comes within about a metre of
   * one. The result is false only if the footprint is certainly outside.
   */
  public boolean meets(Footprint footprint) {
    return hasVertexOf(footprint) || meets(new CoveringRegion(footprint));
  }

  /** Tests a few vertices of an outline, which is much cheaper than testing its edges. */
  private boolean hasVertexOf(Footprint footprint) {
    if (footprint instanceof Outline outline) {
      OutlineRing ring = outline.ring();
      for (int i = 0; i < ring.size(); i += Math.ceilDiv(ring.size(), SAMPLED_VERTICES_MAX)) {
        Vec vertex = ring.vertex(i);
        if (containsId(S2CellId.fromPoint(new S2Point(vertex.x(), vertex.y(), vertex.z())).id())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns whether the ground track enters one of these cells; see {@link #meets(Footprint)}. */
  public boolean areCrossedBy(FlightPath path) {
    return meets(new CoveringRegion(List.of(GroundFigure.of(path))));
  }

  boolean meets(CoveringRegion region) {
    for (long id : ids) {
      if (region.mayIntersect(new S2CellId(id))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether these cells appear to cover the footprint, which means that {@link
   * UncoveredPointSearch} finds no point of the footprint outside them. The result is always true
   * for a {@link #covering} of the footprint. It is false if the footprint extends a kilometre or
   * two beyond the cells.
   */
  public boolean hold(Footprint footprint) {
    return !new UncoveredPointSearch(this, footprint).findsUncoveredPoint();
  }

  /** Returns whether every cell of {@code other} equals or lies inside one of these cells. */
  public boolean contains(Cells other) {
    for (long id : other.ids) {
      if (!containsId(id)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the position lies in one of these cells. The result is the same on every
   * machine.
   */
  public boolean contains(Position position) {
    // Use StrictMath, because Math.sin and Math.cos may differ between machines in the last bit.
    double lat = Math.toRadians(position.latDegrees());
    double lng = Math.toRadians(position.lngDegrees());
    double cosLat = StrictMath.cos(lat);
    S2Point point =
        new S2Point(
            cosLat * StrictMath.cos(lng), cosLat * StrictMath.sin(lng), StrictMath.sin(lat));
    return containsId(S2CellId.fromPoint(point).id());
  }

  boolean containsId(long id) {
    // Canonical cells do not overlap, so their last descendants are also sorted.
    int low = 0;
    int high = ids.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Long.compareUnsigned(CellIds.lastDescendantId(ids[middle]), id) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < ids.length && CellIds.contains(ids[low], id);
  }

  /** Returns the number of cells. */
  public int count() {
    return ids.length;
  }

  /** Returns the ID at the given zero-based index in canonical order. */
  public long id(int index) {
    return ids[index];
  }

  /** Returns a copy of the IDs in canonical (unsigned) order. */
  public long[] ids() {
    return ids.clone();
  }

  /**
   * Returns the approximate distance between the centroids of the two sets. A set that is spread
   * evenly around the globe has no centroid, and is at the maximum distance from every set.
   */
  public long distanceMm(Cells other) {
    S2Point one = centroid();
    S2Point two = other.centroid();
    double angle =
        one.norm2() < CENTROID_SQUARED_LENGTH_MIN || two.norm2() < CENTROID_SQUARED_LENGTH_MIN
            ? Math.PI
            : one.angle(two);
    return Math.round(angle * EARTH_RADIUS_MM);
  }

  private S2Point centroid() {
    S2Point sum = new S2Point(0, 0, 0);
    for (long id : ids) {
      sum = sum.add(new S2CellId(id).toPoint());
    }
    return sum.div(ids.length);
  }

  /** Returns the finest level among these cells. */
  public int levelMax() {
    return Arrays.stream(ids).mapToInt(CellIds::level).max().orElseThrow();
  }

  /** Returns the level of a cell, from 0 to 30. */
  public static int level(long cellId) {
    return CellIds.level(cellId);
  }

  /** Returns the short hexadecimal name that S2 tools use for a cell. */
  public static String token(long cellId) {
    return new S2CellId(cellId).toToken();
  }

  /**
   * Returns the four corners of a cell for drawing, counterclockwise and rounded to 10⁻⁹ degree.
   */
  public static List<Position> corners(long cellId) {
    if (!CellIds.isValid(cellId)) {
      throw new IllegalArgumentException(
          "give an S2 cell id; %016x is not a valid one".formatted(cellId));
    }
    S2Cell cell = new S2Cell(new S2CellId(cellId));
    return IntStream.range(0, 4)
        .mapToObj(cell::getVertex)
        .map(S2LatLng::new)
        .map(corner -> Position.ofDegrees(corner.latDegrees(), corner.lngDegrees()))
        .toList();
  }

  @Override
  public boolean equals(Object o) {
    return o instanceof Cells other && Arrays.equals(ids, other.ids);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(ids);
  }

  /** Returns the short hexadecimal names (S2 tokens) of the cells, formatted as a list. */
  @Override
  public String toString() {
    return Arrays.stream(ids).mapToObj(Cells::token).toList().toString();
  }
}
