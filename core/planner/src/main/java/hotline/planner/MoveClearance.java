package hotline.planner;

import hotline.airspace.Minima;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks what a move needs beyond free airspace at its end: an airborne flight needs a clear way to
 * its new level, a block that is moved in time needs a gap to other parties' flights, and a flight
 * that climbs above FL410, or passes a zone's floor or ceiling, needs the minima of its new level
 * to its party's other flights.
 *
 * <p>These conditions depend on a flight's own move and not only on the relative move of a pair, so
 * a {@link ConflictTable} cannot express them. This class is not thread-safe.
 */
final class MoveClearance<K> {
  private static final long GAP_US = 60_000_000;

  private final PlanningProblem<K> problem;
  private final Map<K, OwnFlight<K>> ownById = new HashMap<>();
  private final Map<K, FlightGeometry> geometryById = new LinkedHashMap<>();
  private final Map<K, OwnGeometry> ownGeometryById = new HashMap<>();

  MoveClearance(PlanningProblem<K> problem) {
    this.problem = problem;
    problem.own().forEach(flight -> ownById.put(flight.id(), flight));
  }

  /** Returns the obstacle to a move while all other flights stay where they are. */
  Optional<Obstacle> findObstacle(OwnFlight<K> flight, Displacement move) {
    return leavesNoGap(flight, move)
        ? Optional.of(Obstacle.LIMITS)
        : findBlockedLevelChanges(Map.of(flight.id(), move)).stream()
            .findFirst()
            .map(Rejection::reason);
  }

  /**
   * Returns whether a move in time clears another party's flight, but by less than the gap. A
   * flight needs no gap if its volumes contain a margin that is as long.
   */
  boolean leavesNoGap(OwnFlight<K> flight, Displacement move) {
    Rebuilder rebuilder = flight.rebuilder();
    if (move.us() == 0
        || (rebuilder != null && rebuilder.timeMarginUs() >= GAP_US)
        || !flight.constraints().usableMovesOnly()
        || hasOnlyPaths(flight.declared())) {
      return false;
    }
    FlightGeometry own = ownGeometryOf(flight).afterChangeOf(move.feet()).orElseThrow().declared();
    return presentGeometries().entrySet().stream()
        .filter(other -> !ownById.containsKey(other.getKey()))
        .map(Map.Entry::getValue)
        .anyMatch(other ->
            comesWithin(GAP_US, own, move.us(), other) && !comesWithin(0, own, move.us(), other));
  }

  private static boolean hasOnlyPaths(List<FlightVolume> volumes) {
    return volumes.stream().allMatch(each -> each.path() != null);
  }

  private static boolean comesWithin(
      long gapUs, FlightGeometry own, long delayUs, FlightGeometry other) {
    if (!own.boundingBall().intersects(other.boundingBall())) {
      return false;
    }
    for (FlightGeometry.Part ownPart : own.parts()) {
      for (FlightGeometry.Part otherPart : other.parts()) {
        if (ownPart.times().startUs() + delayUs - gapUs < otherPart.times().endUs()
            && otherPart.times().startUs() < ownPart.times().endUs() + delayUs + gapUs
            && overlapInSpace(ownPart, otherPart)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean overlapInSpace(FlightGeometry.Part own, FlightGeometry.Part other) {
    Minima minima = own.minimaWith(other, 0, false);
    var a = own.protectedBy(minima);
    var b = other.protectedBy(minima);
    return a.overlapsVertically(b, 0) && a.overlapsHorizontally(b);
  }

  /**
   * Returns a rejection for each flight that is in the way of an airborne flight's change of level.
   * An own flight that moves too is in the way where it is, where it will be, and in between. An
   * own flight is also in the way if it conflicts with one whose new level has other minima.
   *
   * @param moves moves that {@link MoveRules} permits
   */
  List<Rejection<K>> findBlockedLevelChanges(Map<K, Displacement> moves) {
    List<Rejection<K>> rejections = new ArrayList<>();
    for (OwnFlight<K> flight : problem.own()) {
      if (moves.containsKey(flight.id())) {
        rejections.addAll(findConflictsUnderOtherMinima(flight, moves));
      }
      Displacement move = moves.getOrDefault(flight.id(), Displacement.NONE);
      if (levelChangeOf(flight, flight.declared(), move).isEmpty()) {
        continue;
      }
      if (!LevelChange.canBeProtected(flight.volumes())) {
        rejections.add(new Rejection<>(flight.id(), Obstacle.UNDER_WAY, null));
        continue;
      }
      // The route of a broad flight may begin after the change of level is complete, although its
      // blocks begin earlier. The list is then empty.
      List<FlightVolume> flown = levelChangeOf(flight, flight.volumes(), move);
      FlightGeometry declaredChange = geometryOf(levelChangeOf(flight, flight.declared(), move));
      FlightGeometry flownChange = flown.isEmpty() ? null : geometryOf(flown);
      presentGeometries()
          .forEach((id, present) -> {
            boolean isOwnParty = ownById.containsKey(id);
            FlightGeometry change = isOwnParty ? flownChange : declaredChange;
            if (!id.equals(flight.id())
                && !problem.mayMeet().test(flight.id(), id)
                && change != null
                && (change.conflictsWith(present) || meetsMove(change, id, present, moves))) {
              Obstacle reason = isOwnParty ? Obstacle.OWN_FLIGHTS : Obstacle.OTHER_FLIGHTS;
              rejections.add(new Rejection<>(flight.id(), reason, id));
            }
          });
    }
    return rejections;
  }

  private List<Rejection<K>> findConflictsUnderOtherMinima(
      OwnFlight<K> flight, Map<K, Displacement> moves) {
    Displacement move = moves.getOrDefault(flight.id(), Displacement.NONE);
    if (presentGeometryOf(flight).volumes().stream()
        .noneMatch(each ->
            (each.isHighAfter(move.feet()) && !each.isHighAfter(0))
                || each.changesZonesAfter(move.feet()))) {
      return List.of();
    }
    FlightGeometry moved = geometryAfter(flight, moves);
    return problem.own().stream()
        .filter(other ->
            !other.id().equals(flight.id())
                && !problem.mayMeet().test(flight.id(), other.id())
                && moved.boundingBall().intersects(presentGeometryOf(other).boundingBall())
                && moved.conflictsWith(geometryAfter(other, moves)))
        .map(other -> new Rejection<>(flight.id(), Obstacle.OWN_FLIGHTS, other.id()))
        .toList();
  }

  private FlightGeometry geometryAfter(OwnFlight<K> flight, Map<K, Displacement> moves) {
    Displacement move = moves.get(flight.id());
    return move == null ? presentGeometryOf(flight) : ownGeometryOf(flight).after(move).flown();
  }

  private FlightGeometry presentGeometryOf(OwnFlight<K> flight) {
    return ownGeometryOf(flight).flown();
  }

  OwnGeometry ownGeometryOf(OwnFlight<K> flight) {
    return ownGeometryById.computeIfAbsent(
        flight.id(), _ -> OwnGeometry.of(flight, problem.minima()));
  }

  private boolean meetsMove(
      FlightGeometry change, K id, FlightGeometry present, Map<K, Displacement> moves) {
    OwnFlight<K> other = ownById.get(id);
    Displacement move = moves.get(id);
    if (other == null
        || move == null
        || !change.boundingBall().intersects(present.boundingBall())) {
      return false;
    }
    List<FlightVolume> moved = new ArrayList<>(ownGeometryOf(other).after(move).volumes());
    moved.addAll(levelChangeOf(other, other.volumes(), move));
    return change.conflictsWith(geometryOf(moved));
  }

  private List<FlightVolume> levelChangeOf(
      OwnFlight<K> flight, List<FlightVolume> volumes, Displacement move) {
    var airborneAtUs = flight.constraints().airborneAtUs();
    Rebuilder rebuilder = flight.rebuilder();
    long rate = rebuilder == null ? LevelChange.FEET_PER_MINUTE : rebuilder.slowestFeetPerMinute();
    return airborneAtUs.isEmpty()
        ? List.of()
        : LevelChange.blocks(volumes, move, airborneAtUs.getAsLong(), problem.nowUs(), rate)
            .stream()
            .map(block -> new FlightVolume(block, null))
            .toList();
  }

  /** Returns the geometry of all flights before any move. It is computed on first use. */
  private Map<K, FlightGeometry> presentGeometries() {
    if (geometryById.isEmpty()) {
      problem.others().stream()
          .filter(flight -> !flight.volumes().isEmpty())
          .forEach(flight -> geometryById.put(flight.id(), geometryOf(flight.volumes())));
      problem.own().forEach(flight -> geometryById.put(flight.id(), presentGeometryOf(flight)));
    }
    return geometryById;
  }

  private FlightGeometry geometryOf(List<FlightVolume> volumes) {
    return FlightGeometry.of(volumes, problem.minima());
  }
}
