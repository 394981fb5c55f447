package hotline.node.oracle;

import hotline.node.oracle.ConflictSnapshot.FlightPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Checks the conflicts that two nodes report, and the moves that they propose, against {@link
 * SeparationModel}. It collects the violations that it finds, and counts how often each kind of
 * situation was checked.
 */
public final class SeparationChecker {
  private static final long MAX_MOVE_FT = 2_000;
  private static final long MAX_MOVE_S = 600;

  private final List<String> violations = new ArrayList<>();
  private final Map<String, Integer> checkedCountBySituation = new TreeMap<>();

  private final Predicate<Flight> isBroad;

  SeparationChecker(Predicate<Flight> isBroad) {
    this.isBroad = isBroad;
  }

  /**
   * Returns a description of each violation that was found. The flight labels in a description
   * contain the random seed that reproduces it.
   */
  public List<String> violations() {
    return List.copyOf(violations);
  }

  /**
   * Returns how often each kind of situation was checked, such as "loss of separation". A test can
   * use the counts to assert that its random scenarios covered every kind.
   */
  public Map<String, Integer> checkedCountBySituation() {
    return new TreeMap<>(checkedCountBySituation);
  }

  /**
   * Checks that both nodes report a conflict for every pair of flights that loses separation, and
   * that neither node reports one for a pair of exact flights that is safely separated.
   */
  void checkReportedConflicts(String testStage, ConflictSnapshot currentSnapshot) {
    for (FlightPair pair : currentSnapshot.pairs()) {
      if (pair.belongsToOneParty()) {
        continue;
      }
      int reportingNodeCount = currentSnapshot.countNodesShowingConflict(pair);
      SeparationModel.findLossOfSeparation(pair.a(), pair.b())
          .ifPresent(loss -> {
            countCheckedSituation("loss of separation");
            if (reportingNodeCount < 2) {
              reportViolation(
                  "missed conflict",
                  testStage,
                  pair + " are " + loss + ", on " + reportingNodeCount + " screens");
            }
          });
      if (hasBroadFlight(pair)) {
        countCheckedSituation("broad flight shown on " + reportingNodeCount + " screens");
      } else if (SeparationModel.mustNotBeReportedAsConflict(pair.a(), pair.b())) {
        boolean atMinimum =
            SeparationModel.verticalGapFt(pair.a(), pair.b())
                == SeparationModel.VERTICAL_MINIMUM_FT;
        countCheckedSituation(atMinimum ? "exactly the vertical minimum" : "separated");
        if (reportingNodeCount > 0) {
          reportViolation("false conflict", testStage, pair.toString());
        }
      }
    }
  }

  /**
   * Checks that the flights that were moved between the two snapshots have no new conflicts, and
   * that both nodes report the correct conflicts afterwards.
   */
  void checkMoves(String testStage, ConflictSnapshot before, ConflictSnapshot after) {
    List<FlightPair> previous = before.pairs();
    List<FlightPair> current = after.pairs();
    for (int i = 0; i < current.size(); i++) {
      FlightPair old = previous.get(i);
      FlightPair pair = current.get(i);
      if (old.equals(pair)) {
        continue;
      }
      countCheckedSituation(
          testStage
              + (pair.belongsToOneParty() ? " beside an own flight" : " beside another party"));
      if (pair.belongsToOneParty() && hasBroadFlight(pair)) {
        countCheckedSituation("move in an own pair with a broad flight");
      }
      String change = pair + ", formerly " + old;
      if (SeparationModel.areSeparated(old.a(), old.b())
          && before.countNodesShowingConflict(old) == 0) {
        String violationType = pair.belongsToOneParty() ? "new own conflict" : "new conflict";
        SeparationModel.findLossOfSeparation(pair.a(), pair.b())
            .ifPresent(loss -> reportViolation(violationType, testStage, loss + ": " + change));
      }
      if (before.countNodesShowingConflict(old) == 0 && after.countNodesShowingConflict(pair) > 0) {
        reportViolation("new conflict", testStage, "on a screen: " + change);
      }
    }
    checkReportedConflicts("after " + testStage, after);
  }

  /**
   * Checks that a flight that a node reported as free of conflicts loses separation with none of
   * the declared flights. Unlike the other methods of this class, this method is thread-safe.
   */
  synchronized void checkConflictFree(
      Flight enteredFlight, Flight conflictFreeFlight, List<Flight> declaredFlights) {
    countCheckedSituation(
        enteredFlight.equals(conflictFreeFlight) ? "checked as free" : "free alternative");
    for (Flight other : declaredFlights) {
      if (!other.party().equals(conflictFreeFlight.party())
          || SeparationModel.areSeparated(enteredFlight, other)) {
        SeparationModel.findLossOfSeparation(conflictFreeFlight, other)
            .ifPresent(loss ->
                reportViolation(
                    "not free", "check", loss + ": " + new FlightPair(conflictFreeFlight, other)));
      }
    }
  }

  /**
   * Checks that the flights with the given labels, which were moved to resolve their conflicts, are
   * no longer reported as being in conflict.
   */
  void checkMovedFlightsAreClear(Set<String> movedFlightLabels, ConflictSnapshot currentSnapshot) {
    for (FlightPair pair : currentSnapshot.pairs()) {
      boolean moved =
          movedFlightLabels.contains(pair.a().label())
              || movedFlightLabels.contains(pair.b().label());
      if (moved && currentSnapshot.countNodesShowingConflict(pair) > 0) {
        reportViolation("remaining conflict", "find-shift", pair.toString());
      }
    }
  }

  /**
   * Checks that the nodes report exactly as many conflicts as the planner predicted would remain
   * after its moves.
   */
  void checkRemainingConflicts(int predictedConflictCount, ConflictSnapshot currentSnapshot) {
    long shown =
        currentSnapshot.pairs().stream()
            .filter(pair -> currentSnapshot.countNodesShowingConflict(pair) > 0)
            .count();
    if (shown != predictedConflictCount) {
      reportViolation(
          "remaining conflict",
          "plan",
          shown + " are shown, the plan listed " + predictedConflictCount);
    }
  }

  /**
   * Checks that no flight has been moved further in height or time, in total, than {@code
   * limitMultiplier} times the limits that the terms set for a move.
   */
  void checkMoveLimits(
      String testStage,
      ConflictSnapshot originalSnapshot,
      ConflictSnapshot currentSnapshot,
      int limitMultiplier) {
    originalSnapshot.forEachFlightAndItsLaterVersion(
        currentSnapshot,
        (previous, current) -> {
          if (Math.abs(current.lowestFt() - previous.lowestFt()) > limitMultiplier * MAX_MOVE_FT
              || Math.abs(current.startS() - previous.startS()) > limitMultiplier * MAX_MOVE_S) {
            reportViolation(
                "move beyond the limits", testStage, current + ", entered as " + previous);
          }
        });
  }

  /**
   * Checks that the planner has respected all locks: no flight whose label is in {@code
   * levelLockedLabels} has changed its height, and no flight whose label is in {@code
   * timeLockedLabels} has changed its start time.
   */
  void checkLocks(
      Set<String> levelLockedLabels,
      Set<String> timeLockedLabels,
      ConflictSnapshot snapshotWhenLocked,
      ConflictSnapshot currentSnapshot) {
    snapshotWhenLocked.forEachFlightAndItsLaterVersion(
        currentSnapshot,
        (previous, current) -> {
          if ((levelLockedLabels.contains(current.label())
                  && current.lowestFt() != previous.lowestFt())
              || (timeLockedLabels.contains(current.label())
                  && current.startS() != previous.startS())) {
            reportViolation("move against a lock", "plan", current + ", locked as " + previous);
          }
        });
  }

  private boolean hasBroadFlight(FlightPair pair) {
    return isBroad.test(pair.a()) || isBroad.test(pair.b());
  }

  void countCheckedSituation(String situation) {
    checkedCountBySituation.merge(situation, 1, Integer::sum);
  }

  void reportViolation(String violationType, String testStage, String details) {
    violations.add(violationType + " (" + testStage + "): " + details);
  }
}
