package hotline.flight;

import hotline.line.commitment.ExactVolume;
import hotline.planner.CruisingLevel;
import hotline.planner.Displacement;
import hotline.planner.FlightVolume;
import hotline.planner.MoveConstraints;
import hotline.planner.OwnFlight;
import hotline.planner.Rebuilder;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Presents flights to the planner, so that it examines each move exactly as {@link
 * FlightAirspace#moved} will declare it.
 */
public final class PlannerFlights {
  private PlannerFlights() {}

  private record Rebuilt(
      FlightAirspace airspace, long fromUs, long delayUs, List<FlightVolume> levelVolumes)
      implements Rebuilder {
    @Override
    public List<CruisingLevel> cruisingLevels() {
      return LevelParts.cruisingLevelsOf(airspace.flown(), fromUs);
    }

    @Override
    public List<FlightVolume> essentialVolumes() {
      return essentialVolumesOf(airspace, delayUs);
    }

    @Override
    public long slowestFeetPerMinute() {
      return airspace.slowestFeetPerMinute();
    }

    @Override
    public long timeMarginUs() {
      return airspace.timeMarginUs();
    }

    @Override
    public Optional<Shape> afterChangeOf(long feet) {
      return airspace
          .moved(new Displacement(feet, 0), fromUs)
          .map(moved ->
              new Shape(
                  flownVolumesOf(moved, delayUs),
                  toFlightVolumes(moved.declared()),
                  essentialVolumesOf(moved, delayUs)));
    }
  }

  /**
   * Returns a flight for the planner; see {@link OwnFlight} for the parameters. If the constraints
   * say that it is airborne, the legs that have ended by then keep their levels.
   */
  public static <K> OwnFlight<K> toOwnFlight(
      K id,
      FlightAirspace airspace,
      Displacement offset,
      boolean levelLocked,
      boolean timeLocked,
      MoveConstraints constraints) {
    return toOwnFlight(id, airspace, 0, offset, levelLocked, timeLocked, constraints);
  }

  /**
   * Returns a flight whose aircraft is late. The party's other flights are compared with its route
   * at that delay, and other parties' flights with what it has declared.
   */
  public static <K> OwnFlight<K> toOwnFlight(
      K id,
      FlightAirspace airspace,
      long delayUs,
      Displacement offset,
      boolean levelLocked,
      boolean timeLocked,
      MoveConstraints constraints) {
    OptionalLong airborneAtUs = constraints.airborneAtUs();
    long fromUs =
        airborneAtUs.isPresent()
            ? airborneAtUs.getAsLong() - Math.max(0, delayUs)
            : Sortie.BEFORE_FLIGHT_US;
    boolean keepsShape =
        (airborneAtUs.isPresent()
                ? airspace.flown().sortie() == null
                : !airspace.isSortieWithBlocks())
            && !(airspace.isBroad()
                && airspace.declared().stream().anyMatch(PlannerFlights::hasLowestFloor));
    return new OwnFlight<>(
        id,
        flownVolumesOf(airspace, delayUs),
        toFlightVolumes(airspace.declared()),
        offset,
        levelLocked,
        timeLocked,
        constraints,
        keepsShape
            ? null
            : new Rebuilt(
                airspace, fromUs, delayUs, toFlightVolumes(levelVolumesOf(airspace, fromUs))));
  }

  /** Returns a flight that never moves, and that the party's other flights must avoid. */
  public static <K> OwnFlight<K> toFixedFlight(K id, FlightAirspace airspace, long delayUs) {
    return toOwnFlight(
        id,
        FlightAirspace.exact(airspace.flown()),
        delayUs,
        Displacement.NONE,
        true,
        true,
        new MoveConstraints(0, 0, false, OptionalLong.empty()));
  }

  private static List<FlightVolume> essentialVolumesOf(FlightAirspace airspace, long delayUs) {
    return toFlightVolumes(
        FlightDelay.delayed(OwnPair.essentialVolumesOf(airspace.flown()), delayUs));
  }

  /** Returns the volumes of a flight's route at the given delay. */
  public static List<FlightVolume> flownVolumesOf(FlightAirspace airspace, long delayUs) {
    return toFlightVolumes(FlightDelay.delayed(airspace.flown().volumes(), delayUs));
  }

  public static List<FlightVolume> toFlightVolumes(List<ExactVolume> volumes) {
    return volumes.stream().map(each -> new FlightVolume(each.volume(), each.path())).toList();
  }

  private static List<ExactVolume> levelVolumesOf(FlightAirspace airspace, long fromUs) {
    Sortie sortie = airspace.flown().sortie();
    if (sortie == null) {
      return airspace.flown().volumes().stream().filter(each -> !hasLowestFloor(each)).toList();
    }
    return sortie.pieces().stream()
        .filter(each ->
            sortie.isMovable(
                sortie.legs().get(each.leg()),
                airspace.isBroad() ? Sortie.BEFORE_FLIGHT_US : fromUs))
        .map(Sortie.Piece::level)
        .toList();
  }

  private static boolean hasLowestFloor(ExactVolume each) {
    return SortieBlocks.beginsAtGround(each.volume().heights());
  }

  /**
   * Returns volumes that contain the declared volumes after any change of level, once they are
   * widened by {@code reachFeet} in both directions. For a broad flight, they depend on its blocks
   * alone. The result is empty if the flight cannot be moved to the centre.
   *
   * @param toCentre the move to the centre of the flight's reach
   * @param fromUs see {@link FlightAirspace#moved(Displacement, long)}
   */
  public static Optional<List<ExactVolume>> centreOfReach(
      FlightAirspace airspace, Displacement toCentre, long reachFeet, long fromUs) {
    FlightAirspace known = airspace.withoutRoute();
    Optional<List<ExactVolume>> centre =
        known.moved(toCentre, fromUs).map(FlightAirspace::declared);
    if (centre.isEmpty() || known.flown().sortie() == null) {
      return centre;
    }
    // A climb or a descent is longest at one of the two extreme levels.
    Set<ExactVolume> volumes = new LinkedHashSet<>(centre.get());
    for (long feet : new long[] {-reachFeet, reachFeet}) {
      known.moved(toCentre.plus(new Displacement(feet, 0)), fromUs).stream()
          .flatMap(extreme -> extreme.declared().stream())
          .map(each ->
              MovedVolumes.of(List.of(each), new Displacement(-feet, 0))
                  .map(List::getFirst)
                  .orElse(each))
          .forEach(volumes::add);
    }
    return Optional.of(List.copyOf(volumes));
  }
}
