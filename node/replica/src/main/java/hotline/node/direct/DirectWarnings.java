package hotline.node.direct;

import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.view.UnrecordedState;
import hotline.api.view.Views;
import hotline.node.base.Micros;
import hotline.node.base.Warnings;
import hotline.node.direct.DirectExchange.ReceivedStatement;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Raises and clears the warnings about statements that other parties sent directly and that have
 * not taken effect in the record. There is at most one warning for each party and reason, and it
 * states how many statements it covers.
 */
final class DirectWarnings {
  private final Warnings warnings;
  private final Predicate<DirectStatement> isHeldByHost;
  private final Set<WarningId> raisedWarnings = new HashSet<>();

  /**
   * The directly received statements that one warning covers. The warning's text describes the
   * newest of them, preferring one that the host is holding back, and gives their count.
   */
  private record WarningGroup(
      WarningKind kind, DirectStatement newest, Instant since, int count, boolean held) {
    WarningGroup mergedWith(WarningGroup later) {
      return new WarningGroup(
          kind,
          held && !later.held ? newest : later.newest,
          since,
          count + later.count,
          held || later.held);
    }
  }

  DirectWarnings(Warnings warnings, Predicate<DirectStatement> isHeldByHost) {
    this.isHeldByHost = isHeldByHost;
    this.warnings = warnings;
  }

  /**
   * Raises the warnings that the given directly received statements require, and clears the
   * warnings from earlier calls that no longer apply.
   */
  void updateWarnings(List<ReceivedStatement> receivedStatements) {
    Map<WarningId, WarningGroup> groups = new LinkedHashMap<>();
    for (ReceivedStatement each :
        receivedStatements.stream().filter(ReceivedStatement::open).toList()) {
      DirectStatement direct = each.direct();
      DirectStatement.FinalFailure ending = direct.ending();
      if (ending != null) {
        boolean withdrawn = ending.state() == UnrecordedState.WITHDRAWN;
        addToGroup(
            groups,
            withdrawn ? WarningKind.DIRECT_WITHDRAWN : WarningKind.DIRECT_REFUSED,
            direct,
            ending.at());
      } else if (direct.isSuspension()) {
        addToGroup(groups, WarningKind.DIRECT_SUSPENSION, direct, direct.at());
      }
      if (each.state() == UnrecordedState.OVERDUE) {
        addToGroup(
            groups,
            WarningKind.DIRECT_OVERDUE,
            direct,
            direct.at().plus(RecordingStatusResolver.RECORDING_OVERDUE_AFTER));
      }
    }
    raisedWarnings.removeAll(groups.keySet());
    raisedWarnings.forEach(warnings::clear);
    raisedWarnings.clear();
    raisedWarnings.addAll(groups.keySet());
    groups.forEach(
        (id, group) -> warnings.raise(new Views.Trouble(group.since(), id, warningText(group))));
  }

  private void addToGroup(
      Map<WarningId, WarningGroup> groups,
      WarningKind kind,
      DirectStatement direct,
      Instant since) {
    groups.merge(
        kind.about(direct.party()),
        new WarningGroup(
            kind,
            direct,
            since,
            1,
            kind == WarningKind.DIRECT_OVERDUE && isHeldByHost.test(direct)),
        WarningGroup::mergedWith);
  }

  private Sentence warningText(WarningGroup group) {
    DirectStatement newest = group.newest();
    Object[] values = {
      newest.party(),
      newest.body().kind().displayName(),
      Micros.toInstant(newest.statement().header().timeUs())
    };
    Sentence text =
        switch (group.kind()) {
          case DIRECT_SUSPENSION -> Sentence.of("warning.direct-suspension", values[0], values[2]);
          case DIRECT_OVERDUE ->
              Sentence.of(
                  group.held() ? "warning.direct-overdue" : "warning.direct-unrecorded", values);
          case DIRECT_WITHDRAWN -> Sentence.of("warning.direct-withdrawn", values);
          default -> Sentence.of("warning.direct-refused", values);
        };
    return group.count() == 1
        ? text
        : text.followedBy(Sentence.of("warning.direct-count", group.count()));
  }
}
