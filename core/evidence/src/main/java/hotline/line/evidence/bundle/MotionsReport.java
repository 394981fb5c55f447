package hotline.line.evidence.bundle;

import hotline.line.base.UtcText;
import hotline.line.body.Body;
import hotline.line.body.FileBody;
import hotline.line.body.MotionBody;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Renders the motions and tasks in the report of an incident. */
final class MotionsReport {
  private final List<MotionRow> motions;
  private final List<List<String>> taskRows;

  private record MotionRow(
      BundleEntry entry, MotionBody body, String state, List<String> actions) {}

  private MotionsReport(List<MotionRow> motions, List<List<String>> taskRows) {
    this.motions = motions;
    this.taskRows = taskRows;
  }

  static MotionsReport of(CheckedBundle bundle, StatementId incidentId) {
    List<MotionRow> motions = new ArrayList<>();
    List<List<String>> taskRows = new ArrayList<>();
    for (BundleEntry each : bundle.entries()) {
      Body body = each.isAccepted() ? each.body().orElse(null) : null;
      if (body instanceof MotionBody motion && motion.file().equals(incidentId)) {
        motions.add(buildMotionRow(bundle, each, motion));
      } else if (body instanceof FileBody.Due due && due.file().equals(incidentId)) {
        taskRows.add(
            List.of(
                due.party(),
                due.words(),
                UtcText.format(due.dueUs()),
                describeTaskState(bundle, each, due)));
      }
    }
    return new MotionsReport(motions, taskRows);
  }

  private static MotionRow buildMotionRow(
      CheckedBundle bundle, BundleEntry motionEntry, MotionBody body) {
    StatementId id = motionEntry.id();
    List<String> actions = new ArrayList<>();
    TreeSet<String> signers = new TreeSet<>(List.of(motionEntry.party()));
    actions.add(describeAction(motionEntry, "signed by putting it"));
    String endState = "";
    for (BundleEntry each : bundle.entries()) {
      Body otherBody = each.isAccepted() ? each.body().orElse(null) : null;
      if (otherBody instanceof FileBody.Agree agree && agree.item().equals(id)) {
        signers.add(each.party());
        actions.add(
            describeAction(
                each,
                agree
                    .dissent()
                    .map(text -> "signed, with dissent: “" + text + "”")
                    .orElse("signed")));
      } else if (otherBody instanceof FileBody.Veto veto && veto.item().equals(id)) {
        endState = "vetoed";
        actions.add(
            describeAction(each, "vetoed, of " + veto.scope() + ": “" + veto.reason() + "”"));
      } else if (otherBody instanceof FileBody.Retract retract && retract.item().equals(id)) {
        endState = "taken back";
        actions.add(describeAction(each, "taken back: “" + retract.reason() + "”"));
      }
    }
    boolean signedByAll = signers.containsAll(bundle.parties().partiesAt(motionEntry.index()));
    return new MotionRow(
        motionEntry,
        body,
        !endState.isEmpty() ? endState : signedByAll ? "signed by all" : "open",
        actions);
  }

  private static String describeTaskState(
      CheckedBundle bundle, BundleEntry taskEntry, FileBody.Due task) {
    for (BundleEntry each : bundle.entries()) {
      if (each.isAccepted()
          && each.body().orElse(null) instanceof FileBody.DueDone done
          && done.due().equals(taskEntry.id())) {
        return describeAction(each, "done: " + done.words());
      }
    }
    long lastUs =
        bundle.entries().stream().mapToLong(BundleEntry::signedAtUs).max().orElse(Long.MIN_VALUE);
    return task.dueUs() < lastUs ? "overdue at the last statement of this bundle" : "open";
  }

  private static String describeAction(BundleEntry entry, String action) {
    return entry.party()
        + " "
        + action
        + " (entry "
        + entry.index()
        + ", "
        + UtcText.format(entry.signedAtUs())
        + ")";
  }

  void addTo(HtmlPage page) {
    page.addHeading("Facts and findings: agreed is only what all have signed");
    page.addTable(
        List.of("entry", "what", "words", "state", "who did what"),
        motions.stream()
            .map(each ->
                List.of(
                    Long.toString(each.entry().index()),
                    each.body().kind().displayName(),
                    each.body().words(),
                    each.state(),
                    String.join("\n", each.actions())))
            .toList());
    if (!taskRows.isEmpty()) {
      page.addHeading("What is due");
      page.addTable(List.of("party", "what", "by", "state"), taskRows);
    }
  }
}
