package hotline.flight;

import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.line.base.NoticeRef;
import hotline.planner.Displacement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses sideways moves of stays for the conflicts that the changes of level and time leave. The
 * flights are taken one at a time, and each is compared with the party's others where the plan has
 * put them so far.
 *
 * <p>This class is not thread-safe.
 */
public final class StaySearch {
  /**
   * A flight with a moved stay.
   *
   * @param by the change of level and time that goes with the move
   * @param flight the flight after both
   */
  public record Choice(StayMove stay, Displacement by, FlownFlight flight) {}

  /**
   * A choice that has been compared with the other parties' flights only.
   *
   * @param route the flight at its new level, and at its present time
   * @param rank the position of {@code by} among the moves, the cheapest first
   */
  private record Candidate(
      StayMove stay, FlightAirspace route, Displacement by, int rank, int conflicts) {
    static final Comparator<Candidate> BEST_FIRST =
        Comparator.comparingInt(Candidate::conflicts)
            .thenComparingInt(Candidate::rank)
            .thenComparing(
                it -> 4 * it.stay.entered().distanceMm(it.stay.to()) > 3 * StayMove.DISTANCE_MAX_MM)
            .thenComparingLong(it -> GridBlocks.spanOf(it.route.declared()).endUs());
  }

  /** The time that a change of time leaves to another party's flight, as in the planner. */
  private static final long GAP_US = 60_000_000;

  /** These bound the number of candidates that are checked in full, for each flight. */
  private static final int TIMES_PER_ROUTE_MAX = 4;

  private static final int CHECKED_MAX = 150;

  private final KnownTraffic traffic;
  private final Map<NoticeRef, FlownFlight> planned;

  /**
   * Prepares a search, or the check of its result.
   *
   * @param planned the flights that the plan moves, as they are afterwards
   */
  public StaySearch(KnownTraffic traffic, Map<NoticeRef, FlownFlight> planned) {
    this.traffic = traffic;
    this.planned = new LinkedHashMap<>(planned);
  }

  /** Returns the flights that the plan moves, including the choices made so far. */
  public Map<NoticeRef, FlownFlight> planned() {
    return Collections.unmodifiableMap(planned);
  }

  /**
   * Chooses the move that leaves a flight the fewest conflicts, then the cheapest change of level
   * and time, and then the shortest way. The result is empty unless it leaves fewer conflicts than
   * the plan does so far.
   *
   * @param rebuilt the flight after each possible move of a stay
   * @param moves the changes of level and time that may go with it, the cheapest first
   * @param allowsRoute whether the ground allows a route at its levels, whatever its time
   * @param isPermitted the caller's other restrictions, which are asked about the best choices only
   */
  public Optional<Choice> choose(
      FlownFlight present,
      Map<StayMove, FlightAirspace> rebuilt,
      List<Displacement> moves,
      BiPredicate<StayMove, FlightAirspace> allowsRoute,
      Predicate<Choice> isPermitted) {
    List<NoticeRef> before = conflictsOf(present);
    int conflictsMax = conflictsOf(planned.getOrDefault(present.ref(), present)).size() - 1;
    long spreadUs = GAP_US + moves.stream().mapToLong(each -> Math.abs(each.us())).max().orElse(0);
    Choice best = null;
    int checksLeft = CHECKED_MAX;
    // The levels are tried in order of cost, and a later one must resolve more.
    for (long feet : moves.stream().mapToLong(Displacement::feet).distinct().toArray()) {
      List<Candidate> candidates = new ArrayList<>();
      for (var each : rebuilt.entrySet()) {
        FlightAirspace route =
            conflictsMax < 0 ? null : each.getValue().moved(new Displacement(feet, 0)).orElse(null);
        if (route != null && allowsRoute.test(each.getKey(), route)) {
          var comparison =
              traffic.compare(present.with(route), spreadUs, Finding::isDeclaredConflict);
          int max = conflictsMax;
          IntStream.range(0, moves.size())
              .filter(rank -> moves.get(rank).feet() == feet)
              .mapToObj(rank ->
                  new Candidate(
                      each.getKey(),
                      route,
                      moves.get(rank),
                      rank,
                      countConflicts(comparison, moves.get(rank).us(), before)))
              .filter(it -> it.conflicts <= max)
              .sorted(Candidate.BEST_FIRST)
              .limit(TIMES_PER_ROUTE_MAX)
              .forEach(candidates::add);
        }
      }
      candidates.sort(Candidate.BEST_FIRST);
      for (int i = 0; i < candidates.size() && checksLeft > 0; i++, checksLeft--) {
        Optional<Choice> choice = confirm(present, candidates.get(i)).filter(isPermitted);
        if (choice.isPresent()) {
          best = choice.get();
          conflictsMax = candidates.get(i).conflicts - 1;
          break;
        }
      }
    }
    if (best != null) {
      planned.put(present.ref(), best.flight);
    }
    return Optional.ofNullable(best);
  }

  /** Counts the conflicts after a change of time. One that is new rules the change out. */
  private static int countConflicts(
      KnownTraffic.Comparison comparison, long us, List<NoticeRef> before) {
    List<NoticeRef> after =
        (us == 0 ? Stream.of(us) : Stream.of(us - GAP_US, us, us + GAP_US))
            .flatMap(each -> comparison.findingsAfter(each).stream())
            .map(each -> each.source().flight())
            .distinct()
            .toList();
    return before.containsAll(after) ? after.size() : Integer.MAX_VALUE;
  }

  private Optional<Choice> confirm(FlownFlight present, Candidate candidate) {
    return candidate
        .route
        .moved(new Displacement(0, candidate.by.us()))
        .map(present::with)
        .filter(_ -> traffic.blindSpotsThatForbidMoves().isEmpty())
        .filter(after ->
            findOwnObstacle(present, after).isEmpty() && findObstacle(present, after).isEmpty())
        .map(after -> new Choice(candidate.stay, candidate.by, after));
  }

  /** Returns the other parties' flights with which a flight conflicts as declared. */
  public List<NoticeRef> conflictsOf(FlownFlight flight) {
    return traffic.compare(flight, 0, Finding::isDeclaredConflict).findingsAfter(0).stream()
        .map(each -> each.source().flight())
        .toList();
  }

  /** Returns something other than an own flight that a changed flight meets newly, or may meet. */
  public Optional<Finding> findObstacle(FlownFlight present, FlownFlight after) {
    Predicate<Finding> counts =
        each -> each.kind() != Kind.OWN_FLIGHT && each.kind() != Kind.INTENDED;
    List<Finding> kept =
        traffic
            .compare(
                present,
                0,
                each -> each.kind() == Kind.OTHER_FLIGHT || each.kind() == Kind.KEEP_OUT)
            .findingsAfter(0);
    return traffic
        .compare(after, 0, counts.and(each -> !kept.contains(each)))
        .findingsAfter(0)
        .stream()
        .findFirst();
  }

  /** Returns an own flight that rules out a change even after the other moves of the plan. */
  public Optional<NoticeRef> findOwnObstacle(FlownFlight present, FlownFlight after) {
    return ownObstaclesOf(present, after, other -> planned.getOrDefault(other.ref(), other))
        .findFirst();
  }

  /** Returns the own flights whose planned moves must be made before a change. */
  public List<NoticeRef> flightsThatMustMove(FlownFlight present, FlownFlight after) {
    return ownObstaclesOf(present, after, other -> other).toList();
  }

  private Stream<NoticeRef> ownObstaclesOf(
      FlownFlight present, FlownFlight after, UnaryOperator<FlownFlight> position) {
    return traffic
        .ownFlights()
        .filter(other -> !present.isExemptFrom(other))
        .filter(other ->
            !new OwnPair(after, position.apply(other))
                .mayReplace(new OwnPair(present, other), traffic.nowUs()))
        .map(FlownFlight::ref);
  }
}
