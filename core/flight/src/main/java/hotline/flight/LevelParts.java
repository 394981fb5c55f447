package hotline.flight;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.planner.CruisingLevel;
import hotline.planner.CruisingLevel.Direction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the parts of a flight in which it cruises or stays, as opposed to its climbs and descents.
 */
final class LevelParts {
  /** The shortest time for which a path must keep its height, unless it never leaves it. */
  private static final long LEVEL_DURATION_MIN_US = 60_000_000;

  /** How far a recorded height may differ from the level that the aircraft keeps. */
  private static final long JITTER_FEET = 100;

  private static final long HALF_LEVEL_FEET = 500;

  /** The time that a slow climb or descent takes for each foot, at 500 ft/min. */
  private static final long SLOW_US_PER_FOOT = 120_000;

  /**
   * A part of a flight.
   *
   * @param heights its level or band, without any buffer
   * @param isStay whether the aircraft remains at those heights. A block that is not a leg of a
   *     sortie may instead enclose a climb or a descent
   * @param meets whether it lies at least partly within some cells
   */
  record Part(Heights heights, Direction direction, boolean isStay, Predicate<Cells> meets) {}

  /** A stretch of a path that keeps one pressure altitude. */
  record Cruise(long feet, List<PathPoint> points) {
    /** Returns whether the stretch is too long to be a moment of a climb or a descent. */
    boolean isSustained() {
      return points.getLast().timeUs() - points.getFirst().timeUs() >= LEVEL_DURATION_MIN_US;
    }
  }

  private LevelParts() {}

  /** Returns the parts that have not ended before the given time. */
  static List<Part> of(FlownRoute route, long fromUs) {
    Sortie sortie = route.sortie();
    return sortie == null ? ofVolumes(route.volumes(), fromUs) : ofLegs(sortie, fromUs);
  }

  /** Returns the cruising levels of the legs that have not ended before the given time. */
  static List<CruisingLevel> cruisingLevelsOf(FlownRoute route, long fromUs) {
    return of(route, fromUs).stream()
        .filter(each -> each.heights().datum() == Datum.STANDARD_PRESSURE)
        .filter(each -> each.heights().floor() == each.heights().ceiling())
        .flatMap(each -> CruisingLevel.near(each.heights().floor(), each.direction()).stream())
        .distinct()
        .toList();
  }

  private static List<Part> ofLegs(Sortie sortie, long fromUs) {
    List<Part> parts = new ArrayList<>();
    for (Sortie.Piece piece : sortie.pieces()) {
      Sortie.Leg leg = sortie.legs().get(piece.leg());
      if (!leg.isOnGround() && piece.level().occupiedTimes().endUs() > fromUs) {
        Position from =
            piece.leg() == 0 ? sortie.origin() : sortie.legs().get(piece.leg() - 1).place();
        parts.add(partOf(piece.level(), Direction.between(from, leg.place()), true));
      }
    }
    return parts;
  }

  private static List<Part> ofVolumes(List<ExactVolume> volumes, long fromUs) {
    List<Part> parts = new ArrayList<>();
    for (Cruise cruise : cruisesOf(volumes)) {
      for (List<PathPoint> leg : CruisingLevel.legsOf(cruise.points())) {
        // The remaining path begins at the last point that has been passed.
        int first = (int) Math.max(0, leg.stream().filter(at -> at.timeUs() <= fromUs).count() - 1);
        if (first < leg.size() - 1) {
          List<FlightPath> paths = toPaths(leg.subList(first, leg.size()));
          parts.add(
              new Part(
                  new Heights(Datum.STANDARD_PRESSURE, cruise.feet(), cruise.feet()),
                  Direction.between(leg.getFirst().position(), leg.getLast().position()),
                  true,
                  cells -> paths.stream().anyMatch(cells::areCrossedBy)));
        }
      }
    }
    for (int i = 0; i < volumes.size(); i++) {
      ExactVolume each = volumes.get(i);
      if (!hasPressurePath(each)
          && each.occupiedTimes().endUs() > fromUs
          && volumes.subList(0, i).stream().noneMatch(moved -> isWayTo(each.volume(), moved))) {
        parts.add(partOf(each, Direction.NONE, isStay(each.volume().heights(), volumes)));
      }
    }
    return parts;
  }

  /** Returns whether a flight keeps a band for longer than a slow climb and descent through it. */
  private static boolean isStay(HeightBand band, List<ExactVolume> volumes) {
    TimeInterval times =
        GridBlocks.spanOf(
            volumes.stream().filter(each -> each.volume().heights().equals(band)).toList());
    Heights heights = Heights.of(band);
    return times.endUs() - times.startUs()
        > 2 * SLOW_US_PER_FOOT * (heights.ceilingFeet() - heights.floorFeet());
  }

  /**
   * Returns a path for each pair of neighbours, because all points could exceed a path's limits.
   */
  private static List<FlightPath> toPaths(List<PathPoint> points) {
    return IntStream.range(1, points.size())
        .mapToObj(i -> new FlightPath(points.subList(i - 1, i + 1), Datum.STANDARD_PRESSURE))
        .toList();
  }

  /** Returns whether a block only protects the way to a level that was given in flight. */
  private static boolean isWayTo(Volume block, ExactVolume moved) {
    Heights way = Heights.of(block.heights());
    Heights target = Heights.of(moved);
    return way.datum() == target.datum()
        && way.floor() <= target.floor()
        && target.ceiling() <= way.ceiling()
        && moved.volume().times().startUs() <= block.times().startUs()
        && block.times().endUs() <= moved.volume().times().endUs()
        && block.footprint().equals(moved.volume().footprint());
  }

  private static Part partOf(ExactVolume volume, Direction direction, boolean isStay) {
    FlightPath path = volume.path();
    return path == null
        ? new Part(
            Heights.of(volume),
            direction,
            isStay,
            cells -> cells.meets(volume.volume().footprint()))
        : new Part(Heights.of(volume), direction, isStay, cells -> cells.areCrossedBy(path));
  }

  private static boolean hasPressurePath(ExactVolume volume) {
    FlightPath path = volume.path();
    return path != null && path.datum() == Datum.STANDARD_PRESSURE;
  }

  /** Returns the level stretches of the paths of some volumes, which need not be consecutive. */
  static List<Cruise> cruisesOf(List<ExactVolume> volumes) {
    List<Cruise> cruises = new ArrayList<>();
    for (List<PathPoint> points : joinedPathsOf(volumes)) {
      for (int start = 0; start < points.size() - 1; ) {
        int end = endOfLevelStretch(points, start);
        List<PathPoint> stretch = points.subList(start, end + 1);
        var cruise = new Cruise(levelOf(stretch), stretch);
        if (cruise.isSustained() || stretch.size() == points.size()) {
          cruises.add(cruise);
        }
        start = Math.max(end, start + 1);
      }
    }
    return cruises;
  }

  /** Joins each path to the one that begins where it ends. */
  private static List<List<PathPoint>> joinedPathsOf(List<ExactVolume> volumes) {
    List<List<PathPoint>> joined = new ArrayList<>();
    volumes.stream()
        .filter(LevelParts::hasPressurePath)
        .map(each -> Objects.requireNonNull(each.path()).points())
        .sorted(Comparator.comparingLong(points -> points.getFirst().timeUs()))
        .forEach(points -> {
          if (!joined.isEmpty() && joined.getLast().getLast().equals(points.getFirst())) {
            joined.getLast().addAll(points.subList(1, points.size()));
          } else {
            joined.add(new ArrayList<>(points));
          }
        });
    return joined;
  }

  private static int endOfLevelStretch(List<PathPoint> points, int start) {
    long lowest = points.get(start).height();
    long highest = lowest;
    for (int next = start + 1; next < points.size(); next++) {
      lowest = Math.min(lowest, points.get(next).height());
      highest = Math.max(highest, points.get(next).height());
      if (highest - lowest > 2 * JITTER_FEET) {
        return next - 1;
      }
    }
    return points.size() - 1;
  }

  private static long levelOf(List<PathPoint> stretch) {
    long median = stretch.stream().map(PathPoint::height).sorted().toList().get(stretch.size() / 2);
    boolean isExact = stretch.stream().allMatch(each -> each.height() == median);
    long nearest = HALF_LEVEL_FEET * Math.round((double) median / HALF_LEVEL_FEET);
    return !isExact && Math.abs(median - nearest) <= JITTER_FEET ? nearest : median;
  }
}
