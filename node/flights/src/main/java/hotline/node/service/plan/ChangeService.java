package hotline.node.service.plan;

import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.FlightChangeStore;
import hotline.node.service.change.InFlightAmendments;
import hotline.node.service.change.InFlightAmendments.Option;
import hotline.node.service.conflict.AcceptedConflicts;
import hotline.node.service.conflict.ArrangedFlights;
import hotline.node.service.conflict.ArrangedFlights.Binding;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.follow.TakeOffList;
import hotline.node.service.guidance.ChangePhrases;
import hotline.node.service.guidance.SpokenPlaces;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.WaitingNotices;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The {@link Clearance} of a change of a sortie that is flying. The answers are those of {@link
 * TakeOffService}, but a change is never refused for a conflict that the officer has been shown.
 * This class is thread-safe.
 */
public final class ChangeService {
  private static final long MINUTE_US = 60_000_000;
  private static final int WAIT_MINUTES_MAX = 15;

  /** Each enquiry about a later time shows another party a further choice. */
  private static final int ENQUIRIES_MAX = 3;

  /** The keys of the options that make a change although it is not free. */
  private static final Set<String> REGARDLESS_KEYS =
      Set.of("change.do.anyway", "as-flown.do.anyway");

  private final TrafficSurvey.Factory node;
  private final TakeOffService takeOffs;
  private final AcceptedConflicts accepted;
  private final InFlightAmendments amendments;
  private final TakeOffList list;

  public ChangeService(
      FlightAdvisor advisor,
      TakeOffService takeOffs,
      NoticeService notices,
      PlanningService planning,
      TakeOffList list,
      AcceptedConflicts accepted) {
    node = advisor.surveyFactory();
    this.takeOffs = takeOffs;
    this.accepted = accepted;
    amendments =
        new InFlightAmendments(node.context(), node.store(), notices, planning, node.flown());
    this.list = list;
  }

  boolean hasStayToLeave(Notice flight) {
    return amendments.hasStayToLeave(flight, nowUs(), node.terms());
  }

  Clearance clearanceOf(NoticeRequest.ChangeInFlight request) {
    return new Clearance() {
      @Override
      public TakeOffAnswer check(Notice flight) {
        return answer(flight, request);
      }

      @Override
      public Optional<Supplier<Reply>> confirm(
          Notice flight, TakeOffList.Shown shown, TakeOffOption chosen) {
        return confirmChange(flight, request, shown, chosen);
      }

      @Override
      public boolean mayQueue() {
        return true;
      }
    };
  }

  private long nowUs() {
    return Micros.fromInstant(node.context().clock().instant());
  }

  private TakeOffAnswer answer(Notice flight, NoticeRequest.ChangeInFlight request) {
    Terms terms = node.terms();
    long nowUs = nowUs();
    Option now = amendments.optionAt(flight, request, nowUs, nowUs, terms);
    var check = new ChangeCheck(node, flight);
    ChangeCheck.Result result = check.enquireAndCheck(now);
    Option later =
        result.obstacles().isEmpty() ? null : findWait(flight, request, check, nowUs).orElse(null);
    TakeOffResult outcome =
        result.isFree() && !result.isSuspended()
            ? TakeOffResult.NO_KNOWN_CONFLICT
            : later != null
                ? TakeOffResult.WAIT
                : result.obstacles().isEmpty() ? TakeOffResult.NOT_KNOWN : TakeOffResult.NO_MOVE;
    List<Sentence> reasons = new ArrayList<>();
    if (now.instruction() != null) {
      reasons.add(
          Sentence.of(
              "change.checked",
              ChangePhrases.summarise(now.instruction(), SpokenPlaces.in(node.context()))));
    }
    reasons.addAll(now.findings());
    reasons.addAll(now.details());
    reasons.addAll(TakeOffAnswers.firstFew(check.describe(result.obstacles())));
    reasons.addAll(result.gaps());
    boolean followsTrack = request.change() == FlightChange.AS_FLOWN;
    if (followsTrack && !now.airspace().isBroad()) {
      reasons.add(Sentence.of("as-flown.reveals"));
    }
    if (followsTrack && flight.state() == NoticeState.NONCONFORMING) {
      reasons.add(Sentence.of("as-flown.returns"));
    }
    Set<Sentence> cautions = new LinkedHashSet<>();
    cautions.add(node.traffic().name("plan.caution.remains", result.remaining().stream()));
    cautions.addAll(check.describeEndings(now));
    if (followsTrack
        && (!check.arrangementsEndedBy(now).isEmpty()
            || node.traffic().arranged().hasEndedArrangement(flight.entity()))) {
      cautions.add(Sentence.of("as-flown.arrangement"));
    }
    cautions.addAll(node.dangers().cautionsFor(check.declaredOn(now), terms));
    cautions.add(check.warnOfMissedRendezvous());
    List<TakeOffOption> options = new ArrayList<>();
    if (later != null) {
      Sentence words = Sentence.of("change.do.wait", TakeOffAnswers.minuteOf(later.atUs()));
      options.add(toView(TakeOffChoice.WAIT, later, words));
      cautions.addAll(check.describeEndings(later));
      cautions.addAll(node.dangers().cautionsFor(check.declaredOn(later), terms));
      cautions.addAll(cautionsFor(flight, later, check.check(later), words));
    }
    Sentence atOnce =
        followsTrack
            ? Sentence.of(result.isFree() ? "as-flown.do" : "as-flown.do.anyway")
            : Sentence.of(result.isFree() ? "change.do.now" : "change.do.anyway");
    options.add(toView(TakeOffChoice.NOW, now, atOnce));
    cautions.addAll(cautionsFor(flight, now, result, atOnce));
    cautions.removeIf(Sentence::isEmpty);
    Sentence headline =
        switch (outcome) {
          case WAIT ->
              Sentence.of(
                  "take-off.result.wait",
                  TakeOffAnswers.minuteOf(Objects.requireNonNull(later).atUs()));
          case NO_MOVE -> Sentence.of("change.result.conflict");
          case NOT_KNOWN -> Sentence.of("take-off.result.not-known");
          default ->
              !result.remaining().isEmpty()
                  ? Sentence.of("change.result.nothing-new")
                  : Sentence.of(
                      cautions.isEmpty() ? "take-off.result.clear" : "take-off.result.cautions");
        };
    var answer =
        new TakeOffAnswer(
            takeOffs.nextAnswerId(),
            Micros.toInstant(nowUs),
            outcome,
            headline,
            reasons,
            List.copyOf(cautions),
            options);
    list.showChange(
        flight.versionRef(), answer, request, check.flownOn(now), check.shownStartsUsOf(result));
    return answer;
  }

  private static TakeOffOption toView(TakeOffChoice choice, Option option, Sentence words) {
    return new TakeOffOption(choice, Micros.toInstant(option.atUs()), 0, option.amends(), words);
  }

  private List<Sentence> cautionsFor(
      Notice flight, Option option, ChangeCheck.Result result, Sentence words) {
    List<Sentence> cautions = new ArrayList<>(amendments.cautionsFor(flight, option, node.terms()));
    FlightChangeStore.Changes phrase = amendments.changesAfter(flight, option);
    if (!phrase.cancelled().isEmpty()) {
      SpokenPlaces places = SpokenPlaces.in(node.context());
      List<Sentence> told =
          phrase.cancelled().stream().map(each -> ChangePhrases.summarise(each, places)).toList();
      cautions.add(
          Sentence.of(
              "change.caution.cancels",
              Sentence.join(", ", told),
              ChangePhrases.summarise(phrase, places)));
    }
    if (option.amends() && option.airspace().isBroad()) {
      cautions.add(Sentence.of("change.caution.reveals", words));
    }
    if (result.blocksConflict()) {
      cautions.add(Sentence.of("take-off.caution.blocks", words));
    }
    if (option.amends()
        && DeclaredExtents.isRefusedBySuspension(
            node.context(), flight, option.airspace().declared(), node.terms())) {
      cautions.add(Sentence.of("change.caution.suspended"));
    }
    return cautions;
  }

  /** Returns the change at the first whole minute at which it is free. A diversion never waits. */
  private Optional<Option> findWait(
      Notice flight, NoticeRequest.ChangeInFlight request, ChangeCheck check, long nowUs) {
    if (!Set.of(FlightChange.LEVEL, FlightChange.LEAVE, FlightChange.RETURN)
        .contains(request.change())) {
      return Optional.empty();
    }
    long firstUs = MINUTE_US * Math.ceilDiv(nowUs + MINUTE_US, MINUTE_US);
    int enquiries = 0;
    for (long atUs = firstUs;
        atUs <= nowUs + WAIT_MINUTES_MAX * MINUTE_US && enquiries < ENQUIRIES_MAX;
        atUs += MINUTE_US) {
      Option option;
      try {
        option = amendments.optionAt(flight, request, nowUs, atUs, node.terms());
      } catch (BadInput _) {
        // The leg or the stay has ended by then.
        break;
      }
      ChangeCheck.Result result = check.check(option);
      if (result.obstacles().isEmpty() && !result.isFree() && !option.airspace().isBroad()) {
        enquiries++;
        result = check.enquireAndCheck(option);
      }
      if (result.isFree()) {
        return Optional.of(option);
      }
    }
    return Optional.empty();
  }

  private Optional<Supplier<Reply>> confirmChange(
      Notice flight,
      NoticeRequest.ChangeInFlight change,
      TakeOffList.Shown listed,
      TakeOffOption chosen) {
    TakeOffAnswer shown = listed.answer();
    Terms terms = node.terms();
    long nowUs = nowUs();
    boolean waits = chosen.choice() == TakeOffChoice.WAIT;
    long atUs = waits ? Math.max(nowUs, Micros.fromInstant(chosen.at())) : nowUs;
    Option option = amendments.optionAt(flight, change, nowUs, atUs, terms);
    var check = new ChangeCheck(node, flight);
    boolean wasShownFree = waits || !REGARDLESS_KEYS.contains(chosen.words().key());
    if ((option.amends() && !chosen.amends() && option.airspace().isBroad())
        || !shown.reasons().containsAll(option.findings())
        || !shown.cautions().containsAll(check.describeEndings(option))
        || (wasShownFree
            && !(check.enquireAndCheck(option).isFree()
                && shown
                    .cautions()
                    .containsAll(node.dangers().cautionsFor(check.declaredOn(option), terms))))) {
      return Optional.empty();
    }
    List<NoticeRef> named =
        option.amends() && !wasShownFree
            ? check.flightsAcceptedWith(listed.obstacleStartsUs(), option)
            : List.of();
    return Optional.of(() ->
        accepting(
            flight, named, () -> apply(flight, option, check.arrangementsEndedBy(option), terms)));
  }

  /**
   * Makes a change, and accepts its conflicts with the given flights. They are accepted first,
   * because the nodes can find them before the change returns.
   */
  private Reply accepting(Notice flight, List<NoticeRef> others, Supplier<Reply> change) {
    NoticeRef signed = WaitingNotices.latestVersionOf(node.context().outbox(), flight);
    var next = new NoticeRef(flight.entity(), signed.version() + 1);
    accepted.set(next, others);
    boolean isDone = false;
    try {
      Reply reply = change.get();
      isDone = reply.done();
      return reply;
    } finally {
      if (!isDone) {
        accepted.set(next, List.of());
      }
    }
  }

  /**
   * Makes a change, and ends the arrangements that it breaks unless the record shows that. A broad
   * flight's are ended first, because nothing else would reveal their end after a crash.
   */
  private Reply apply(Notice flight, Option option, List<Binding> broken, Terms terms) {
    ArrangedFlights arranged = node.traffic().arranged();
    boolean isHidden =
        option.airspace().isBroad()
            || DeclaredExtents.isRefusedBySuspension(
                node.context(), flight, option.airspace().declared(), terms);
    if (isHidden) {
      for (Binding each : broken) {
        Reply end = arranged.end(each);
        if (!end.done()) {
          return end;
        }
      }
    }
    Reply reply = amendments.apply(flight, option, terms);
    if (!isHidden && reply.state() == Reply.State.QUEUED) {
      // If this fails, the amendment still ends the arrangement once it is recorded.
      broken.forEach(arranged::end);
    }
    return reply;
  }
}
