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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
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
   * Chooses the move that leaves a flight the fewest conflicts, and then the shortest one. The
   * result is empty unless it leaves fewer than the plan does so far.
   *
   * @param rebuilt the flight after each possible move of a stay
   * @param by the change of level and time that the plan has for the flight. It is dropped if the
   *     move of the stay does as well without it
   * @param isPermitted the caller's restrictions, which are asked about the best choices only
   */
  public Optional<Choice> choose(
      FlownFlight present,
      Map<StayMove, FlightAirspace> rebuilt,
      Displacement by,
      Predicate<Choice> isPermitted) {
    record Scored(Choice choice, int conflicts) {}
    int conflictsLeft = conflictsOf(planned.getOrDefault(present.ref(), present)).size();
    List<Scored> better = new ArrayList<>();
    rebuilt.forEach((stay, airspace) -> {
      for (Displacement each : Stream.of(Displacement.NONE, by).distinct().toList()) {
        airspace
            .moved(each)
            .map(moved -> new Choice(stay, each, present.with(moved)))
            .map(choice -> new Scored(choice, conflictsOf(choice.flight).size()))
            .filter(scored -> scored.conflicts < conflictsLeft)
            .ifPresent(better::add);
      }
    });
    Optional<Choice> best =
        better.stream()
            .sorted(
                Comparator.comparingInt(Scored::conflicts)
                    .thenComparing(it ->
                        4 * it.choice.stay.entered().distanceMm(it.choice.stay.to())
                            > 3 * StayMove.DISTANCE_MAX_MM)
                    .thenComparing(it -> !it.choice.by.equals(Displacement.NONE))
                    .thenComparingLong(it -> it.choice.flight.times().endUs()))
            .map(Scored::choice)
            .filter(it ->
                findObstacle(present, it.flight).isEmpty()
                    && findOwnObstacle(present, it.flight).isEmpty()
                    && isPermitted.test(it))
            .findFirst();
    best.ifPresent(choice -> planned.put(present.ref(), choice.flight));
    return best;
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
