package hotline.planner;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;

/**
 * The level of a leg that is flown at one flight level, and the levels that it can be given
 * instead. These follow the table of cruising levels in ICAO Annex 2, with true tracks in place of
 * magnetic ones.
 *
 * @param feet the level without altimeter jitter
 */
public record CruisingLevel(long feet, Direction direction) {
  private static final long JITTER_FEET = 100;
  private static final long HALF_LEVEL_FEET = 500;
  private static final long LEVEL_FEET = 1_000;

  /** The level below which visual flights cruise at half levels, such as FL055. */
  private static final long HALF_LEVELS_BELOW_FEET = 20_000;

  /** The level above which cruising levels are 2,000 ft apart. */
  private static final long RVSM_CEILING_FEET = 41_000;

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
    Rebuilder rebuilder = flight.rebuilder();
    if (!areReachedBy(stepFeet)
        || (rebuilder == null
            && levelOf(
                    flight.volumes().stream()
                        .map(FlightVolume::path)
                        .filter(Objects::nonNull)
                        .toList())
                .isEmpty())) {
      return List.of();
    }
    long fromUs = flight.constraints().airborneAtUs().orElse(Long.MIN_VALUE);
    return (rebuilder == null ? flight.volumes() : rebuilder.levelVolumes())
        .stream()
            .filter(each -> each.volume().times().endUs() > fromUs)
            .flatMap(each -> of(each).stream())
            .distinct()
            .toList();
  }

  /** Returns whether whole steps of the given size lead from one cruising level to another. */
  static boolean areReachedBy(long stepFeet) {
    return LEVEL_FEET % stepFeet == 0 || stepFeet % LEVEL_FEET == 0;
  }

  private static Optional<CruisingLevel> of(FlightVolume volume) {
    FlightPath path = volume.path();
    if (path != null) {
      return levelOf(List.of(path)).map(level -> new CruisingLevel(level, directionOf(path)));
    }
    // A stay at one level is a block of the smallest possible height.
    HeightBand band = volume.volume().heights();
    return band.datum() == Datum.STANDARD_PRESSURE
            && band.ceiling() - band.floor() == 1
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

  private static Direction directionOf(FlightPath path) {
    return Direction.between(
        path.points().getFirst().position(), path.points().getLast().position());
  }

  /**
   * Returns whether a change of level ends at a cruising level. From an instrument level, that is
   * never a visual one.
   */
  public boolean existsAfter(long changeFeet) {
    long level = feet + changeFeet;
    if (level > RVSM_CEILING_FEET) {
      return (level - RVSM_CEILING_FEET) % (2 * LEVEL_FEET) == 0;
    }
    boolean mayBeVisual = feet % LEVEL_FEET != 0 && level < HALF_LEVELS_BELOW_FEET;
    return level % (mayBeVisual ? HALF_LEVEL_FEET : LEVEL_FEET) == 0;
  }

  /** Returns whether a move gives a leg a new level that is meant for the opposite direction. */
  static boolean isAnyOpposedAfter(List<CruisingLevel> legs, Displacement move) {
    return move.feet() != 0 && legs.stream().anyMatch(each -> each.isOpposedAfter(move.feet()));
  }

  /** Returns whether a change of level ends at a level for the opposite direction. */
  public boolean isOpposedAfter(long changeFeet) {
    long level = feet + changeFeet;
    boolean isEastbound =
        level > RVSM_CEILING_FEET
            ? (level - RVSM_CEILING_FEET) % (4 * LEVEL_FEET) == 0
            : level / LEVEL_FEET % 2 != 0;
    return direction == (isEastbound ? Direction.WEST : Direction.EAST);
  }
}
