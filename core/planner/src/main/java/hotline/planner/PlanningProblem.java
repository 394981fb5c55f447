package hotline.planner;

import hotline.airspace.AgreedMinima;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that the planner needs to plan one party's flights.
 *
 * @param own all of the party's flights that a moved flight could meet, including those without a
 *     conflict
 * @param others the known volumes of the other parties' flights
 * @param nowUs the present; a flight that starts at or before it is under way
 * @param linked disjoint groups of own flights that one aircraft flies in succession. The flights
 *     of a group keep their levels, and all make the same change of time
 * @param mayMeet whether two own flights need not keep clear of each other; symmetric
 * @param mayBeLate whether a flight of any party may still {@linkplain LateTakeOffs take off late}.
 *     The planner then also avoids the conflicts with other parties that this would bring
 * @param <K> the type that identifies a flight; no two flights have equal identifiers
 */
public record PlanningProblem<K>(
    List<OwnFlight<K>> own,
    List<OtherFlight<K>> others,
    AgreedMinima minima,
    MoveLimits limits,
    long nowUs,
    MoveRestrictions<K> restrictions,
    List<List<K>> linked,
    BiPredicate<K, K> mayMeet,
    Predicate<K> mayBeLate) {
  /** Copies the lists, and rejects an identifier that occurs twice. */
  public PlanningProblem {
    linked = linked.stream().map(List::copyOf).toList();
    Set<K> linkedFlights = new HashSet<>();
    linked.forEach(linkedFlights::addAll);
    own =
        own.stream()
            .map(each -> linkedFlights.contains(each.id()) ? each.atItsLevel() : each)
            .toList();
    others = List.copyOf(others);
    Set<K> seen = new HashSet<>();
    Stream.concat(own.stream().map(OwnFlight::id), others.stream().map(OtherFlight::id))
        .forEach(id -> {
          if (!seen.add(id)) {
            throw new IllegalArgumentException("flight " + id + " is given twice");
          }
        });
  }

  /** Creates a problem in which every flight keeps its time. */
  public PlanningProblem(
      List<OwnFlight<K>> own,
      List<OtherFlight<K>> others,
      AgreedMinima minima,
      MoveLimits limits,
      long nowUs,
      MoveRestrictions<K> restrictions,
      List<List<K>> linked,
      BiPredicate<K, K> mayMeet) {
    this(own, others, minima, limits, nowUs, restrictions, linked, mayMeet, _ -> false);
  }

  /** Creates a problem in which all own flights keep clear of each other. */
  public PlanningProblem(
      List<OwnFlight<K>> own,
      List<OtherFlight<K>> others,
      AgreedMinima minima,
      MoveLimits limits,
      long nowUs,
      MoveRestrictions<K> restrictions,
      List<List<K>> linked) {
    this(own, others, minima, limits, nowUs, restrictions, linked, (_, _) -> false);
  }

  /** Creates a problem in which every flight moves by itself. */
  public PlanningProblem(
      List<OwnFlight<K>> own,
      List<OtherFlight<K>> others,
      AgreedMinima minima,
      MoveLimits limits,
      long nowUs,
      MoveRestrictions<K> restrictions) {
    this(own, others, minima, limits, nowUs, restrictions, List.of());
  }

  /** Returns this problem with other restrictions. */
  public PlanningProblem<K> withRestrictions(MoveRestrictions<K> replacement) {
    return new PlanningProblem<>(
        own, others, minima, limits, nowUs, replacement, linked, mayMeet, mayBeLate);
  }

  /** Returns this problem with the given flights as those that may take off late. */
  public PlanningProblem<K> withLateTakeOffs(Predicate<K> flights) {
    return new PlanningProblem<>(
        own, others, minima, limits, nowUs, restrictions, linked, mayMeet, flights);
  }

  /** Returns the own flights that move together with a flight, including that flight. */
  public List<K> groupOf(K flight) {
    return linked.stream()
        .filter(each -> each.contains(flight))
        .findFirst()
        .orElse(List.of(flight));
  }

  /** Returns the position of an own flight in {@link #own}. */
  int indexOfOwnFlight(K flight) {
    for (int i = 0; i < own.size(); i++) {
      if (own.get(i).id().equals(flight)) {
        return i;
      }
    }
    throw new IllegalArgumentException("flight " + flight + " is not one of the own flights");
  }
}
