package hotline.node.service.guidance;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Datum;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.LevelTable;
import hotline.airspace.PathPoint;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.api.input.FieldReader;
import hotline.flight.FlightAirspace;
import hotline.flight.GridBlocks;
import hotline.flight.Sortie;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the nearest levels above and below an obstacle, and the earliest start after it, at which a
 * flight keeps the minima from that obstacle. Each result is estimated from the obstacle's limits,
 * and then verified by the same comparison that finds conflicts.
 */
final class ObstacleChoices {
  private static final long LEVEL_FEET = 1_000;
  private static final long HIGHEST_LEVEL_FEET = 60_000;
  private static final long MINUTE_US = 60_000_000;
  private static final long DELAY_MAX_US = 24 * 60 * MINUTE_US;

  /** The number of levels that are tried beyond the estimate, which ignores minima and margins. */
  private static final int LEVELS_TRIED_MAX = 12;

  /** A change that clears the obstacle, and the volumes that the flight would then declare. */
  record Clearance(Displacement move, Sentence words, DeclaredVolumes declared) {}

  private final FlightAirspace airspace;
  private final long nowUs;
  private final long movesFromUs;

  /** The flight as its officer entered it, to which the levels of a choice refer. */
  private final List<ExactVolume> flight;

  /** The volumes that must be clear, which for a broad flight are its blocks. */
  private final List<ExactVolume> declared;

  private final boolean isBroad;
  private final List<ExactVolume> obstacle;
  private final AgreedMinima minima;
  private final LevelTable levelTable;
  private final List<DeclaredVolume> protectedObstacle;

  /**
   * Prepares the choices for the part of a flight that has not ended.
   *
   * @param isAirborne whether the legs that have ended keep their levels
   */
  ObstacleChoices(
      FlightAirspace airspace,
      long nowUs,
      boolean isAirborne,
      List<ExactVolume> obstacle,
      AgreedMinima minima) {
    this.airspace = airspace;
    this.nowUs = nowUs;
    movesFromUs = isAirborne ? nowUs : Long.MIN_VALUE;
    FlightAirspace ahead = airspace.remainingAt(nowUs);
    Sortie sortie = airspace.flown().sortie();
    List<ExactVolume> legs = sortie == null ? List.of() : remaining(sortie.levelVolumes());
    flight = legs.isEmpty() ? ahead.flown().volumes() : legs;
    declared = ahead.declared();
    isBroad = airspace.isBroad();
    this.obstacle = obstacle;
    this.minima = minima;
    levelTable =
        LevelTable.of(
            minima,
            cells ->
                ahead.flown().volumes().stream()
                    .anyMatch(each -> cells.meets(each.volume().footprint())));
    protectedObstacle = obstacle.stream().map(each -> each.under(minima)).toList();
  }

  /** Returns whether the flight, as it is, comes closer to the obstacle than the minima. */
  boolean isCrossed() {
    return declared.stream().anyMatch(this::crosses);
  }

  private boolean crosses(ExactVolume volume) {
    return protectedObstacle.stream()
        .filter(each -> each.times().overlaps(volume.occupiedTimes()))
        .anyMatch(each -> each.conflictsWith(volume.under(minima)));
  }

  Optional<Clearance> above(TerrainConstraints terrain) {
    long lowest = heightsInFeet(flight).getMin();
    // The flight's highest part may be the one that crosses, so the estimate starts from it.
    long estimate = Math.max(0, lowestCeilingFeet() - heightsInFeet(flight).getMax());
    long first = Math.floorDiv(lowest + estimate, LEVEL_FEET) * LEVEL_FEET + LEVEL_FEET;
    long last =
        Math.min(
            HIGHEST_LEVEL_FEET, heightsInFeet(obstacle).getMax() + LEVELS_TRIED_MAX * LEVEL_FEET);
    for (long level = first;
        level <= last && level - lowest <= terrain.climbMaxFeet();
        level += LEVEL_FEET) {
      Optional<Clearance> found =
          tryLevel(level, level - lowest)
              .filter(each -> terrain.permits(each.move().feet(), movesFromUs));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private long lowestCeilingFeet() {
    return obstacle.stream()
        .mapToLong(each -> heightsInFeet(List.of(each)).getMax())
        .min()
        .orElseThrow();
  }

  /** Returns a level below the obstacle only if the terrain is known to allow the descent. */
  Optional<Clearance> below(TerrainConstraints terrain) {
    long highest = heightsInFeet(flight).getMax();
    long first = Math.ceilDiv(highest, LEVEL_FEET) * LEVEL_FEET - LEVEL_FEET;
    for (long level = first;
        level > 0 && highest - level <= terrain.descentMaxFeet();
        level -= LEVEL_FEET) {
      Optional<Clearance> found = tryLevel(level, level - highest);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<Clearance> tryLevel(long levelFeet, long changeFeet) {
    if (!levelTable.contains(levelFeet)) {
      return Optional.empty();
    }
    if (flight.stream()
        .allMatch(each -> each.volume().heights().datum() == Datum.STANDARD_PRESSURE)) {
      String level = FieldReader.formatLevel(Datum.STANDARD_PRESSURE, levelFeet);
      return tryMove(
          new Displacement(changeFeet, 0),
          Sentence.of(changeFeet > 0 ? "obstacle.above" : "obstacle.below", level));
    }
    // Such a flight was entered in altitudes, which the converted heights do not reveal.
    long climbFeet = Math.ceilDiv(changeFeet, LEVEL_FEET) * LEVEL_FEET;
    return climbFeet <= 0
        ? Optional.empty()
        : tryMove(new Displacement(climbFeet, 0), Sentence.of("obstacle.higher", climbFeet));
  }

  /**
   * Returns the first whole minute from which on every start is clear, if it is within a day.
   *
   * @param start the flight's departure, or the start of its activity
   */
  Optional<Clearance> after(Instant start) {
    long delayUs = 0;
    for (ExactVolume part : declared) {
      TimeInterval times = part.volume().times();
      for (ExactVolume each : obstacle) {
        Volume area = each.volume();
        long neededUs = area.times().endUs() - times.startUs();
        if (neededUs > delayUs
            && new DeclaredVolume(new Volume(area.footprint(), area.heights(), times), null, minima)
                .conflictsWith(part.under(minima))) {
          delayUs = neededUs;
        }
      }
    }
    if (delayUs == 0 || delayUs > DELAY_MAX_US) {
      return Optional.empty();
    }
    long startUs = Micros.fromInstant(start);
    // An amendment rounds the blocks again, so the delay must make them begin at a quarter of an
    // hour.
    long quarterUs = GridBlocks.PERIOD_STEP_US;
    long blocksUs = GridBlocks.spanOf(declared).startUs();
    if (isBroad) {
      delayUs = Math.ceilDiv(blocksUs + delayUs, quarterUs) * quarterUs - blocksUs;
    }
    long newStartUs = Math.ceilDiv(startUs + delayUs, MINUTE_US) * MINUTE_US;
    return tryMove(
        new Displacement(0, newStartUs - startUs),
        Sentence.of("obstacle.after", Micros.toInstant(newStartUs)));
  }

  private Optional<Clearance> tryMove(Displacement move, Sentence words) {
    return amendedBy(move)
        .map(FlightAirspace::declared)
        .filter(moved -> remaining(moved).stream().noneMatch(this::crosses))
        .map(moved -> new Clearance(move, words, moved));
  }

  /** Returns the flight as an amendment would declare it, which draws a sortie's blocks afresh. */
  private Optional<FlightAirspace> amendedBy(Displacement move) {
    if (!isBroad || airspace.flown().sortie() == null) {
      return airspace.moved(move, movesFromUs);
    }
    return FlightAirspace.exact(airspace.flown())
        .moved(move, movesFromUs)
        .map(moved -> airspace.amendedBroadly(moved.flown()));
  }

  private List<ExactVolume> remaining(List<ExactVolume> volumes) {
    return volumes.stream().filter(each -> each.occupiedTimes().endUs() > nowUs).toList();
  }

  /** Returns the heights at which an aircraft may be, without the buffers around a path. */
  private static LongSummaryStatistics heightsInFeet(List<ExactVolume> volumes) {
    LongSummaryStatistics feet = new LongSummaryStatistics();
    for (ExactVolume each : volumes) {
      HeightBand band = each.volume().heights();
      FlightPath path = each.path();
      Stream<Long> heights =
          path == null
              ? Stream.of(band.floor(), band.highest())
              : path.points().stream().map(PathPoint::height);
      heights.forEach(height ->
          feet.accept(
              band.datum().isInFeet() ? height : 10 * height / Datum.TENTHS_OF_MM_PER_FOOT));
    }
    return feet;
  }
}
