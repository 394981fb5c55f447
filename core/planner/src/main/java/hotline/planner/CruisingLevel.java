package hotline.planner;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;

/**
 * The level of a flight that cruises at one flight level, and the levels that it can be given
 * instead. These follow the table of cruising levels in ICAO Annex 2, with true tracks in place of
 * magnetic ones.
 *
 * @param feet the level without altimeter jitter, a multiple of 500 ft
 */
record CruisingLevel(long feet, Direction direction) {
  private static final long JITTER_FEET = 100;
  private static final long HALF_LEVEL_FEET = 500;
  private static final long LEVEL_FEET = 1_000;

  /** The level below which visual flights cruise at half levels, such as FL055. */
  private static final long HALF_LEVELS_BELOW_FEET = 20_000;

  /** The level above which cruising levels are 2,000 ft apart. */
  private static final long RVSM_CEILING_FEET = 41_000;

  /** The direction from a flight's first point to its last. */
  enum Direction {
    EAST,
    WEST,
    /** The flight ends where it began. */
    NONE
  }

  /**
   * Returns the cruising level of a flight. The result is empty if the flight has no path, changes
   * its level, or cannot reach other cruising levels in whole steps.
   */
  static Optional<CruisingLevel> of(List<FlightVolume> volumes, long stepFeet) {
    List<FlightPath> paths =
        volumes.stream().map(FlightVolume::path).filter(Objects::nonNull).toList();
    if (paths.isEmpty()
        || paths.stream().anyMatch(path -> path.datum() != Datum.STANDARD_PRESSURE)
        || (LEVEL_FEET % stepFeet != 0 && stepFeet % LEVEL_FEET != 0)) {
      return Optional.empty();
    }
    LongSummaryStatistics heights =
        paths.stream()
            .flatMap(path -> path.points().stream())
            .mapToLong(PathPoint::height)
            .summaryStatistics();
    long level = HALF_LEVEL_FEET * Math.round(heights.getAverage() / HALF_LEVEL_FEET);
    if (heights.getMin() < level - JITTER_FEET || heights.getMax() > level + JITTER_FEET) {
      return Optional.empty();
    }
    Position from = paths.getFirst().points().getFirst().position();
    Position to = paths.getLast().points().getLast().position();
    Direction direction =
        from.equals(to)
            ? Direction.NONE
            : from.initialBearingMillidegrees(to) < 180_000 ? Direction.EAST : Direction.WEST;
    return Optional.of(new CruisingLevel(level, direction));
  }

  /** Returns whether a change of level ends at a cruising level. */
  boolean existsAfter(long changeFeet) {
    long level = feet + changeFeet;
    if (level > RVSM_CEILING_FEET) {
      return (level - RVSM_CEILING_FEET) % (2 * LEVEL_FEET) == 0;
    }
    return level % (level < HALF_LEVELS_BELOW_FEET ? HALF_LEVEL_FEET : LEVEL_FEET) == 0;
  }

  /** Returns whether a change of level ends at a level for the opposite direction. */
  boolean isOpposedAfter(long changeFeet) {
    long level = feet + changeFeet;
    boolean isEastbound =
        level > RVSM_CEILING_FEET
            ? (level - RVSM_CEILING_FEET) % (4 * LEVEL_FEET) == 0
            : level / LEVEL_FEET % 2 != 0;
    return direction == (isEastbound ? Direction.WEST : Direction.EAST);
  }
}
