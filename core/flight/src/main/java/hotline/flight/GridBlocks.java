package hotline.flight;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.text.BadInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the blocks that a broad flight declares in place of its route.
 *
 * <p>The blocks are rectangles of {@linkplain Square squares}. They all have one period and, for
 * each datum, one band of heights, because a change of either from square to square would reveal
 * where the aircraft is at what time. They are therefore a function of the set of squares, the
 * period and the bands alone. A sortie has {@linkplain SortieBlocks levels for each square}
 * instead.
 */
public final class GridBlocks {
  /** The step to which the period is rounded outward. */
  public static final long PERIOD_STEP_US = 15 * 60_000_000L;

  private static final long HEIGHT_STEP_FEET = 500;

  /**
   * The maximum number of squares that are tested for one flight. An area of 1,000 NM by 1,000 NM
   * needs about 2,000 tests.
   */
  private static final int SQUARE_TESTS_MAX = 50_000;

  private static final long PATH_PIECE_MM = 100_000_000;
  private static final long PATH_HALF_WIDTH_MM = 100_000;

  private int squareTests;

  GridBlocks() {}

  /**
   * Returns the blocks around a route.
   *
   * @param earlier the blocks that the flight has had so far; empty if none. A move takes them off
   *     the quarters of an hour, and rounding the same route afresh would reveal where it lies
   *     within them. Their period and their band are therefore kept while they fit as closely.
   * @throws BadInput if the route is near a pole, or covers too many squares
   */
  static List<ExactVolume> around(List<ExactVolume> route, List<ExactVolume> earlier) {
    var search = new GridBlocks();
    TimeInterval period = periodAround(route, earlier);
    List<ExactVolume> blocks = new ArrayList<>();
    for (Datum datum : Datum.values()) {
      List<ExactVolume> parts = inDatum(route, datum);
      if (!parts.isEmpty()) {
        HeightBand band = bandAround(parts, inDatum(earlier, datum));
        Set<Square> squares = new HashSet<>();
        parts.forEach(each -> squares.addAll(search.squaresOf(each)));
        Square.toRectangles(squares)
            .forEach(each -> blocks.add(new ExactVolume(new Volume(each, band, period), null)));
      }
    }
    return List.copyOf(blocks);
  }

  private static List<ExactVolume> inDatum(List<ExactVolume> volumes, Datum datum) {
    return volumes.stream().filter(each -> each.volume().heights().datum() == datum).toList();
  }

  static TimeInterval periodAround(List<ExactVolume> route, List<ExactVolume> earlier) {
    TimeInterval span = spanOf(route);
    TimeInterval kept = earlier.isEmpty() ? null : earlier.getFirst().volume().times();
    return kept != null
            && fits(span.startUs() - kept.startUs(), PERIOD_STEP_US)
            && fits(kept.endUs() - span.endUs(), PERIOD_STEP_US)
        ? kept
        : new TimeInterval(
            Math.floorDiv(span.startUs(), PERIOD_STEP_US) * PERIOD_STEP_US,
            Math.ceilDiv(span.endUs(), PERIOD_STEP_US) * PERIOD_STEP_US);
  }

  /** Returns the time from the earliest start of some volumes to their latest end. */
  public static TimeInterval spanOf(List<ExactVolume> volumes) {
    return new TimeInterval(
        volumes.stream().mapToLong(each -> each.volume().times().startUs()).min().orElseThrow(),
        volumes.stream().mapToLong(each -> each.occupiedTimes().endUs()).max().orElseThrow());
  }

  private static HeightBand bandAround(List<ExactVolume> parts, List<ExactVolume> earlier) {
    List<HeightBand> bands = parts.stream().map(each -> each.volume().heights()).toList();
    Datum datum = bands.getFirst().datum();
    long step = stepIn(datum);
    long floor = bands.stream().mapToLong(HeightBand::floor).min().orElseThrow();
    long ceiling = bands.stream().mapToLong(HeightBand::highest).max().orElseThrow();
    HeightBand kept = earlier.isEmpty() ? null : earlier.getFirst().volume().heights();
    return kept != null && fits(floor - kept.floor(), step) && fits(kept.highest() - ceiling, step)
        ? kept
        : roundedOutward(new Heights(datum, floor, ceiling).toBand());
  }

  /** Rounds a band to whole steps. A single level that is a whole step stays a single level. */
  static HeightBand roundedOutward(HeightBand band) {
    Datum datum = band.datum();
    long step = stepIn(datum);
    long floor = Math.floorDiv(band.floor(), step) * step;
    return new Heights(datum, floor, Math.ceilDiv(band.highest(), step) * step).toBand();
  }

  private static long stepIn(Datum datum) {
    return datum.isInFeet()
        ? HEIGHT_STEP_FEET
        : HEIGHT_STEP_FEET * Datum.TENTHS_OF_MM_PER_FOOT / 10;
  }

  private static boolean fits(long margin, long step) {
    return margin >= 0 && margin < step;
  }

  /** Returns the squares of a volume's footprint, and of a path that leaves that footprint. */
  Set<Square> squaresOf(ExactVolume volume) {
    Set<Square> squares = squaresOf(volume.volume().footprint());
    List<PathPoint> points =
        volume.pathOutsideFootprint().map(FlightPath::points).orElse(List.of());
    for (int i = 1; i < points.size(); i++) {
      Position from = points.get(i - 1).position();
      Position end = points.get(i).position();
      squares.addAll(squaresOf(new Circle(from, PATH_HALF_WIDTH_MM)));
      while (!from.equals(end)) {
        Position to =
            from.distanceMm(end) <= PATH_PIECE_MM
                ? end
                : from.toward(from.initialBearingMillidegrees(end), PATH_PIECE_MM / 2);
        squares.addAll(squaresOf(Outline.around(List.of(from, to), PATH_HALF_WIDTH_MM)));
        from = to;
      }
    }
    return squares;
  }

  /** Finds the squares that a footprint covers, by a flood fill from one of its points. */
  private Set<Square> squaresOf(Footprint footprint) {
    Square start =
        Square.at(
            switch (footprint) {
              case Circle circle -> circle.centre();
              case Outline outline -> outline.vertices().getFirst();
            });
    Set<Square> found = new HashSet<>();
    Set<Square> tested = new HashSet<>();
    Deque<Square> pending = new ArrayDeque<>(neighbourhoodOf(start));
    while (!pending.isEmpty()) {
      Square next = pending.remove();
      if (tested.add(next)) {
        if (++squareTests > SQUARE_TESTS_MAX) {
          throw new BadInput("broad.too-large");
        }
        if (footprint.intersects(next.interior())) {
          found.add(next);
          pending.addAll(neighbourhoodOf(next));
        }
      }
    }
    if (found.isEmpty()) {
      found.add(start);
    }
    return found;
  }

  private static List<Square> neighbourhoodOf(Square square) {
    if (!square.isUsable()) {
      throw new BadInput("broad.polar");
    }
    return square.neighbourhood();
  }

  /** Returns whether all volumes are rectangles of squares. */
  public static boolean areBlocks(List<ExactVolume> volumes) {
    return contain(volumes, List.of());
  }

  /** Returns whether some volumes are rectangles of squares that contain the whole of a route. */
  static boolean contain(List<ExactVolume> blocks, List<ExactVolume> route) {
    return contain(blocks, FlownRoute.of(route));
  }

  /**
   * Works like {@link #contain(List, List)}. A block of pressure altitudes may hold a converted
   * height.
   */
  static boolean contain(List<ExactVolume> blocks, FlownRoute route) {
    Map<Square, List<Volume>> blocksBySquare = new HashMap<>();
    for (ExactVolume block : blocks) {
      List<Square> squares = Square.ofRectangle(block.volume().footprint());
      if (squares.isEmpty() || block.path() != null) {
        return false;
      }
      squares.forEach(
          each -> blocksBySquare.computeIfAbsent(each, _ -> new ArrayList<>()).add(block.volume()));
    }
    var search = new GridBlocks();
    return route.volumes().stream()
        .allMatch(part ->
            search.squaresOf(part).stream()
                .map(square -> blocksBySquare.getOrDefault(square, List.of()))
                .allMatch(
                    over -> over.stream().anyMatch(block -> holds(block, part, route.sortie()))));
  }

  private static boolean holds(Volume block, ExactVolume part, @Nullable Sortie sortie) {
    HeightBand heights = part.volume().heights();
    return (block.heights().datum() == Datum.STANDARD_PRESSURE || heights.datum() == Datum.W84)
        && Heights.of(heights)
            .areWithin(block.heights(), sortie == null ? 0 : sortie.assumptions().datumMarginFeet())
        && block.times().startUs() <= part.occupiedTimes().startUs()
        && block.times().endUs() >= part.occupiedTimes().endUs();
  }

  /** Returns the GARS designators of the squares of some blocks, from the south-west. */
  public static List<String> designatorsOf(List<ExactVolume> blocks) {
    return blocks.stream()
        .flatMap(each -> Square.ofRectangle(each.volume().footprint()).stream())
        .distinct()
        .sorted()
        .map(Square::designator)
        .toList();
  }

  /**
   * Returns whether the extents of a notice could be those of blocks: one of them lasts for the
   * whole flight, and contains a whole square. This is true of every broad flight, and of large
   * areas.
   */
  public static boolean mayBeWithin(Extents extents) {
    return extents.list().stream()
        .filter(each -> each.times().equals(extents.times()))
        .map(Extent::cells)
        .anyMatch(cells ->
            LongStream.of(cells.ids())
                .boxed()
                .flatMap(id -> Cells.corners(id).stream())
                .map(Square::at)
                .filter(Square::isUsable)
                .flatMap(square -> square.neighbourhood().stream())
                .distinct()
                .anyMatch(square -> cells.hold(square.interior())));
  }
}
