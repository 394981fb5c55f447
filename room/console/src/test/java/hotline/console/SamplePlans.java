package hotline.console;

import hotline.api.view.ConflictState;
import hotline.api.view.PlanViews.LateConflicts;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlanState;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.api.view.PlanViews.RemainingConflict;
import hotline.api.view.PlanViews.RemainingReason;
import hotline.text.Sentence;
import java.util.List;

/** Plans for the tests of the pages. */
final class SamplePlans {
  private SamplePlans() {}

  /** Returns a plan with two moves and one remaining conflict. */
  static Plan readyPlan() {
    return new Plan(
        "P-0000002A",
        PlanState.READY,
        Sentence.of("plan.ready", 2, 2, 3),
        Samples.NOW,
        false,
        3,
        3,
        3,
        List.of(
            plannedMove(412, 1_000, 120, List.of("N-0413")),
            plannedMove(413, -2_000, 0, List.of())),
        List.of(
            new RemainingConflict(
                "C-33",
                Samples.entityId(414),
                "N-0414",
                "S-0290",
                "south",
                RemainingReason.LOCKED,
                Sentence.displayNameOf("plan.why", RemainingReason.LOCKED))),
        List.of(),
        List.of(),
        List.of(Samples.entityId(414)),
        LateConflicts.of(4.2, 1.5));
  }

  /** Returns a plan without a result. */
  static Plan unfinishedPlan(PlanState state, Sentence summary) {
    return new Plan(
        "P-0000002B",
        state,
        summary,
        Samples.NOW,
        false,
        3,
        8,
        0,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        null);
  }

  private static PlannedMove plannedMove(
      int flight, long feet, long seconds, List<String> requires) {
    return new PlannedMove(
        Samples.entityId(flight),
        "N-0" + flight,
        "HAWK " + flight,
        3,
        feet,
        seconds,
        feet,
        seconds,
        Samples.conflict(ConflictState.OPEN).overlapBand(),
        Samples.todayAt("14:20:00").plusSeconds(seconds),
        Samples.todayAt("14:50:00").plusSeconds(seconds),
        requires.isEmpty() ? List.of() : List.of("C-8ZHAX-CHJGS"),
        requires,
        false,
        null);
  }
}
