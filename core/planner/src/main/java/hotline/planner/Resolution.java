package hotline.planner;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The planner's proposal. Applied together, the moves create no conflict.
 *
 * @param moves at most one for each flight, in the order of the problem's flights
 * @param remaining the conflicts with other parties that remain after all moves
 * @param conflictsBefore the number of conflicts with other parties before any move
 * @param expectedBefore the number of conflicts with other parties that must be expected without
 *     any move, if the flights that {@linkplain PlanningProblem#mayBeLate may be late} are delayed
 * @param expectedAfter the same number after all moves
 * @param <K> the type that identifies a flight
 */
public record Resolution<K>(
    List<FlightMove<K>> moves,
    List<RemainingConflict<K>> remaining,
    int conflictsBefore,
    double expectedBefore,
    double expectedAfter) {
  /** Copies the lists. */
  public Resolution {
    moves = List.copyOf(moves);
    remaining = List.copyOf(remaining);
  }

  /**
   * The move of one flight.
   *
   * @param displacement the change from the flight's current level and time
   * @param totalDisplacement the resulting displacement from the flight as its officer last entered
   *     it
   * @param cost the disruption in points: 10 for moving at all, 1 for each 250 ft, 1 for each
   *     minute, 15 for any change of time, 5 if the new level differs from the entered one by other
   *     than a multiple of 1,000 ft, and 700 for a cruising level of the opposite direction; at
   *     most 999
   * @param resolves the other parties' flights with which this flight is no longer in conflict;
   *     empty if the move only makes room for another own flight, or for late take-offs
   * @param requires the own flights that must move as well, because this move takes their place or
   *     because they are linked to this flight
   */
  public record FlightMove<K>(
      K flight,
      Displacement displacement,
      Displacement totalDisplacement,
      int cost,
      List<K> resolves,
      List<K> requires) {
    /** Copies the lists. */
    public FlightMove {
      resolves = List.copyOf(resolves);
      requires = List.copyOf(requires);
    }
  }

  /** A conflict between an own flight and another party's flight that the moves do not resolve. */
  public record RemainingConflict<K>(K flight, K other, Obstacle reason) {}

  /** Returns the moves in the form that {@link Planner#check} takes. */
  public Map<K, Displacement> displacements() {
    Map<K, Displacement> byFlight = new LinkedHashMap<>();
    moves.forEach(move -> byFlight.put(move.flight(), move.displacement()));
    return byFlight;
  }
}
