package hotline.demo.chapter;

import hotline.api.Reply;
import hotline.api.request.PlanRequest;
import hotline.api.view.PlanViews;
import hotline.api.view.PlanViews.PlanState;
import hotline.cli.print.Output.Tone;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoParty;
import java.util.List;
import java.util.Optional;

/** Runs a side's planner, and reports its progress to the visitor. */
final class Planners {
  /** On a busy machine, a plan can fail because the other node answers an enquiry too late. */
  private static final int ATTEMPTS_MAX = 3;

  private Planners() {}

  /** Asks a party's node for a plan, and waits for it. */
  static PlanViews.Plan computePlan(DemoContext demo, DemoParty side, PlanRequest.Resolve search) {
    for (int attempt = 1; ; attempt++) {
      side.submitOrFail("plan", search);
      PlanViews.Plan plan = awaitPlan(demo, side, "plans");
      if (plan.state() != PlanState.FAILED) {
        return plan;
      }
      if (attempt == ATTEMPTS_MAX) {
        throw new DemoException(side.displayName() + " could not plan: " + plan.summary());
      }
    }
  }

  /** Applies a plan, and returns the moves that were recorded. A slow node may stop early. */
  static List<PlanViews.PlannedMove> applyPlan(
      DemoContext demo, DemoParty side, PlanViews.Plan plan) {
    demo.reportActivity(side.displayName() + " applies its plan…");
    Reply reply = side.client().submit(new PlanRequest.Apply(plan.id(), null));
    if (!reply.done()) {
      demo.narrate(
          side.displayName() + " could not apply its plan: " + reply.sentence(), Tone.CARE);
    }
    PlanViews.Plan applied = awaitPlan(demo, side, "moves its flights");
    Housekeeping.tellPilots(side);
    return applied.moves().stream().filter(PlanViews.PlannedMove::applied).toList();
  }

  private static PlanViews.Plan awaitPlan(DemoContext demo, DemoParty side, String activity) {
    return side.await(
        side.displayName() + "'s planner has finished",
        () -> {
          Optional<PlanViews.Plan> plan = side.client().planner().plan();
          plan.filter(each -> each.total() > 1)
              .ifPresent(each ->
                  demo.reportActivity(
                      "%s %s: %d of %d…"
                          .formatted(side.displayName(), activity, each.done(), each.total())));
          return plan.filter(each -> !each.state().inProgress());
        });
  }
}
