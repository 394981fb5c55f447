package hotline.bench.planning;

import hotline.line.terms.Planning;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import java.util.ArrayList;
import java.util.List;

/**
 * The conflict resolution method of release 0.2.0, which serves as a baseline for the planner. Of
 * two conflicting flights, only the one filed later moves. It moves once, by the smallest change of
 * either level or time that clears all flights of the other party. The party's own flights are
 * ignored. Flights count as filed in the order in which they start.
 */
final class SingleShiftBaseline {
  private SingleShiftBaseline() {}

  static void resolve(TwoPartyFlights parties) {
    for (TwoPartyFlights turn : List.of(parties, parties.withPartiesSwapped())) {
      List<FiledFlight> others = turn.south();
      turn.north()
          .replaceAll(flight -> mustMove(flight, others) ? shiftedClearOf(flight, others) : flight);
    }
  }

  private static boolean mustMove(FiledFlight flight, List<FiledFlight> others) {
    return others.stream()
        .anyMatch(other -> isFiledLater(flight, other) && flight.conflictsWith(other));
  }

  private static boolean isFiledLater(FiledFlight flight, FiledFlight other) {
    long laterUs = flight.track().startUs() - other.track().startUs();
    return laterUs > 0 || (laterUs == 0 && flight.id() > other.id());
  }

  private static FiledFlight shiftedClearOf(FiledFlight flight, List<FiledFlight> others) {
    return candidateShifts(TermsDefaults.PLANNING).stream()
        .map(flight::movedBy)
        .filter(moved -> others.stream().noneMatch(moved::conflictsWith))
        .findFirst()
        .orElse(flight);
  }

  /**
   * Returns the level and time shifts that the terms allow, smallest first. Shifts of equal size
   * are in the order up, down, later, earlier.
   */
  private static List<Displacement> candidateShifts(Planning rules) {
    long levels = rules.verticalLimitFt() / rules.verticalStepFt();
    long times = rules.timeLimitUs() / rules.timeStepUs();
    List<Displacement> shifts = new ArrayList<>();
    for (long steps = 1; steps <= Math.max(levels, times); steps++) {
      if (steps <= levels) {
        shifts.add(new Displacement(steps * rules.verticalStepFt(), 0));
        shifts.add(new Displacement(-steps * rules.verticalStepFt(), 0));
      }
      if (steps <= times) {
        shifts.add(new Displacement(0, steps * rules.timeStepUs()));
        shifts.add(new Displacement(0, -steps * rules.timeStepUs()));
      }
    }
    return shifts;
  }
}
