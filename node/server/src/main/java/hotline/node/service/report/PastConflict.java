package hotline.node.service.report;

import hotline.alarms.TitleNames;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.view.ConflictName;
import hotline.api.view.DayReportViews.ConflictOutcome;
import hotline.api.view.DayReportViews.ReportedConflict;
import hotline.api.view.NoticeStatus;
import hotline.line.base.EntityId;
import hotline.line.message.ArrangementLog.OwnedFlight;
import hotline.line.message.ArrangementLog.Proposal;
import hotline.line.planning.Conflict;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.message.ArrangementWording;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.report.FlightsOfDay.Flight;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A conflict as the journal has it. What resolved it is the first amendment or end of either flight
 * after the versions that were last in conflict.
 *
 * @param latest the latest state of the pair
 * @param lastExact its latest state that was an exact conflict, or null if it had none
 */
record PastConflict(Flight flight, PairState latest, @Nullable PairState lastExact) {
  /** Returns a flight's conflicts of a day, given the states of its pairs in order. */
  static List<PastConflict> of(Flight flight, List<PairState> history, Day day) {
    Map<EntityId, PairState> latest = new LinkedHashMap<>();
    Map<EntityId, PairState> lastExact = new HashMap<>();
    for (PairState each : history) {
      latest.put(each.other().entity(), each);
      if (each.assessment() instanceof ConflictAssessment.Exact) {
        lastExact.put(each.other().entity(), each);
      }
    }
    return latest.values().stream()
        .map(each -> new PastConflict(flight, each, lastExact.get(each.other().entity())))
        .filter(each -> each.concerns(day))
        .toList();
  }

  private @Nullable Conflict exact() {
    return lastExact == null ? null : lastExact.lastConflict();
  }

  /** A conflict that its flight has moved away from is reported on the day of the flight. */
  private boolean concerns(Day day) {
    Conflict exact = exact();
    if (exact == null) {
      return isUncompared();
    }
    Instant start = Micros.toInstant(exact.times().startUs());
    return day.overlaps(start, Micros.toInstant(exact.times().endUs()))
        || (flight.belongsTo(day)
            && !Day.of(start).overlaps(flight.declared().start(), flight.declared().end()));
  }

  /** A pair that ended before the other party could be asked was no conflict for anybody. */
  private boolean isUncompared() {
    return latest.assessment() instanceof ConflictAssessment.Possible
        && !(latest.hasEnded() && latest.assessment().equals(ConflictAssessment.NOT_ASKED));
  }

  /** Returns the index of the entry from which on the events of both flights are needed. */
  long firstIndex() {
    PairState pair = Objects.requireNonNullElse(lastExact, latest);
    return Math.max(pair.ownIndex(), pair.otherIndex());
  }

  ReportedConflict toView(
      Function<EntityId, List<FlightEvent>> events, ViewContext context, FlightsOfDay flights) {
    Conflict exact = exact();
    Optional<Proposal> agreed = findArrangement(context);
    FlightEvent resolution = exact == null ? null : findResolution(exact, events).orElse(null);

    ConflictOutcome outcome;
    if (exact == null
        || (isUncompared() && resolution != null && resolution.state() != NoticeStatus.ENDED)) {
      outcome = ConflictOutcome.NOT_KNOWN;
      resolution = null;
    } else if (resolution != null) {
      outcome = outcomeOf(resolution);
    } else if (latest.assessment() instanceof ConflictAssessment.Clear
        && latest.own().equals(Objects.requireNonNull(lastExact).own())
        && latest.other().equals(lastExact.other())) {
      outcome = ConflictOutcome.CLEARED;
    } else if (agreed.filter(each -> each.ending() == null).isPresent()) {
      outcome = ConflictOutcome.ARRANGED;
    } else {
      boolean isOver = Micros.fromInstant(context.view().instant()) >= exact.times().endUs();
      outcome = isOver || latest.hasEnded() ? ConflictOutcome.UNRESOLVED : ConflictOutcome.OPEN;
    }

    String other = NoticeText.shortReference(latest.other().entity());
    return new ReportedConflict(
        ConflictName.of(NoticeText.shortReference(flight.entity()), other),
        flight.name(),
        TitleNames.flightOf(latest.otherParty(), other),
        exact == null ? null : Micros.toInstant(exact.times().startUs()),
        exact == null ? null : Micros.toInstant(exact.times().endUs()),
        exact == null ? null : flights.nameOf(exact.place()),
        outcome,
        resolution == null ? null : resolution.signed(),
        agreed.map(this::describe).orElse(null));
  }

  /** An end resolves a conflict only before it begins, and an amendment only before it is over. */
  private Optional<FlightEvent> findResolution(
      Conflict exact, Function<EntityId, List<FlightEvent>> events) {
    return Optional.ofNullable(lastExact).stream()
        .flatMap(pair -> Stream.of(pair.own(), pair.other()))
        .flatMap(version ->
            events.apply(version.entity()).stream()
                .filter(it -> it.state() == NoticeStatus.ENDED || it.version() > version.version()))
        .min(Comparator.comparingLong(FlightEvent::index))
        .filter(it ->
            Micros.fromInstant(it.signed())
                < (it.state() == NoticeStatus.ENDED
                    ? exact.times().startUs()
                    : exact.times().endUs()));
  }

  private ConflictOutcome outcomeOf(FlightEvent resolution) {
    boolean isOwn = resolution.entity().equals(flight.entity().hex());
    if (resolution.state() == NoticeStatus.ENDED) {
      return isOwn ? ConflictOutcome.OWN_ENDED : ConflictOutcome.OTHER_ENDED;
    }
    return isOwn ? ConflictOutcome.OWN_AMENDED : ConflictOutcome.OTHER_AMENDED;
  }

  private Optional<Proposal> findArrangement(ViewContext context) {
    var own = new OwnedFlight(context.party(), flight.entity());
    var other = new OwnedFlight(latest.otherParty(), latest.other().entity());
    return context
        .read(it -> it.messages().arrangements().proposalsFor(context.config().mode(), own, other))
        .reversed()
        .stream()
        .filter(each -> each.affirm().filter(it -> it.timeUs() <= each.lapseTimeUs()).isPresent())
        .findFirst();
  }

  private Sentence describe(Proposal agreed) {
    Sentence method =
        ArrangementWording.method(
            agreed.arrangement(),
            each ->
                each.equals(flight.entity())
                    ? flight.name()
                    : TitleNames.party(latest.otherParty()));
    return agreed.ending() == null
        ? method
        : method.followedBy(
            Sentence.of("arrangement.ended", ArrangementWording.reason(agreed.ending().reason())));
  }
}
