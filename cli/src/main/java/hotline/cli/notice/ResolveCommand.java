package hotline.cli.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlanState;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.command.ProgressTicker;
import hotline.cli.print.Output.Tone;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code hotline conflict resolve} command, which plans moves for all open conflicts and
 * optionally applies them.
 */
@Command(
    name = "resolve",
    footer = "hotline conflict resolve --data south --apply",
    description = {
      "Plans moves of this party's flights that resolve its open conflicts.",
      "It sends planning enquiries to other parties, but changes no flight unless you give --apply."
    })
final class ResolveCommand implements Callable<Integer> {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** The number of polls between two progress lines, which corresponds to two seconds. */
  private static final int POLLS_PER_PROGRESS_LINE = 10;

  @Mixin private NodeOptions node;

  @Option(
      names = "--twice-as-far",
      description = "Allow moves of twice the terms' limits in level and time.")
  private boolean doubleMoveLimits;

  @Option(
      names = "--move-stays",
      description =
          "Also move the stays of sorties sideways, by up to 20 NM. The enquiries for this disclose more.")
  private boolean moveStays;

  @Option(
      names = "--move-held",
      description = "Also move the flights that were left out when an earlier plan was applied.")
  private boolean moveHeld;

  @Option(
      names = "--plan",
      paramLabel = "ID",
      description = "Use the plan that was printed with this id, instead of making a new one.")
  private @Nullable String planId;

  @Option(names = "--apply", description = "Apply the moves.")
  private boolean applyMoves;

  @Option(
      names = "--only",
      paramLabel = "NOTICE",
      split = ",",
      description = "With --apply: move only these flights.")
  private @Nullable List<String> selectedFlights;

  @Option(names = "--unable", description = "Answer UNABLE for the conflicts that remain.")
  private boolean answerUnable;

  @Override
  public Integer call() {
    if (selectedFlights != null && !applyMoves) {
      throw node.usageError("--only chooses the moves to apply. Add --apply.");
    }
    if (planId != null && doubleMoveLimits) {
      throw node.usageError("--twice-as-far makes a new plan. Leave out --plan.");
    }
    if (planId != null && moveStays) {
      throw node.usageError("--move-stays makes a new plan. Leave out --plan.");
    }
    if (planId != null && moveHeld) {
      throw node.usageError("--move-held makes a new plan. Leave out --plan.");
    }
    return node.withClientPrintingRefusal(this::resolve);
  }

  private int resolve(LineApi line) {
    if (planId == null) {
      Reply _ =
          submitOrThrow(
              line,
              new PlanRequest.Resolve(
                  doubleMoveLimits, moveStays ? true : null, null, moveHeld ? true : null));
    }
    Plan plan = awaitPlan(line, planId);
    if (plan.state() == PlanState.FAILED) {
      throw new RefusedException(RefusalCodes.NOT_KNOWN, plan.summary());
    }
    if (applyMoves && (selectedFlights != null || !plan.moves().isEmpty())) {
      Reply reply;
      try (ProgressTicker _ =
          node.showProgress(
              () -> line.planner().plan().map(each -> each.summary().toString()).orElse(""))) {
        reply = line.submit(new PlanRequest.Apply(plan.id(), selectedFlights));
      }
      plan = awaitPlan(line, plan.id());
      boolean incomplete = plan.state() == PlanState.FAILED || plan.done() < plan.total();
      if (!reply.done() || incomplete) {
        if (plan.moves().stream().anyMatch(PlannedMove::applied)) {
          node.print(plan, PlanPrinter::printRows);
        }
        throw reply.done()
            ? new RefusedException(RefusalCodes.PLAN_INCOMPLETE, plan.summary())
            : new RefusedException(reply);
      }
    }
    node.print(plan, PlanPrinter::printPlan);
    if (answerUnable) {
      Reply reply = submitOrThrow(line, new PlanRequest.Unable(plan.id()));
      node.printUnlessJson(output -> output.printLine(reply.sentence().toString()));
    }
    return ExitCode.SUCCESS;
  }

  private static Reply submitOrThrow(LineApi line, Request request) {
    Reply reply = line.submit(request);
    if (!reply.done()) {
      throw new RefusedException(reply);
    }
    return reply;
  }

  /** Polls until the plan is no longer in progress. The node bounds how long that takes. */
  private Plan awaitPlan(LineApi line, @Nullable String id) {
    for (int polls = 1; ; polls++) {
      Plan plan =
          line.planner()
              .plan()
              .filter(each -> id == null || each.id().equalsIgnoreCase(id))
              .orElseThrow(() ->
                  new RefusedException(
                      RefusalCodes.PLAN_UNKNOWN,
                      "This is not the node's latest plan. Make a new plan."));
      if (!plan.state().inProgress()) {
        return plan;
      }
      if (polls % POLLS_PER_PROGRESS_LINE == 0) {
        node.printUnlessJson(output -> output.printLine(plan.summary().toString(), Tone.ASIDE));
      }
      try {
        Thread.sleep(POLL_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new RefusedException(
            RefusalCodes.INTERRUPTED, "The node continues with plan " + plan.id());
      }
    }
  }
}
