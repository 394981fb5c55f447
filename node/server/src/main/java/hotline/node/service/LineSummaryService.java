package hotline.node.service;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.input.FieldReader;
import hotline.api.query.NodeQueries;
import hotline.api.request.RecordRequest;
import hotline.api.view.LineMode;
import hotline.api.view.Views;
import hotline.line.LineState;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.base.Warnings;
import hotline.node.service.common.ConditionWording;
import hotline.node.service.common.ViewContext;
import hotline.node.service.keys.KeyService;
import hotline.node.service.message.MessageViews;
import hotline.node.service.message.PeerClocks;
import hotline.node.service.message.WatchService;
import hotline.node.service.notice.ExcludedNoticeViews;
import hotline.node.service.record.RecordService;
import hotline.node.service.status.StatusService;
import hotline.node.urgent.UrgentLane;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.flight.MemberNames;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the summary of the line that appears at the top of every page. */
final class LineSummaryService implements NodeQueries.LineSummaryQueries {
  private static final Duration SLOW_ROUND_TRIP_THRESHOLD = Duration.ofMillis(500);

  private final ViewContext context;
  private final Warnings warnings;
  private final UrgentLane urgent;
  private final Instant startedAt;
  private final PeerClocks peerClocks;
  private final StatusService statuses;
  private final RecordService recordService;
  private final MessageViews messageViews;
  private final ExcludedNoticeViews excludedNoticeViews;
  private final KeyService keys;
  private final WatchService watches;

  LineSummaryService(
      ViewContext context,
      Warnings warnings,
      UrgentLane urgent,
      PeerClocks peerClocks,
      StatusService statuses,
      RecordService recordService,
      MessageViews messageViews,
      ExcludedNoticeViews excludedNoticeViews,
      KeyService keys,
      WatchService watches) {
    this.context = context;
    this.warnings = warnings;
    this.urgent = urgent;
    this.startedAt = context.clock().instant();
    this.peerClocks = peerClocks;
    this.statuses = statuses;
    this.recordService = recordService;
    this.messageViews = messageViews;
    this.excludedNoticeViews = excludedNoticeViews;
    this.keys = keys;
    this.watches = watches;
  }

  @Override
  public FieldReader fieldReader() {
    return new FieldReader(
        context.bandReader(),
        fieldsByName -> {
          var _ = MemberNames.parse(List.of(fieldsByName.getOrDefault("members", "")));
          var _ =
              AircraftIdentifiers.parse(
                  fieldsByName.get("callsign"),
                  fieldsByName.get("address"),
                  fieldsByName.get("squawk"),
                  fieldsByName.get("track"));
        },
        band ->
            context
                .terms()
                .map(terms -> ConditionWording.describeAdmitted(band, terms))
                .orElse(Sentence.EMPTY),
        context.ownPoints()::nearestPoint);
  }

  @Override
  public Views.Line line() {
    AnsweredLineCheck lineCheck = latestAnsweredLineCheck();
    return new Views.Line(
        context.genesis().lineId().toString(),
        context.genesis().name(),
        context.party(),
        context.config().node(),
        context.keyring().host(),
        LineMode.valueOf(context.config().mode().name()),
        context.clock().instant(),
        statuses
            .partyStatuses(party -> Optional.ofNullable(peerClocks.lastContactTime(party)))
            .stream()
            .map(this::withRoundTrip)
            .map(this::withDirectLineCheck)
            .toList(),
        recordService.recordStateView(),
        recordService.outboxView(),
        lineCheck.at(),
        lineCheck.by(),
        messageViews.urgent().countUnacknowledgedAlarms(),
        collectActiveWarnings(),
        context.config().urgentProfile().orElse(null),
        context.config().isTrial() ? Sentence.of("trial.alone") : null);
  }

  /** Closes a warning about a past event. Closing one that is not active has no effect. */
  Reply closeWarning(String code) {
    WarningKind kind = WarningId.parse(code).kind();
    if (kind == WarningKind.UNREADABLE_STOP
        || kind == WarningKind.UNREADABLE_DISTRESS
        || kind == WarningKind.STOP_IN_OTHER_MODE) {
      return Reply.ok(Sentence.of("record.warning.dismissed"))
          .withStorage(urgent.unusableStatements().dismiss(code));
    }
    List<String> closable = RecordRequest.CloseWarning.CODES;
    if (!closable.contains(code)) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of(
              "record.warning.not-closable",
              String.join(", ", closable) + ", unreadable-…, stop-in-other-mode-…"));
    }
    warnings.clear(WarningId.parse(code), "warning closed on request; the evidence remains stored");
    return Reply.ok(Sentence.of("record.warning.closed"));
  }

  /** Counts an answered line check that is not recorded, as on a line that has no terms yet. */
  private Views.PartyStatus withDirectLineCheck(Views.PartyStatus status) {
    return lastAnsweredLineCheckTime(status.party()).map(status::withTested).orElse(status);
  }

  private Views.PartyStatus withRoundTrip(Views.PartyStatus status) {
    Duration roundTrip = status.own() ? Duration.ZERO : urgent.roundTripTime(status.party());
    return roundTrip.compareTo(SLOW_ROUND_TRIP_THRESHOLD) < 0
        ? status
        : status.withSlowRoundTrip(roundTrip.toMillis());
  }

  /**
   * Returns all current warnings of this node. Those that are alarms come first, because a page
   * shows only the first warning in full.
   */
  private List<Views.Trouble> collectActiveWarnings() {
    List<Views.Trouble> all =
        watches.withHandoverWarnings(
            keys.withKeyWarnings(
                excludedNoticeViews.withExcludedNoticeWarning(warnings.activeWarnings())));
    return context.isParty()
        ? Stream.of(
                all,
                messageViews.urgent().unacknowledgedAlarmWarnings(),
                missedLineCheckAlarms(),
                profileWarnings())
            .flatMap(List::stream)
            .sorted(Comparator.comparing(Views.Trouble::alarm).reversed())
            .toList()
        : Stream.concat(Stream.of(notAPartyWarning()), all.stream()).toList();
  }

  /**
   * Returns an alarm for each party that has not answered a line check within the interval set in
   * the terms.
   */
  private List<Views.Trouble> missedLineCheckAlarms() {
    // A placeholder knows the last terms but no history, so it would compute another deadline.
    Optional<Terms> terms = context.read(LineState::terms);
    if (terms.isEmpty()) {
      return List.of();
    }
    Duration interval = Duration.of(terms.get().times().lineCheckEveryUs(), ChronoUnit.MICROS);
    Instant termsInForceSince =
        context
            .read(state -> state.agreement().termsInForce())
            .map(agreement -> Micros.toInstant(agreement.sinceUs()))
            .orElse(startedAt);
    List<Views.Trouble> missed = new ArrayList<>();
    for (String party : context.parties()) {
      // Start the interval no earlier than the start of this node. For a party that has never
      // answered a line check, and may have just joined, start it no earlier than the current
      // terms.
      Instant earliestStart =
          lastAnsweredLineCheckTime(party).isPresent() || termsInForceSince.isBefore(startedAt)
              ? startedAt
              : termsInForceSince;
      Instant intervalStart =
          lastAnsweredLineCheckTime(party)
              .filter(at -> at.isAfter(startedAt))
              .orElse(earliestStart);
      Instant due = intervalStart.plus(interval);
      if (!party.equals(context.party()) && due.isBefore(context.clock().instant())) {
        missed.add(
            new Views.Trouble(
                due,
                WarningKind.LINE_CHECK_OVERDUE.about(party),
                Sentence.of("warning.line-check", party, interval.toMinutes())));
      }
    }
    return missed;
  }

  /** Returns a warning if the party that is said to have only the urgent profile has flights. */
  private List<Views.Trouble> profileWarnings() {
    return context.config().urgentProfile().stream()
        .filter(profile -> hasCurrentFlights(profile.party()))
        .map(profile ->
            new Views.Trouble(
                startedAt,
                WarningKind.PROFILE_EXCEEDED.about(profile.party()),
                Sentence.of("profile.exceeded", profile.displayName())))
        .toList();
  }

  private boolean hasCurrentFlights(String party) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return context.read(state ->
        state.notices().liveNotices().stream()
            .anyMatch(each -> each.party().equals(party) && each.endUs() > nowUs));
  }

  private Optional<Instant> lastAnsweredLineCheckTime(String party) {
    return context
        .read(state -> state.messages().latestAnsweredLineCheck(party, context.config().mode()))
        .map(each -> Micros.toInstant(each.timeUs()))
        .or(() -> urgent.lastAnsweredLineCheckTime(party));
  }

  /**
   * Returns the warning that is shown on every page of a node that does not belong to a current
   * party.
   */
  private Views.Trouble notAPartyWarning() {
    boolean isObserver =
        context.terms().stream()
            .flatMap(terms -> terms.observers().stream())
            .anyMatch(each -> each.name().equals(context.party()));
    if (context.keyring().hasLeft(context.party())) {
      return new Views.Trouble(
          startedAt,
          WarningKind.PARTY_LEFT,
          Sentence.of("warning.party-left", context.party(), context.party()));
    }
    return new Views.Trouble(
        startedAt,
        WarningKind.OBSERVER,
        isObserver
            ? Sentence.of("warning.observer", context.party())
            : Sentence.of("warning.no-party", context.party()));
  }

  private record AnsweredLineCheck(@Nullable Instant at, @Nullable String by) {}

  /** Returns the latest line check that another party answered. */
  private AnsweredLineCheck latestAnsweredLineCheck() {
    AnsweredLineCheck last = new AnsweredLineCheck(null, null);
    for (String party : context.parties()) {
      Instant at =
          party.equals(context.party()) ? null : lastAnsweredLineCheckTime(party).orElse(null);
      if (at != null && (last.at() == null || at.isAfter(last.at()))) {
        last = new AnsweredLineCheck(at, party);
      }
    }
    return last;
  }
}
