package hotline.cli.health;

import hotline.api.BuildInfo;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import java.util.Optional;

/** The checks that read the views of a running node. */
final class NodeChecks {
  private NodeChecks() {}

  /**
   * Converts one of the node's warnings to a finding. The warning's own text already says what to
   * do.
   */
  static HealthFinding findingForWarning(Views.Trouble trouble) {
    boolean severe = trouble.alarm() || trouble.code().equals("urgent-only");
    return new HealthFinding(
        "warnings",
        severe ? HealthFinding.Result.FAIL : HealthFinding.Result.WARN,
        trouble.sentence().toString(),
        "See " + trouble.code() + " in docs/reference/messages.md.");
  }

  static HealthFinding checkRecord(Views.Line line) {
    Views.RecordState record = line.record();
    String detail =
        "Entries: %d, confirmed: %d, own statements waiting: %d."
            .formatted(record.size(), record.confirmedSize(), line.outbox().waiting());
    return switch (record.sequencer()) {
      case STOPPED, WAITING ->
          HealthFinding.fail(
              "record",
              "This host is not recording. " + detail,
              "Follow the advice in the warnings.");
      case UNREACHED ->
          HealthFinding.fail(
              "record", "The host does not answer. " + detail, "Call " + line.host() + ".");
      case RUNNING, REACHED ->
          (line.urgentProfile() != null
                      || line.trial() != null
                      || record.confirmedSize() >= record.size())
                  && line.outbox().waiting() == 0
              ? HealthFinding.passed("record", detail)
              : HealthFinding.warn(
                  "record", detail, "If this persists, check that all parties' nodes are running.");
    };
  }

  /** Reports the versions of this program, of Java and, if they are known, of the rules. */
  static HealthFinding checkVersions(Optional<TermsViews.Rules> knownRules) {
    String program =
        "hotline %s (commit %s) on Java %s."
            .formatted(BuildInfo.CURRENT.version(), BuildInfo.CURRENT.commit(), Runtime.version());
    if (knownRules.isEmpty()) {
      return HealthFinding.passed("versions", program);
    }
    TermsViews.Rules rules = knownRules.get();
    String detail =
        "%s Version %d of the rules is in force; the node supports versions up to %d."
            .formatted(program, rules.inForce(), rules.newest());
    // Except under rules 1, a line that cannot move to newer rules yet deserves no warning.
    return rules.inForce() == rules.newest() || (rules.inForce() > 1 && !rules.ready())
        ? HealthFinding.passed("versions", detail)
        : HealthFinding.warn("versions", detail, rules.next().toString());
  }
}
