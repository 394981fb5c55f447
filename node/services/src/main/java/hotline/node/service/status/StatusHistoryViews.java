package hotline.node.service.status;

import hotline.api.query.LineQueries;
import hotline.api.view.PartyState;
import hotline.api.view.TermsViews;
import hotline.line.body.ChannelState;
import hotline.line.body.Scope;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Contradiction;
import hotline.node.base.Micros;
import hotline.node.service.common.ViewContext;
import hotline.node.service.record.RecordService;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the statuses that each party has declared, and the record entries that were added during
 * the most recent suspension.
 */
public final class StatusHistoryViews implements LineQueries.PartyStatusQueries {
  private static final int LISTED_SUSPENSION_ENTRIES_MAX = 1_000;

  private final ViewContext context;
  private final RecordService recordService;

  public StatusHistoryViews(ViewContext context, RecordService recordService) {
    this.context = context;
    this.recordService = recordService;
  }

  @Override
  public List<TermsViews.ChannelWord> statusDeclarations() {
    long nowUs = Micros.fromInstant(context.view().instant());
    List<TermsViews.ChannelWord> all = new ArrayList<>();
    for (String party : context.currentAndFormerParties()) {
      List<ChannelStatus> inEffect =
          context.read(state -> state.statuses().statusesInEffectNow(party, nowUs));
      inEffect.forEach(each -> all.add(toView(each, true)));
      context.read(state -> state.statuses().statusesDeclaredBy(party)).stream()
          .filter(each -> each.effectiveUs() > nowUs && !inEffect.contains(each))
          .forEach(each -> all.add(toView(each, false)));
    }
    return all;
  }

  private TermsViews.ChannelWord toView(ChannelStatus status, boolean isInEffect) {
    return new TermsViews.ChannelWord(
        status.party(),
        status.party().equals(context.party()),
        ConditionText.toView(status.scope()),
        PartyState.valueOf(status.state().name()),
        Micros.toInstant(status.claimedUs()),
        Micros.toInstant(status.saidUs()),
        ConditionText.toView(status.condition()),
        status.words(),
        status.statement().toString(),
        context.view().isConfirmed(status.index()),
        isInEffect,
        status.contradicts().stream().map(StatementId::toString).toList());
  }

  @Override
  public List<TermsViews.Contradiction> contradictions() {
    long nowUs = Micros.fromInstant(context.view().instant());
    return context.currentAndFormerParties().stream()
        .flatMap(party ->
            context.read(state -> state.statuses().contradictoryStatusesOf(party)).stream())
        .sorted(Comparator.<Contradiction>comparingLong(each -> each.later().index()).reversed())
        .map(each -> toView(each, nowUs))
        .toList();
  }

  private TermsViews.Contradiction toView(Contradiction contradiction, long nowUs) {
    List<ChannelStatus> inEffect =
        context.read(state -> state.statuses().statusesInEffectNow(contradiction.party(), nowUs));
    Long toUs = contradiction.toUs();
    return new TermsViews.Contradiction(
        contradiction.party(),
        toView(contradiction.earlier(), inEffect.contains(contradiction.earlier())),
        toView(contradiction.later(), inEffect.contains(contradiction.later())),
        Micros.toInstant(contradiction.fromUs()),
        toUs == null ? null : Micros.toInstant(toUs));
  }

  /**
   * A suspension of the line or a part of it, with the indexes of the entries that began and ended
   * it. {@code endIndex} is {@link #NOT_ENDED_INDEX} if the suspension is still in effect.
   */
  private record Suspension(String party, Scope scope, long startIndex, long endIndex) {
    private static final long NOT_ENDED_INDEX = Long.MAX_VALUE;
  }

  @Override
  public Optional<TermsViews.Reconciliation> entriesDuringLastSuspension() {
    return lastSuspension()
        .map(suspension -> {
          long end =
              suspension.endIndex() == Suspension.NOT_ENDED_INDEX
                  ? context.view().entryCount()
                  : suspension.endIndex();
          int listedEntryCount =
              (int) Math.min(LISTED_SUSPENSION_ENTRIES_MAX, end - suspension.startIndex() - 1);
          return new TermsViews.Reconciliation(
              suspension.party(),
              ConditionText.toView(suspension.scope()),
              suspension.startIndex(),
              suspension.endIndex() == Suspension.NOT_ENDED_INDEX ? null : suspension.endIndex(),
              listedEntryCount <= 0
                  ? List.of()
                  : recordService.entries(suspension.startIndex() + 1, listedEntryCount),
              Math.max(0, end - suspension.startIndex() - 1 - listedEntryCount));
        });
  }

  /**
   * Returns the suspension that ended last. On a tie, a suspension of the whole line is preferred
   * to a partial one.
   */
  private Optional<Suspension> lastSuspension() {
    List<ChannelStatus> statuses =
        context.read(state ->
            context.currentAndFormerParties().stream()
                .flatMap(party -> state.statuses().statusesDeclaredBy(party).stream())
                .sorted(Comparator.comparingLong(ChannelStatus::index))
                .toList());
    Optional<Suspension> full =
        lastWholeLineSuspension(
            statuses.stream().filter(each -> each.scope().isWholeLine()).toList());
    Optional<Suspension> partial = lastPartialSuspension(statuses);
    return full.isEmpty()
            || partial.filter(each -> each.endIndex() > full.get().endIndex()).isPresent()
        ? partial
        : full;
  }

  /** Returns the last suspension of a part of the line. */
  private static Optional<Suspension> lastPartialSuspension(List<ChannelStatus> statuses) {
    return statuses.reversed().stream()
        .filter(each -> !each.scope().isWholeLine() && each.state() == ChannelState.SUSPENDED)
        .findFirst()
        .map(last ->
            new Suspension(
                last.party(),
                last.scope(),
                last.index(),
                statuses.stream()
                    .filter(each -> each.party().equals(last.party()))
                    .filter(each -> each.index() > last.index())
                    .filter(each -> each.state() == ChannelState.IN_FORCE)
                    .filter(each -> each.scope().includes(last.scope()))
                    .mapToLong(ChannelStatus::index)
                    .findFirst()
                    .orElse(Suspension.NOT_ENDED_INDEX)));
  }

  /**
   * Returns the most recent suspension of the whole line. It begins when the first party suspends
   * the line, and ends when every party has reopened it.
   */
  private static Optional<Suspension> lastWholeLineSuspension(List<ChannelStatus> statuses) {
    Suspension last = null;
    Set<String> suspended = new HashSet<>();
    for (ChannelStatus each : statuses) {
      boolean wasSuspended = !suspended.isEmpty();
      if (each.state() == ChannelState.SUSPENDED) {
        suspended.add(each.party());
      } else {
        suspended.remove(each.party());
      }
      if (!wasSuspended && !suspended.isEmpty()) {
        last = new Suspension(each.party(), each.scope(), each.index(), Suspension.NOT_ENDED_INDEX);
      } else if (wasSuspended && suspended.isEmpty() && last != null) {
        last = new Suspension(last.party(), last.scope(), last.startIndex(), each.index());
      }
    }
    return Optional.ofNullable(last);
  }
}
