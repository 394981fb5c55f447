package hotline.cli.notice;

import hotline.api.view.PlanViews;
import hotline.api.view.PlanViews.FlightLock;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.api.view.PlanViews.RemainingConflict;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.util.List;
import java.util.Optional;

/** Prints plans and locks. */
final class PlanPrinter {
  private PlanPrinter() {}

  /** Prints the moves, the remaining conflicts, the summary, and how to apply the plan. */
  static void printPlan(Output output, Plan plan) {
    printRows(output, plan);
    output.printLine(plan.summary().toString());
    if (!plan.held().isEmpty()) {
      output.printLine(
          "Flights that were left out of an earlier plan are not moved. To move them, add --move-held.",
          Tone.ASIDE);
    }
    if (!plan.moves().stream().allMatch(PlannedMove::applied)) {
      Optional.ofNullable(plan.late()).ifPresent(it -> output.printLine(it.describe().toString()));
      output.printLine(
          "To apply the proposed moves, run this command with: --plan " + plan.id() + " --apply",
          Tone.ASIDE);
    }
  }

  /** Prints the moves and the remaining conflicts. */
  static void printRows(Output output, Plan plan) {
    Table moves =
        new Table("FLIGHT", "MOVE", "FROM ENTERED", "LEVELS", "START", "RESOLVES", "STATE");
    for (PlannedMove move : plan.moves()) {
      String needs =
          move.requires().isEmpty() ? "" : ", needs " + String.join(" ", move.requires());
      moves.addRow(
          move.reference() + (move.label() == null ? "" : " " + move.label()),
          move.describe().toString(),
          PlanViews.describeMove(move.totalFeet(), move.totalSeconds()).toString(),
          move.band().text().toString(),
          QuantityText.formatTime(move.start(), plan.started()),
          move.resolves().isEmpty()
              ? "none; " + plan.purposeOf(move)
              : String.join(" ", move.resolves()),
          move.applied() ? "applied" : "proposed" + needs);
    }
    Table remaining = new Table("REMAINS", "OURS", "THEIRS", "WHY");
    for (RemainingConflict conflict : plan.remaining()) {
      remaining.addRow(
          conflict.conflict(),
          conflict.ownReference(),
          conflict.otherReference() + " (" + conflict.otherParty() + ")",
          conflict.why().toString());
    }
    for (Table table : List.of(moves, remaining)) {
      if (table.rowCount() > 0) {
        table.formatLines().forEach(output::printLine);
        output.printLine("");
      }
    }
  }

  static void printLocks(Output output, List<FlightLock> locks) {
    Table table = new Table("FLIGHT", "LEVEL", "TIME", "STAYS");
    for (FlightLock lock : locks) {
      table.addRow(
          lock.reference(),
          lock.level() ? "locked" : "free",
          lock.time() ? "locked" : "free",
          lock.stays() ? "locked" : "free");
    }
    output.printTable(table, "No flight is locked.");
  }
}
