package hotline.planner;

import static java.util.Objects.requireNonNull;

import hotline.airspace.ClosestApproach;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An oracle that moves the volumes and compares them all. It shares only the definition of a
 * conflict with the planner.
 */
final class BruteForceOracle {
  record ConflictPair(String own, String other) {}

  /** The result of a set of moves. Fewer conflicts are better, and then a lower cost. */
  record Outcome(int conflictCount, long cost) implements Comparable<Outcome> {
    @Override
    public int compareTo(Outcome other) {
      return conflictCount != other.conflictCount
          ? Integer.compare(conflictCount, other.conflictCount)
          : Long.compare(cost, other.cost);
    }
  }

  private record FlightWithMove(String flight, Displacement move) {}

  private final PlanningProblem<String> problem;
  private final Map<String, List<FlightVolume>> volumesByFlight = new LinkedHashMap<>();
  private final Map<FlightWithMove, List<ProtectedVolume>> protectedVolumeCache = new HashMap<>();
  private final Map<List<FlightWithMove>, Boolean> conflictCache = new HashMap<>();
  private final Set<ConflictPair> initialConflicts;

  BruteForceOracle(PlanningProblem<String> problem) {
    this.problem = problem;
    problem.own().forEach(each -> volumesByFlight.put(each.id(), each.volumes()));
    problem.others().forEach(each -> volumesByFlight.put(each.id(), each.volumes()));
    initialConflicts = findConflicts(Map.of());
  }

  /** Returns all conflicts of own flights. A pair of own flights appears in both orders. */
  Set<ConflictPair> findConflicts(Map<String, Displacement> moves) {
    Set<ConflictPair> pairs = new HashSet<>();
    for (OwnFlight<String> own : problem.own()) {
      for (String other : volumesByFlight.keySet()) {
        if (!other.equals(own.id())
            && areInConflict(withChosenMove(own.id(), moves), withChosenMove(other, moves))) {
          pairs.add(new ConflictPair(own.id(), other));
        }
      }
    }
    return pairs;
  }

  Set<ConflictPair> conflictsWithOthers(Map<String, Displacement> moves) {
    Set<ConflictPair> pairs = findConflicts(moves);
    pairs.removeIf(pair -> pair.other().startsWith("own"));
    return pairs;
  }

  /** Returns the new conflicts, and the old ones among own flights that the moves make worse. */
  Set<ConflictPair> newConflicts(Map<String, Displacement> moves) {
    Set<ConflictPair> pairs = findConflicts(moves);
    pairs.removeIf(pair ->
        initialConflicts.contains(pair)
            && !(pair.other().startsWith("own")
                && worsensSeparation(
                    withChosenMove(pair.own(), moves), withChosenMove(pair.other(), moves))));
    return pairs;
  }

  private boolean worsensSeparation(FlightWithMove a, FlightWithMove b) {
    if (a.move().equals(b.move())) {
      return false;
    }
    List<FlightVolume> first = movedVolumes(new FlightWithMove(a.flight(), Displacement.NONE));
    List<FlightVolume> second = movedVolumes(new FlightWithMove(b.flight(), Displacement.NONE));
    if (Stream.concat(first.stream(), second.stream()).allMatch(each -> each.path() != null)) {
      Minima minima = problem.minima().general();
      long margin = minima.datumMarginFeet();
      List<FlightVolume> movedFirst = movedVolumes(a);
      List<FlightVolume> movedSecond = movedVolumes(b);
      Predicate<Minima> before = spacing -> areInside(spacing, first, second);
      Predicate<Minima> after = spacing -> areInside(spacing, movedFirst, movedSecond);
      return minFractionOfMinima(movedFirst, movedSecond)
              < minFractionOfMinima(first, second) - 1e-5
          || losesSpacing(
              1_000, feet -> new Minima(minima.horizontalMm(), feet, margin), before, after)
          || losesSpacing(9_259, metres -> new Minima(1_000 * metres, 900, margin), before, after);
    }
    return true;
  }

  /** Returns whether the largest of the numbered spacings that is kept before is lost after. */
  private static boolean losesSpacing(
      long max, LongFunction<Minima> spacings, Predicate<Minima> before, Predicate<Minima> after) {
    long kept = 0;
    for (long step = Long.highestOneBit(max); step > 0; step /= 2) {
      if (kept + step <= max && !before.test(spacings.apply(kept + step))) {
        kept += step;
      }
    }
    return kept > 0 && after.test(spacings.apply(kept));
  }

  private static boolean areInside(
      Minima spacing, List<FlightVolume> first, List<FlightVolume> second) {
    return first.stream()
        .anyMatch(one ->
            second.stream()
                .anyMatch(other ->
                    FlightPath.insideMinima(
                        requireNonNull(one.path()), requireNonNull(other.path()), spacing)));
  }

  /**
   * Returns the closest approach of two flights with paths as a fraction of the minima, capped at
   * 1.
   */
  private double minFractionOfMinima(List<FlightVolume> first, List<FlightVolume> second) {
    double least = 1;
    for (FlightVolume one : first) {
      for (FlightVolume other : second) {
        for (ClosestApproach closest :
            FlightPath.closestApproach(
                    requireNonNull(one.path()),
                    requireNonNull(other.path()),
                    problem.minima().general())
                .stream()
                .toList()) {
          least =
              Math.min(
                  least,
                  problem
                      .minima()
                      .general()
                      .share((double) closest.horizontalMm(), (double) closest.verticalFeet()));
        }
      }
    }
    return least;
  }

  /** Returns every move that the rules permit for a flight, including {@link Displacement#NONE}. */
  List<Displacement> permittedMoves(OwnFlight<String> flight) {
    MoveLimits limits = problem.limits();
    List<Displacement> moves = new ArrayList<>();
    for (int level = -8; level <= 8; level++) {
      for (int time = -8; time <= 8; time++) {
        Displacement move = new Displacement(level * limits.stepFeet(), time * limits.stepUs());
        if (move.equals(Displacement.NONE) || isPermitted(flight, move)) {
          moves.add(move);
        }
      }
    }
    return moves;
  }

  private boolean isPermitted(OwnFlight<String> flight, Displacement move) {
    Displacement total = flight.offset().plus(move);
    for (FlightVolume each : flight.volumes()) {
      HeightBand band = each.volume().heights();
      long startUs = each.volume().times().startUs();
      if (band.floor() + RandomProblems.feetToDatumUnits(band.datum(), move.feet()) < 0
          || (band.datum() == Datum.W84 && move.feet() < 0)
          || (move.us() != 0
              && (startUs <= problem.nowUs() || startUs + move.us() < problem.nowUs()))) {
        return false;
      }
    }
    return (move.feet() == 0
            || (!flight.levelLocked() && Math.abs(total.feet()) <= problem.limits().limitFeet()))
        && (move.us() == 0
            || (!flight.timeLocked() && Math.abs(total.us()) <= problem.limits().limitUs()))
        && problem.restrictions().permissionToMove(flight.id(), move)
            == MoveRestrictions.Permission.ALLOWED;
  }

  Outcome outcomeOf(Map<String, Displacement> moves) {
    long cost = 0;
    for (OwnFlight<String> flight : problem.own()) {
      Displacement move = moves.getOrDefault(flight.id(), Displacement.NONE);
      if (!move.equals(Displacement.NONE)) {
        cost += 10 + (long) Math.ceil(Math.abs(move.feet()) / 250.0);
        cost += move.us() == 0 ? 0 : 15 + Math.abs(move.us()) / RandomProblems.MINUTE_US;
        cost += move.feet() != 0 && (flight.offset().feet() + move.feet()) % 1_000 != 0 ? 5 : 0;
      }
    }
    return new Outcome(conflictsWithOthers(moves).size(), cost);
  }

  /** Returns the best outcome of all combinations of moves of the given flights. */
  Outcome bestOutcome(List<OwnFlight<String>> movable, Map<String, Displacement> fixed) {
    if (movable.isEmpty()) {
      return newConflicts(fixed).isEmpty() ? outcomeOf(fixed) : new Outcome(Integer.MAX_VALUE, 0);
    }
    Outcome best = new Outcome(Integer.MAX_VALUE, 0);
    Map<String, Displacement> moves = new HashMap<>(fixed);
    for (Displacement move : permittedMoves(movable.getFirst())) {
      moves.put(movable.getFirst().id(), move);
      Outcome candidate = bestOutcome(movable.subList(1, movable.size()), moves);
      best = candidate.compareTo(best) < 0 ? candidate : best;
    }
    return best;
  }

  private static FlightWithMove withChosenMove(String flight, Map<String, Displacement> moves) {
    return new FlightWithMove(flight, moves.getOrDefault(flight, Displacement.NONE));
  }

  private boolean areInConflict(FlightWithMove a, FlightWithMove b) {
    return conflictCache.computeIfAbsent(
        List.of(a, b),
        _ ->
            protectedVolumesOf(a).stream()
                .anyMatch(one -> protectedVolumesOf(b).stream().anyMatch(one::conflictsWith)));
  }

  private List<ProtectedVolume> protectedVolumesOf(FlightWithMove flightWithMove) {
    return protectedVolumeCache.computeIfAbsent(
        flightWithMove,
        _ ->
            movedVolumes(flightWithMove).stream()
                .map(each ->
                    ProtectedVolume.of(each.volume(), each.path(), problem.minima().general()))
                .toList());
  }

  private List<FlightVolume> movedVolumes(FlightWithMove flightWithMove) {
    return requireNonNull(volumesByFlight.get(flightWithMove.flight())).stream()
        .map(each -> applyMove(each, flightWithMove.move()))
        .toList();
  }

  private static FlightVolume applyMove(FlightVolume declared, Displacement move) {
    HeightBand band = declared.volume().heights();
    TimeInterval times = declared.volume().times();
    long up = RandomProblems.feetToDatumUnits(band.datum(), move.feet());
    FlightPath path = declared.path();
    return new FlightVolume(
        new Volume(
            declared.volume().footprint(),
            new HeightBand(band.datum(), band.floor() + up, band.ceiling() + up),
            new TimeInterval(times.startUs() + move.us(), times.endUs() + move.us())),
        path == null ? null : path.shifted(move.us(), up));
  }
}
