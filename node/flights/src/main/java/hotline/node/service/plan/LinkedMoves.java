package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.node.service.flown.LinkedFlights;
import hotline.text.Sentence;
import java.util.List;

/** Keeps the moves of {@link LinkedFlights} together when a plan is applied. */
final class LinkedMoves {
  private LinkedMoves() {}

  /** Returns whether the flights of two moves of one plan are linked. */
  static boolean areLinked(ProposedPlan.Move one, ProposedPlan.Move other) {
    String callSign = one.view().label();
    String otherCallSign = other.view().label();
    return one.requires().contains(other.flight())
        && one.by().equals(other.by())
        && callSign != null
        && otherCallSign != null
        && LinkedFlights.normalise(callSign).equals(LinkedFlights.normalise(otherCallSign));
  }

  /**
   * Checks a selection from the pending moves of a plan.
   *
   * @throws RefusedException if it has only some of the moves of linked flights
   */
  static void requireWholeGroups(List<ProposedPlan.Move> chosen, List<ProposedPlan.Move> pending) {
    for (ProposedPlan.Move move : chosen) {
      for (ProposedPlan.Move other : pending) {
        if (areLinked(move, other) && !chosen.contains(other)) {
          throw new RefusedException(
              RefusalCodes.MOVE_NOT_ALLOWED,
              Sentence.of("plan.check.linked", move.view().reference(), other.view().reference()));
        }
      }
    }
  }
}
