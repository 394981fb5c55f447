package hotline.simulator.sky;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TakeOffApi.TakeOff;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.AlertRequest;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.FlightChange;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.request.TakeOffChoice;
import hotline.api.request.TodoRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.Certainty;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.simulator.sky.WorkedFlight.Style;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The diligent officer of one party in a {@link WorkedDay}. The officer acknowledges each sound
 * within four seconds, obeys Ready, answers conflicts, accepts offers and ends landed flights. In
 * the dense slice, a deviation is declared as flown, and is reported only if that is refused.
 */
final class WorkedRoom {
  /** How long a silent card is listed before the officer acts on it. */
  private static final int NOTICE_S = 20;

  /** The longest wait that is accepted in the dense slice. */
  private static final int DENSE_WAIT_MAX_S = 300;

  /** How long after its take-off a scramble is declared from its track. */
  private static final int SCRAMBLE_DECLARED_S = 60;

  private final WorkedDay day;
  private final String party;
  private final List<WorkedFlight> own;
  private final Map<String, Integer> listedSinceS = new HashMap<>();
  private final Set<String> done = new HashSet<>();
  private Set<String> sounding = Set.of();
  private List<TodoItem> items = List.of();
  private int nextReviewS = Integer.MIN_VALUE;

  WorkedRoom(WorkedDay day, String party) {
    this.day = day;
    this.party = party;
    own = day.flights.stream().filter(each -> each.party.equals(party)).toList();
  }

  private LineApi api() {
    return day.api(party);
  }

  private boolean press(Request request) {
    return api().submit(request).done();
  }

  void declareFlights() {
    own.stream().filter(each -> each.style != Style.SCRAMBLE).forEach(this::declare);
  }

  private void declare(WorkedFlight flight) {
    String start = day.instantOf(flight.plannedS).toString();
    var route =
        new NoticeRequest.Route(List.of(flight.route()), null, null, null, start, null, null);
    declare(
        flight,
        NoticeRequest.Declare.builder(flight.category).label(flight.callsign).route(route).build());
  }

  private void declareScramble(WorkedFlight flight) {
    long strip =
        api().ownAircraft().strips().stream()
            .filter(each -> each.name().equals(flight.callsign))
            .findAny()
            .orElseThrow()
            .number();
    declare(flight, ((DenseFlight) flight).asScramble(strip));
  }

  private void declare(WorkedFlight flight, Request request) {
    var reply = api().submit(request);
    day.settle();
    flight.id =
        api().notices().notices(false).stream()
            .filter(each -> each.own() && flight.callsign.equals(each.label()))
            .findAny()
            .orElseThrow(() -> new IllegalStateException(flight.callsign + ": " + reply))
            .entity();
  }

  /** Plans and applies moves, and returns whether there were any. */
  boolean plan(boolean isSecondSearch) {
    for (int i = 0;
        i < 30 && (i == 0 || !conflicts().stream().allMatch(WorkedRoom::isExact));
        i++) {
      day.advance(4);
    }
    if (conflicts().isEmpty() || !press(new PlanRequest.Resolve(isSecondSearch, isSecondSearch))) {
      return false;
    }
    PlanViews.Plan plan = awaitPlan();
    if (plan.moves().isEmpty()) {
      return false;
    }
    press(new PlanRequest.Apply(plan.id(), null));
    for (var move : awaitPlan().moves()) {
      day.flightOf(move.entity()).orElseThrow().raisedFt +=
          move.applied() ? move.verticalFeet() : 0;
    }
    day.settle();
    own.forEach(this::readPlannedTime);
    return true;
  }

  private PlanViews.Plan awaitPlan() {
    for (int i = 0; i < 60 && api().planner().plan().orElseThrow().state().inProgress(); i++) {
      day.advance(WorkedDay.STEP_S);
    }
    return api().planner().plan().orElseThrow();
  }

  private void readPlannedTime(WorkedFlight flight) {
    if (flight.leftS == null && !flight.id.isEmpty()) {
      flight.plannedS = day.secondOf(entered(flight).start());
    }
  }

  /** Reads the list, counts its new sounds, and acknowledges those of the previous reading. */
  void listen() {
    items = api().todo().readList(TodoApi.Patience.LONG).items();
    day.tally.noteIntrusions(day, party, items);
    List<String> heard = new ArrayList<>();
    for (TodoItem item : items) {
      listedSinceS.putIfAbsent(item.key(), day.nowS());
      if (item.sounds() && sounding.contains(item.key())) {
        heard.add(item.key());
      } else if (item.sounds()) {
        day.tally.add(day, party, item);
      }
      if (item.sounds() && day.isDense) {
        passOn(item);
      }
    }
    sounding =
        items.stream()
            .filter(each -> each.sounds() && !heard.contains(each.key()))
            .map(TodoItem::key)
            .collect(Collectors.toSet());
    if (!heard.isEmpty()) {
      press(new TodoRequest.AcknowledgeItems(heard, "duty", "Duty officer"));
    }
  }

  /** Warns the other room of an alert with one of its aircraft, or answers its WARNING. */
  private void passOn(TodoItem item) {
    if (item.subject() instanceof TrafficViews.Alert alert
        && alert.first().own() != alert.second().own()
        && done.add(item.id())) {
      press(new AlertRequest.Warn(alert.number(), "duty", "Duty officer"));
    } else if (item.kind() == ItemKind.WARNING && sounding.contains(item.key())) {
      press(new MessageRequest.Answer(item.subjectAs(Message.class).id(), AnswerWord.WILCO, ""));
    }
  }

  void work() {
    own.forEach(this::follow);
    if (day.nowS() >= nextReviewS) {
      nextReviewS = day.nowS() + (day.isDense ? 10 : 20);
      for (Conflict each : conflicts()) {
        if (resolve(each)) {
          break;
        }
      }
      items.forEach(this::act);
      if (day.isDense) {
        reportReturns();
      }
    }
  }

  /** Does what a flight's pilot asks for. */
  private void follow(WorkedFlight flight) {
    int nowS = day.nowS();
    if (flight.isReadyAt(nowS)) {
      if (flight.style != Style.READY || isCleared(flight)) {
        flight.leave(day.nowS(), flight.id.isEmpty() ? null : entered(flight));
      }
    } else if (flight.id.isEmpty()) {
      if (flight.leftS != null && nowS > flight.leftS + SCRAMBLE_DECLARED_S) {
        declareScramble(flight);
      }
    } else if (flight.asksToReturn(nowS)) {
      change(flight, FlightChange.RETURN);
    } else if (flight.landedS != null
        && nowS > flight.landedS + flight.endAfterS
        && done.add("end " + flight.id)) {
      press(new NoticeRequest.ChangeState(flight.id, NoticeStatus.ENDED));
    }
  }

  /** Checks a change in flight and accepts it at once. Returns whether it was declared. */
  private boolean change(WorkedFlight flight, FlightChange change) {
    return press(new NoticeRequest.ChangeInFlight(flight.id, change))
        && awaitAnswer(flight)
            .filter(
                it -> press(new NoticeRequest.AcceptTakeOff(flight.id, TakeOffChoice.NOW, it.id())))
            .isPresent();
  }

  /** Presses Ready, and returns whether the aircraft leaves. Without an option, it does. */
  private boolean isCleared(WorkedFlight flight) {
    press(new NoticeRequest.Ready(flight.id));
    Optional<TakeOffAnswer> answer = awaitAnswer(flight);
    TakeOffOption option =
        answer.stream()
            .flatMap(each -> each.options().stream())
            .filter(
                each -> !day.isDense || day.secondOf(each.at()) - day.nowS() <= DENSE_WAIT_MAX_S)
            .findFirst()
            .orElse(null);
    if (option == null) {
      press(new NoticeRequest.ChangeState(flight.id, NoticeStatus.ACTIVATED));
    } else if (!press(
        new NoticeRequest.AcceptTakeOff(flight.id, option.choice(), answer.orElseThrow().id()))) {
      flight.holdS = day.nowS() + 30;
      return false;
    } else if (option.choice() == TakeOffChoice.WAIT) {
      flight.holdS = day.secondOf(option.at()) + 10;
      return false;
    } else {
      flight.raisedFt += option.feet();
    }
    day.settle();
    return true;
  }

  private Optional<TakeOffAnswer> awaitAnswer(WorkedFlight flight) {
    for (int i = 0; i < 15; i++) {
      Optional<TakeOffAnswer> answer = api().departures().takeOff(flight.id).map(TakeOff::answer);
      if (answer.filter(each -> each.result() != TakeOffResult.CHECKING).isPresent()) {
        return answer;
      }
      day.advance(WorkedDay.STEP_S);
    }
    return Optional.empty();
  }

  /** Takes this room's next step in a conflict, and returns whether there was one. */
  private boolean resolve(Conflict conflict) {
    var proposal = conflict.proposal();
    if (proposal != null && proposal.state() == ArrangementState.PROPOSED) {
      return conflict.awaitsOurAgreement()
          && done.add(proposal.id())
          && press(new ArrangementRequest.Decide(proposal.id(), ArrangementRequest.Step.AGREE));
    }
    String message =
        conflict.toMove().equals(party) ? conflict.messageId() : conflict.counterMessageId();
    if (message == null
        || !isExact(conflict)
        || conflict.arranged()
        || day.secondOf(conflict.overlapEnd()) < day.nowS()) {
      return false;
    }
    if (conflict.unresolvable()) {
      return day.isDense
          && conflict.toMove().equals(party)
          && done.add("arrange " + message)
          && api()
              .conflicts()
              .arrangementDraft(conflict.reference())
              .filter(draft -> press(DayArrangements.proposal(conflict, draft)))
              .isPresent();
    }
    if (!done.add(message)) {
      return false;
    }
    WorkedFlight flight = day.flightOf(conflict.ownEntity()).orElseThrow();
    var found = flight.leftS == null ? api().planner().findMoves(flight.id) : null;
    if (found == null || found.moves().isEmpty()) {
      press(new MessageRequest.Answer(message, AnswerWord.UNABLE, ""));
      return day.isDense;
    }
    var move = found.moves().getFirst();
    if (press(
        new NoticeRequest.Shift(
            flight.id, move.feet(), move.seconds(), message, found.version(), null))) {
      flight.raisedFt += move.feet();
      day.settle();
      readPlannedTime(flight);
    }
    return true;
  }

  /** Presses what a card offers, once it has been listed for a while. */
  private void act(TodoItem item) {
    if (day.nowS() - listedSinceS.getOrDefault(item.key(), 0) < NOTICE_S) {
      return;
    }
    if (item.subject() instanceof LateFlight late) {
      if (isHeeded(late.entity()) && done.add(item.key())) {
        press(
            new NoticeRequest.Retime(
                late.entity(), late.seconds(), late.version(), late.stay(), null));
      }
    } else if (item.kind() == ItemKind.ARRANGEMENT_FOR_PILOT && !item.sounds()) {
      press(new TodoRequest.AcknowledgeItems(List.of(item.key()), "duty", "Duty officer"));
    } else if (item.subject() instanceof StripViews.AircraftStrip strip) {
      if (strip.offer() == NoticeStatus.ACTIVATED
          && strip.flight() != null
          && isHeeded(strip.flight().entity())
          && done.add(item.key())) {
        press(new NoticeRequest.ChangeState(strip.flight().entity(), NoticeStatus.ACTIVATED));
      }
    } else if (item.subject() instanceof StripViews.AircraftDanger danger
        && danger.flight() != null
        && day.isDense) {
      WorkedFlight flight = day.flightOf(danger.flight()).orElseThrow();
      flight.correct(day.nowS());
      if (danger.proposal() == NoticeStatus.NONCONFORMING
          && done.add(item.key())
          && !change(flight, FlightChange.AS_FLOWN)) {
        press(new NoticeRequest.ChangeState(danger.flight(), NoticeStatus.NONCONFORMING));
      }
    }
  }

  /** Reports each flight that is back on its plan. */
  private void reportReturns() {
    for (var each : api().ownAircraft().conformance()) {
      if (each.noticeState() == NoticeStatus.NONCONFORMING
          && each.proposal() == NoticeStatus.ACTIVATED
          && day.nowS()
                  - listedSinceS.computeIfAbsent(each.entity() + each.since(), _ -> day.nowS())
              > NOTICE_S) {
        press(new NoticeRequest.ChangeState(each.entity(), NoticeStatus.ACTIVATED));
      }
    }
  }

  private boolean isHeeded(String flightId) {
    return day.flightOf(flightId).filter(each -> each.style != Style.IGNORED).isPresent();
  }

  private List<Conflict> conflicts() {
    return api().conflicts().conflicts(false);
  }

  private static boolean isExact(Conflict conflict) {
    return conflict.certainty() == Certainty.EXACT;
  }

  private EnteredFlight entered(WorkedFlight flight) {
    var notices = api().notices();
    return notices
        .enteredFlight(flight.id, notices.notice(flight.id).orElseThrow().version())
        .orElseThrow();
  }
}
