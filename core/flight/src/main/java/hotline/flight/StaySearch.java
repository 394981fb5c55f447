package hotline.flight;

import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.line.base.NoticeRef;
import hotline.planner.Displacement;
import hotline.planner.LateTakeOffs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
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
   * @param cost the cost of {@code by}, and of the conflicts that late take-offs may bring
   */
  private record Candidate(
      StayMove stay, FlightAirspace route, Displacement by, int cost, int conflicts) {
    static final Comparator<Candidate> BEST_FIRST =
        Comparator.comparingInt(Candidate::conflicts)
            .thenComparingInt(Candidate::cost)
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
  private final Predicate<NoticeRef> mayBeLate;

  /**
   * Prepares a search, or the check of its result.
   *
   * @param planned the flights that the plan moves, as they are afterwards
   * @param mayBeLate see {@link hotline.planner.PlanningProblem#mayBeLate}
   */
  public StaySearch(
      KnownTraffic traffic, Map<NoticeRef, FlownFlight> planned, Predicate<NoticeRef> mayBeLate) {
    this.mayBeLate = mayBeLate;
    this.traffic = traffic;
    this.planned = new LinkedHashMap<>(planned);
  }

  /** Returns the flights that the plan moves, including the choices made so far. */
  public Map<NoticeRef, FlownFlight> planned() {
    return Collections.unmodifiableMap(planned);
  }

  /**
   * Chooses the move that leaves a flight the fewest conflicts, then the lowest cost as the planner
   * counts it, and then the shortest way. The result is empty unless it leaves fewer conflicts than
   * the plan does so far.
   *
   * @param rebuilt the flight after each possible move of a stay
   * @param moves the changes of level and time that may go with it and their costs, the cheapest
   *     first
   * @param allowsRoute whether the ground allows a route at its levels, whatever its time
   * @param isPermitted the caller's other restrictions, which are asked about the best choices only
   */
  public Optional<Choice> choose(
      FlownFlight present,
      Map<StayMove, FlightAirspace> rebuilt,
      SequencedMap<Displacement, Integer> moves,
      BiPredicate<StayMove, FlightAirspace> allowsRoute,
      Predicate<Choice> isPermitted) {
    List<NoticeRef> before = conflictsOf(present);
    int conflictsMax = conflictsOf(planned.getOrDefault(present.ref(), present)).size() - 1;
    long spreadUs =
        GAP_US + moves.keySet().stream().mapToLong(each -> Math.abs(each.us())).max().orElse(0);
    Map<Long, List<Displacement>> movesByLevel =
        moves.keySet().stream()
            .collect(
                Collectors.groupingBy(Displacement::feet, LinkedHashMap::new, Collectors.toList()));
    Choice best = null;
    int bestCost = 0;
    int checksLeft = CHECKED_MAX;
    for (List<Displacement> atLevel : movesByLevel.values()) {
      // A choice must leave fewer conflicts than the best one so far, or as many at a lower cost.
      int max = conflictsMax;
      int costBelow = bestCost;
      if (max < 0 && moves.getOrDefault(atLevel.getFirst(), 0) >= costBelow) {
        break;
      }
      List<Candidate> candidates = new ArrayList<>();
      for (var each : rebuilt.entrySet()) {
        FlightAirspace route =
            each.getValue().moved(new Displacement(atLevel.getFirst().feet(), 0)).orElse(null);
        if (route != null && allowsRoute.test(each.getKey(), route)) {
          var outlook = new Outlook(present.with(route), spreadUs);
          atLevel.stream()
              .flatMap(by ->
                  Stream.of(outlook.conflictsAround(by.us()))
                      .filter(met -> met.size() <= max + 1 && before.containsAll(met))
                      .map(met ->
                          new Candidate(
                              each.getKey(),
                              route,
                              by,
                              moves.getOrDefault(by, 0)
                                  + LateTakeOffs.costOf(outlook.expectedAfter(by.us(), met)),
                              met.size())))
              .filter(it -> it.conflicts <= max || it.cost < costBelow)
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
          bestCost = candidates.get(i).cost;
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

  /** Returns how many conflicts with other parties a flight must expect if take-offs are late. */
  public double expectedConflictsOf(FlownFlight flight) {
    return new Outlook(flight, 0).expectedAfter(0, List.of());
  }

  /** The other parties' flights that one route meets after each change of time. */
  private final class Outlook {
    private final KnownTraffic.Comparison comparison;
    private final boolean needsGap;
    private final Map<Long, List<NoticeRef>> conflictsByChange = new HashMap<>();
    private final Map<Integer, Double> chancesIfOtherMayBeLate;
    private final Map<Integer, Double> chancesOtherwise;

    Outlook(FlownFlight flight, long spreadUs) {
      comparison =
          traffic.compare(
              flight, spreadUs + LateTakeOffs.DELAY_MAX_US, Finding::isDeclaredConflict);
      needsGap = flight.airspace().timeMarginUs() < GAP_US;
      boolean mayOwnBeLate = mayBeLate.test(flight.ref());
      chancesIfOtherMayBeLate =
          LateTakeOffs.chanceByStep(mayOwnBeLate, true, LateTakeOffs.MINUTE_US);
      chancesOtherwise = LateTakeOffs.chanceByStep(mayOwnBeLate, false, LateTakeOffs.MINUTE_US);
    }

    private List<NoticeRef> conflictsAfter(long us) {
      return conflictsByChange.computeIfAbsent(
          us, _ -> comparison.findingsAfter(us).stream().map(it -> it.source().flight()).toList());
    }

    /** Returns the conflicts after a change of time, and those to which it leaves no gap. */
    List<NoticeRef> conflictsAround(long us) {
      return (us == 0 || !needsGap ? Stream.of(us) : Stream.of(us - GAP_US, us, us + GAP_US))
          .flatMap(each -> conflictsAfter(each).stream())
          .distinct()
          .toList();
    }

    /**
     * Returns the number of conflicts that must be expected, apart from those with some flights.
     */
    double expectedAfter(long us, List<NoticeRef> ignored) {
      double expected = 0;
      for (int minutes : chancesIfOtherMayBeLate.keySet()) {
        for (NoticeRef other : conflictsAfter(us + minutes * LateTakeOffs.MINUTE_US)) {
          if (!ignored.contains(other)) {
            expected +=
                (mayBeLate.test(other) ? chancesIfOtherMayBeLate : chancesOtherwise)
                    .getOrDefault(minutes, 0.0);
          }
        }
      }
      return expected;
    }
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
