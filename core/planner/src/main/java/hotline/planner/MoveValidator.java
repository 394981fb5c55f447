package hotline.planner;

import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Implements {@link Planner#check}. */
final class MoveValidator {
  private MoveValidator() {}

  /** A flight before and after the chosen moves. */
  private record MovedFlight<K>(
      K id,
      boolean isOwnParty,
      List<FlightVolume> volumes,
      Displacement move,
      OwnGeometry before,
      OwnGeometry after) {}

  static <K> List<Rejection<K>> findRejections(
      PlanningProblem<K> problem, Map<K, Displacement> moves) {
    moves.keySet().forEach(problem::indexOfOwnFlight);
    List<Rejection<K>> rejections = new ArrayList<>();
    MoveClearance<K> clearance = new MoveClearance<>(problem);
    Map<K, Displacement> permittedMoves = new HashMap<>();
    List<MovedFlight<K>> all = new ArrayList<>();
    for (OwnFlight<K> flight : problem.own()) {
      OwnGeometry before = clearance.ownGeometryOf(flight);
      OwnGeometry after = before;
      Displacement appliedMove = Displacement.NONE;
      Displacement move = moves.getOrDefault(flight.id(), Displacement.NONE);
      if (!move.equals(Displacement.NONE)) {
        Optional<Obstacle> obstacle =
            new MoveRules(flight, before, problem.limits(), problem.nowUs())
                .findObstacle(move)
                .or(() -> SearchSpace.findRestriction(problem, flight.id(), move))
                .or(() ->
                    clearance.leavesNoGap(flight, move)
                        ? Optional.of(Obstacle.LIMITS)
                        : Optional.empty());
        if (obstacle.isPresent()) {
          rejections.add(new Rejection<>(flight.id(), obstacle.get(), null));
        } else {
          appliedMove = move;
          permittedMoves.put(flight.id(), move);
          after = before.after(move);
        }
      }
      all.add(new MovedFlight<>(flight.id(), true, flight.volumes(), appliedMove, before, after));
    }
    for (OtherFlight<K> flight : problem.others()) {
      if (!flight.volumes().isEmpty()) {
        var geometry = OwnGeometry.of(flight.volumes(), problem.minima());
        all.add(
            new MovedFlight<>(
                flight.id(), false, flight.volumes(), Displacement.NONE, geometry, geometry));
      }
    }
    for (MovedFlight<K> flight : all) {
      if (flight.move().equals(Displacement.NONE)) {
        continue;
      }
      List<K> group = problem.groupOf(flight.id());
      for (MovedFlight<K> other : all) {
        if (group.contains(other.id())
            ? !flight.move().equals(other.move())
            : !problem.mayMeet().test(flight.id(), other.id())
                && createsOrWorsensConflict(flight, other, problem.nowUs())) {
          Obstacle reason = other.isOwnParty() ? Obstacle.OWN_FLIGHTS : Obstacle.OTHER_FLIGHTS;
          rejections.add(new Rejection<>(flight.id(), reason, other.id()));
        }
      }
    }
    rejections.addAll(clearance.findBlockedLevelChanges(permittedMoves));
    return rejections.stream().distinct().toList();
  }

  /** Returns whether the moves create a conflict, or may worsen one between own flights. */
  private static boolean createsOrWorsensConflict(
      MovedFlight<?> flight, MovedFlight<?> other, long nowUs) {
    boolean isOwnParty = other.isOwnParty();
    if (!flight.after().towards(isOwnParty).conflictsWith(other.after().flown())) {
      return false;
    }
    if (!flight.before().towards(isOwnParty).conflictsWith(other.before().flown())) {
      return true;
    }
    if (!isOwnParty) {
      return false;
    }
    if (flight.before().isRebuilt() || other.before().isRebuilt()) {
      return !RebuiltPair.mayMeetAfter(
          flight.before(), flight.move(), other.before(), other.move(), nowUs);
    }
    if (flight.move().equals(other.move())) {
      return false;
    }
    Displacement relative =
        new Displacement(
            flight.move().feet() - other.move().feet(), flight.move().us() - other.move().us());
    return !PathSpacing.bothHavePathsThroughout(flight.volumes(), other.volumes())
        || new PathSpacing(
                flight.volumes(),
                other.volumes(),
                flight.before().flown().largestMinimaWith(other.before().flown()))
            .isViolatedBy(relative);
  }

  static List<FlightVolume> applyMove(List<FlightVolume> volumes, Displacement move) {
    return volumes.stream().map(each -> applyMove(each, move)).toList();
  }

  private static FlightVolume applyMove(FlightVolume declared, Displacement move) {
    HeightBand band = declared.volume().heights();
    TimeInterval times = declared.volume().times();
    long heightChange = move.heightChangeIn(band.datum());
    FlightPath path = declared.path();
    return new FlightVolume(
        new Volume(
            declared.volume().footprint(),
            new HeightBand(
                band.datum(), band.floor() + heightChange, band.ceiling() + heightChange),
            new TimeInterval(times.startUs() + move.us(), times.endUs() + move.us())),
        path == null ? null : path.shifted(move.us(), heightChange));
  }
}
