package hotline.node.watch.conformance;

import hotline.api.alarm.WarningKind;
import hotline.line.base.Reference;
import hotline.line.body.NoticeState;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Warnings;
import hotline.node.watch.WatchContext;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.FormationStatus;
import hotline.safetynet.flight.MatchedFlights;
import hotline.text.Sentence;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Raises the warnings that result from the conformance check of this party's flights. */
public final class ConformanceMonitor {
  private static final int MAX_NOTICES_NAMED_IN_WARNING = 3;

  private final Warnings warnings;
  private final ChangeCounter changeCounter;
  private String lastPublishedStatusSummary = "[]";

  public ConformanceMonitor(WatchContext context) {
    warnings = context.warnings();
    changeCounter = context.changes();
  }

  /** Acts on the results of a check. Runs on the traffic thread. */
  public void onChecked(MatchedFlights flights) {
    warnings.set(
        WarningKind.CONFORMANCE_CROWDED,
        !flights.isComplete(),
        Sentence.of("warning.too-many-flown"));

    publishChanges(flights.statuses(), flights.formations().values());
  }

  /**
   * Raises a warning if any notice should be declared NONCONFORMING or CONTINGENT, and refreshes
   * the console's pages if any conformance result has changed.
   */
  private void publishChanges(
      List<ConformanceStatus> results, Collection<FormationStatus> formations) {
    List<String> deviating =
        results.stream()
            .filter(each ->
                each.proposal() == NoticeState.NONCONFORMING
                    || each.proposal() == NoticeState.CONTINGENT)
            .map(each -> Reference.ofNotice(each.notice().entity()))
            .toList();
    if (deviating.isEmpty()) {
      warnings.clear(WarningKind.CONFORMANCE);
    } else {
      warnings.raise(
          WarningKind.CONFORMANCE,
          Sentence.of(
              deviating.size() > MAX_NOTICES_NAMED_IN_WARNING
                  ? "warning.not-flown-many"
                  : "warning.not-flown",
              deviating.stream().limit(MAX_NOTICES_NAMED_IN_WARNING).toList()));
    }
    String summary =
        results.stream()
                .map(each ->
                    Reference.ofNotice(each.notice().entity())
                        + each.state()
                        + (each.proposal() == null ? "" : each.proposal()))
                .collect(Collectors.joining(","))
            + formations.stream()
                .flatMap(each -> each.members().stream())
                .map(FormationStatus.Member::state)
                .toList();
    if (!summary.equals(lastPublishedStatusSummary)) {
      lastPublishedStatusSummary = summary;
      changeCounter.increment();
    }
  }
}
