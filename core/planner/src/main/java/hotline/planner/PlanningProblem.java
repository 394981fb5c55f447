package hotline.planner;

import hotline.airspace.AgreedMinima;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Everything that the planner needs to plan one party's flights.
 *
 * @param own all of the party's flights that a moved flight could meet, including those without a
 *     conflict
 * @param others the known volumes of the other parties' flights
 * @param nowUs the present; a flight that starts at or before it is under way
 * @param <K> the type that identifies a flight; no two flights have equal identifiers
 */
public record PlanningProblem<K>(
    List<OwnFlight<K>> own,
    List<OtherFlight<K>> others,
    AgreedMinima minima,
    MoveLimits limits,
    long nowUs,
    MoveRestrictions<K> restrictions) {
  /** Copies the lists, and rejects an identifier that occurs twice. */
  public PlanningProblem {
    own = List.copyOf(own);
    others = List.copyOf(others);
    Set<K> seen = new HashSet<>();
    Stream.concat(own.stream().map(OwnFlight::id), others.stream().map(OtherFlight::id))
        .forEach(id -> {
          if (!seen.add(id)) {
            throw new IllegalArgumentException("flight " + id + " is given twice");
          }
        });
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
