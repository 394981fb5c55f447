package hotline.line.evidence.bundle;

import hotline.line.base.UtcText;
import hotline.line.body.Body;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.MotionBody;
import hotline.line.casefile.incident.FindingDecline;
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
    TreeSet<String> decliners = new TreeSet<>();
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
      } else if (otherBody instanceof IncidentBody.Claim claim
          && bundle.index().version().isAtLeast(BundleVersion.FIVE)
          && body instanceof IncidentBody.Finding
          && claim.incident().filter(body.file()::equals).isPresent()
          && !each.party().equals(motionEntry.party())
          && FindingDecline.reasonIn(claim, id).isPresent()
          && !isTakenBack(bundle, each)) {
        String reason = FindingDecline.reasonIn(claim, id).orElseThrow();
        decliners.add(each.party());
        actions.add(describeAction(each, "declined to sign: “" + reason + "”"));
      }
    }
    decliners.removeAll(signers);
    String openState = decliners.isEmpty() ? "open" : "declined by " + String.join(", ", decliners);
    boolean signedByAll = signers.containsAll(bundle.parties().partiesAt(motionEntry.index()));
    return new MotionRow(
        motionEntry,
        body,
        !endState.isEmpty() ? endState : signedByAll ? "signed by all" : openState,
        actions);
  }

  /** Returns whether a claim has been retracted, or replaced by a narrower one. */
  private static boolean isTakenBack(CheckedBundle bundle, BundleEntry claim) {
    return bundle.entries().stream()
        .filter(BundleEntry::isAccepted)
        .anyMatch(each ->
            switch (each.body().orElse(null)) {
              case FileBody.Retract retract -> retract.item().equals(claim.id());
              case IncidentBody.Claim later ->
                  later.narrows().filter(claim.id()::equals).isPresent();
              case null, default -> false;
            });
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
