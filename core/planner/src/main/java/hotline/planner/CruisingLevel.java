package hotline.planner;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.LevelTable;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The level of a leg that is flown at one flight level or altitude, and the levels that it can be
 * given instead. These follow a {@link LevelTable}, with true tracks in place of magnetic ones.
 *
 * @param feet the flight level without altimeter jitter, or the altitude above sea level
 */
public record CruisingLevel(long feet, Direction direction) {
  private static final long JITTER_FEET = 100;
  private static final long HALF_LEVEL_FEET = 500;
  private static final long LEVEL_FEET = 1_000;

  /** The level below which visual flights cruise at half levels, such as FL055. */
  private static final long HALF_LEVELS_BELOW_FEET = 20_000;

  /** The minimum duration of one leg of a path. */
  private static final long LEG_DURATION_MIN_US = 60_000_000;

  /**
   * The length of the way through a point, relative to the direct way, above which that point ends
   * a leg. It corresponds to a turn of 30° between two equal legs.
   */
  private static final double TURN_DETOUR_RATIO = 1.035;

  /** The direction from a leg's first point to its last. */
  public enum Direction {
    EAST,
    WEST,
    /** A stay, or a path that ends where it began. */
    NONE;

    /** Returns the direction of the initial true track from one position to another. */
    public static Direction between(Position from, Position to) {
      if (from.equals(to)) {
        return NONE;
      }
      return from.initialBearingMillidegrees(to) < 180_000 ? EAST : WEST;
    }
  }

  /**
   * Returns the cruising levels of the legs that a flight has yet to fly. The result is empty if
   * other cruising levels cannot be reached in whole steps. A flight that is not a sortie has them
   * only if it keeps one level, because the pieces of a recorded climb are not legs.
   */
  static List<CruisingLevel> of(OwnFlight<?> flight, long stepFeet) {
    return areReachedBy(stepFeet)
        ? Stream.concat(flightLevelsOf(flight).stream(), flight.constraints().altitudes().stream())
            .toList()
        : List.of();
  }

  private static List<CruisingLevel> flightLevelsOf(OwnFlight<?> flight) {
    Rebuilder rebuilder = flight.rebuilder();
    if (rebuilder != null) {
      return rebuilder.cruisingLevels();
    }
    List<FlightPath> paths =
        flight.volumes().stream().map(FlightVolume::path).filter(Objects::nonNull).toList();
    Optional<Long> level = levelOf(paths);
    if (level.isEmpty()) {
      return List.of();
    }
    long fromUs = flight.constraints().airborneAtUs().orElse(Long.MIN_VALUE);
    Stream<CruisingLevel> legs =
        joined(paths).stream()
            .flatMap(points -> legsOf(points).stream())
            .filter(leg -> leg.getLast().timeUs() > fromUs)
            .map(leg -> Direction.between(leg.getFirst().position(), leg.getLast().position()))
            .map(direction -> new CruisingLevel(level.get(), direction));
    Stream<CruisingLevel> stays =
        flight.volumes().stream()
            .filter(each -> each.path() == null && each.volume().times().endUs() > fromUs)
            .flatMap(each -> ofStay(each.volume().heights()).stream());
    return Stream.concat(legs, stays).distinct().toList();
  }

  /** Returns the cruising level at a pressure altitude, or empty if it lies between two. */
  public static Optional<CruisingLevel> near(long feet, Direction direction) {
    long level = HALF_LEVEL_FEET * Math.round((double) feet / HALF_LEVEL_FEET);
    return Math.abs(feet - level) > JITTER_FEET
        ? Optional.empty()
        : Optional.of(new CruisingLevel(level, direction));
  }

  /**
   * Divides a path into legs at its turns. Each leg begins with the last point of the previous one.
   * A slight change of track is no turn, so a path that wavers around north has one direction.
   */
  public static List<List<PathPoint>> legsOf(List<PathPoint> points) {
    List<List<PathPoint>> legs = new ArrayList<>();
    Deque<List<PathPoint>> undivided = new ArrayDeque<>(List.of(points));
    while (!undivided.isEmpty()) {
      List<PathPoint> next = undivided.pop();
      findTurn(next)
          .ifPresentOrElse(
              turn -> {
                undivided.push(next.subList(turn, next.size()));
                undivided.push(next.subList(0, turn + 1));
              },
              () -> legs.add(next));
    }
    return legs;
  }

  /** Returns the index of the point that is the greatest detour, if that amounts to a turn. */
  private static OptionalInt findTurn(List<PathPoint> points) {
    PathPoint first = points.getFirst();
    PathPoint last = points.getLast();
    double longestMm = TURN_DETOUR_RATIO * first.position().distanceMm(last.position());
    OptionalInt turn = OptionalInt.empty();
    long earliestUs = first.timeUs() + LEG_DURATION_MIN_US;
    for (int i = 1; points.get(i).timeUs() <= last.timeUs() - LEG_DURATION_MIN_US; i++) {
      PathPoint point = points.get(i);
      if (point.timeUs() >= earliestUs) {
        earliestUs = point.timeUs() + LEG_DURATION_MIN_US;
        Position at = point.position();
        long lengthMm = first.position().distanceMm(at) + at.distanceMm(last.position());
        if (lengthMm > longestMm) {
          longestMm = (double) lengthMm;
          turn = OptionalInt.of(i);
        }
      }
    }
    return turn;
  }

  /** Joins each path to the previous one, if it begins where that one ends. */
  private static List<List<PathPoint>> joined(List<FlightPath> paths) {
    List<List<PathPoint>> joined = new ArrayList<>();
    for (FlightPath path : paths) {
      List<PathPoint> points = path.points();
      if (!joined.isEmpty() && joined.getLast().getLast().equals(points.getFirst())) {
        joined.getLast().addAll(points.subList(1, points.size()));
      } else {
        joined.add(new ArrayList<>(points));
      }
    }
    return joined;
  }

  /** Returns whether whole steps of the given size lead from one cruising level to another. */
  private static boolean areReachedBy(long stepFeet) {
    return LEVEL_FEET % stepFeet == 0 || stepFeet % LEVEL_FEET == 0;
  }

  /** Returns the level of a stay at one level, which is a block of the smallest possible height. */
  private static Optional<CruisingLevel> ofStay(HeightBand band) {
    return band.datum() == Datum.STANDARD_PRESSURE
            && band.highest() == band.floor()
            && band.floor() % HALF_LEVEL_FEET == 0
        ? Optional.of(new CruisingLevel(band.floor(), Direction.NONE))
        : Optional.empty();
  }

  /** Returns the flight level that some paths keep, if there is one. */
  private static Optional<Long> levelOf(List<FlightPath> paths) {
    if (paths.isEmpty()
        || paths.stream().anyMatch(path -> path.datum() != Datum.STANDARD_PRESSURE)) {
      return Optional.empty();
    }
    LongSummaryStatistics heights =
        paths.stream()
            .flatMap(path -> path.points().stream())
            .mapToLong(PathPoint::height)
            .summaryStatistics();
    long level = HALF_LEVEL_FEET * Math.round(heights.getAverage() / HALF_LEVEL_FEET);
    return heights.getMin() < level - JITTER_FEET || heights.getMax() > level + JITTER_FEET
        ? Optional.empty()
        : Optional.of(level);
  }

  /**
   * Returns whether a change of level ends at a cruising level. From an instrument level, that is
   * never a visual one.
   */
  public boolean existsAfter(long changeFeet, LevelTable table) {
    long level = feet + changeFeet;
    boolean mayBeVisual = feet % LEVEL_FEET != 0 && level < HALF_LEVELS_BELOW_FEET;
    return mayBeVisual ? level % HALF_LEVEL_FEET == 0 : table.contains(level);
  }

  /** Returns whether a change of level ends at a level for the opposite direction. */
  public boolean isOpposedAfter(long changeFeet, LevelTable table) {
    return direction == (table.isEastbound(feet + changeFeet) ? Direction.WEST : Direction.EAST);
  }
}
