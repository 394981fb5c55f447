package hotline.node.service.plan;

import hotline.alarms.TitleNames;
import hotline.api.query.PermissionApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.LineAction;
import hotline.api.view.Permissions;
import hotline.api.view.PlanViews;
import hotline.flight.Departure.Option;
import hotline.flight.TakeOffCheck;
import hotline.flight.TakeOffCheck.Outcome;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.service.common.LevelWarnings;
import hotline.node.service.common.ViewContext;
import hotline.node.service.conflict.ArrangedFlights;
import hotline.node.service.declare.TakeOffAmendments;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.NoticeService;
import hotline.text.Sentence;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Words the result of a take-off check, and offers those of its options that the record would
 * accept. This class is thread-safe.
 */
final class TakeOffAnswers {
  static final int OBSTACLES_NAMED_MAX = 3;

  /** The key of the option that notes a take-off without checking it again. */
  static final String REGARDLESS_KEY = "take-off.do.anyway";

  private static final DateTimeFormatter MINUTE_FORMAT =
      DateTimeFormatter.ofPattern("HH:mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final ViewContext context;
  private final NoticeService notices;
  private final PermissionApi permissions;
  private final TakeOffAmendments amendments;
  private final ArrangedFlights arranged;

  /** Begins at the time of the start, so that a page from before a restart names no answer. */
  private final AtomicLong lastId;

  private record Candidate(TakeOffChoice choice, Option option, Sentence words) {}

  TakeOffAnswers(
      ViewContext context,
      NoticeService notices,
      PermissionApi permissions,
      TakeOffAmendments amendments,
      ArrangedFlights arranged) {
    this.arranged = arranged;
    this.context = context;
    this.notices = notices;
    this.permissions = permissions;
    this.amendments = amendments;
    lastId = new AtomicLong(context.clock().millis());
  }

  long nextId() {
    return lastId.incrementAndGet();
  }

  /** Returns what is known to be in the way while the other parties are being asked. */
  TakeOffAnswer preliminary(TakeOffSurvey survey) {
    return new TakeOffAnswer(
        nextId(),
        context.clock().instant(),
        TakeOffResult.CHECKING,
        Sentence.of("take-off.result.checking"),
        firstFew(survey.describeObstacles(survey.newCheck().obstaclesOf(survey.now))),
        List.of(),
        List.of());
  }

  /** Returns the answer that is shown while an accepted take-off waits for the record. */
  TakeOffAnswer awaitingRecord() {
    return new TakeOffAnswer(
        nextId(),
        context.clock().instant(),
        TakeOffResult.CHECKING,
        Sentence.of("take-off.result.checking"),
        List.of(Sentence.of("take-off.queued")),
        List.of(),
        List.of());
  }

  TakeOffAnswer complete(TakeOffSurvey survey, TakeOffCheck check) {
    TakeOffCheck.Answer answer = check.answer();
    boolean isArranged =
        survey.isArranged(check)
            && arranged.brokenBy(survey.flight.entity(), survey.now.airspace()).isEmpty();
    if (isArranged) {
      // The arrangement needs no wait or other level, and the latter would end it.
      answer =
          new TakeOffCheck.Answer(
              Outcome.NO_KNOWN_CONFLICT, answer.inTheWay(), Optional.empty(), Optional.empty());
    }
    List<Sentence> reasons = firstFew(survey.describeObstacles(answer.inTheWay()));
    // A flight in a suspension is offered what the rules accept, but is not called clear.
    Outcome outcome =
        answer.outcome() == Outcome.NO_KNOWN_CONFLICT
                && !isArranged
                && check.gapsOf(survey.now).isSuspended()
            ? Outcome.NOT_KNOWN
            : answer.outcome();
    switch (outcome) {
      case NO_KNOWN_CONFLICT ->
          reasons.add(
              Sentence.of(
                  isArranged
                      ? "take-off.why.arranged"
                      : check.obstaclesOf(survey.now).isEmpty()
                          ? "take-off.why.clear"
                          : "take-off.why.only-own"));
      case NOT_KNOWN -> reasons.addAll(survey.describeGaps(check));
      case NO_MOVE -> reasons.add(Sentence.of("take-off.why.no-move"));
      case WAIT, OTHER_LEVEL -> {}
    }
    List<Sentence> cautions = new ArrayList<>(survey.describeDangers());
    cautions.addAll(survey.describeArrangements(check));
    notices
        .lives()
        .takeOffOf(survey.flight)
        .ifPresent(at -> cautions.add(Sentence.of("take-off.caution.left", at)));
    cautions.add(LevelWarnings.of(survey.now.airspace().flown(), context, survey.terms));
    if (!survey.followers.isEmpty()
        && (survey.now.amends() || answer.outcome() == Outcome.NO_MOVE)) {
      List<String> references = survey.followers.stream().map(PlanText::shortReference).toList();
      cautions.add(Sentence.of("take-off.why.linked", references));
    }
    List<TakeOffOption> options = new ArrayList<>();
    List<Candidate> candidates = candidatesOf(survey, check, answer);
    boolean waitsBehind =
        answer.outcome() == Outcome.NO_MOVE
            && candidates.stream().anyMatch(each -> each.choice() == TakeOffChoice.WAIT);
    if (answer.outcome() == Outcome.NO_MOVE && survey.followers.isEmpty()) {
      addLaterTime(survey, candidates, reasons);
    }
    for (Candidate each : candidates) {
      Option option = each.option();
      if (!isAcceptedByRecord(survey, each)) {
        cautions.add(Sentence.of("take-off.caution.refused", each.words()));
      } else if (survey.followers.isEmpty() || !option.amends()) {
        if (waitsBehind && each.choice() == TakeOffChoice.WAIT) {
          cautions.add(Sentence.of("take-off.caution.behind", each.words()));
        } else if (!check.ownMeetingsOf(option).isEmpty()) {
          cautions.add(survey.describeOwnMeetings(check, option));
          cautions.addAll(survey.describeNewPlaces(option));
        }
        cautions.addAll(cautionsFor(survey, check, each));
        cautions.add(survey.warnOfMissedRendezvous(option));
        options.add(
            new TakeOffOption(
                each.choice(),
                Micros.toInstant(option.takeOffUs()),
                option.feet(),
                option.amends(),
                each.words()));
      }
    }
    cautions.removeIf(Sentence::isEmpty);
    return new TakeOffAnswer(
        nextId(),
        context.clock().instant(),
        isArranged ? TakeOffResult.ARRANGED : TakeOffResult.valueOf(outcome.name()),
        isArranged
            ? Sentence.of("arrangement.not-clear")
            : outcome == Outcome.NO_KNOWN_CONFLICT && !cautions.isEmpty()
                ? Sentence.of("take-off.result.cautions")
                : headlineOf(survey.flight, outcome, answer),
        List.copyOf(reasons),
        cautions.stream().distinct().toList(),
        List.copyOf(options));
  }

  /** Adds the next time beyond the limits that has no known conflict, from the stored answers. */
  private static void addLaterTime(
      TakeOffSurvey survey, List<Candidate> candidates, List<Sentence> reasons) {
    TakeOffCheck check = survey.newCheckOfNextHour();
    check
        .findLaterTime()
        .or(check.toleratingOwnFlights()::findLaterTime)
        .ifPresentOrElse(
            later -> {
              reasons.add(
                  Sentence.of(
                      check.isKnown(later) ? "take-off.why.later" : "take-off.why.later-not-known",
                      minuteOf(later)));
              // A wait behind the flights in the air is shorter, and an answer offers only one
              // wait.
              if (candidates.stream().noneMatch(each -> each.choice() == TakeOffChoice.WAIT)) {
                candidates.addFirst(
                    new Candidate(
                        TakeOffChoice.WAIT,
                        later,
                        Sentence.of("take-off.do.wait", minuteOf(later))));
              }
            },
            () -> reasons.add(Sentence.of("take-off.why.no-later")));
  }

  static List<Sentence> firstFew(List<Sentence> obstacles) {
    List<Sentence> named = new ArrayList<>(obstacles.stream().limit(OBSTACLES_NAMED_MAX).toList());
    if (obstacles.size() > named.size()) {
      named.add(Sentence.of("take-off.why.more", obstacles.size() - named.size()));
    }
    return named;
  }

  private Sentence headlineOf(Notice flight, Outcome outcome, TakeOffCheck.Answer answer) {
    return switch (outcome) {
      case NO_KNOWN_CONFLICT -> Sentence.of("take-off.result.clear");
      case WAIT -> Sentence.of("take-off.result.wait", minuteOf(answer.later().orElseThrow()));
      case OTHER_LEVEL ->
          Sentence.of("take-off.result.level", levelOf(flight, answer.otherLevel().orElseThrow()));
      case NOT_KNOWN -> Sentence.of("take-off.result.not-known");
      case NO_MOVE -> Sentence.of("take-off.result.no-move");
    };
  }

  /** Returns the end of a wait, which is a whole minute, as it is passed to the pilot. */
  private static TitleNames.Identifier minuteOf(Option wait) {
    return minuteOf(wait.takeOffUs());
  }

  static TitleNames.Identifier minuteOf(long us) {
    return new TitleNames.Identifier(MINUTE_FORMAT.format(Micros.toInstant(us)));
  }

  /** Returns the level as it would be entered, or the change if the flight has several levels. */
  private Object levelOf(Notice flight, Option option) {
    return notices
        .enteredFlight(flight.entity().hex(), Math.toIntExact(flight.version()))
        .filter(each -> !each.levels().isEmpty() && hasOneLevel(each))
        .<Object>map(
            each -> new TitleNames.Identifier(MovedLevels.of(each.levels(), option.feet())))
        .orElseGet(
            () -> Sentence.of("take-off.other-level", PlanViews.describeMove(option.feet(), 0)));
  }

  private static boolean hasOneLevel(EnteredFlight flight) {
    EnteredSortie sortie = flight.sortie();
    return sortie == null
        || sortie.legs().stream().filter(Leg::isAirborne).map(Leg::level).distinct().count() == 1;
  }

  private List<Candidate> candidatesOf(
      TakeOffSurvey survey, TakeOffCheck check, TakeOffCheck.Answer answer) {
    List<Candidate> all = new ArrayList<>();
    boolean isClear = answer.outcome() == Outcome.NO_KNOWN_CONFLICT;
    if (isClear) {
      all.add(new Candidate(TakeOffChoice.NOW, survey.now, Sentence.of("take-off.do.now")));
    }
    (answer.outcome() == Outcome.NO_MOVE ? check.findWaitBehind(survey::isFlying) : answer.later())
        .ifPresent(each -> {
          Sentence words = Sentence.of("take-off.do.wait", minuteOf(each));
          all.add(new Candidate(TakeOffChoice.WAIT, each, words));
        });
    answer
        .otherLevel()
        .ifPresent(each -> {
          Sentence words = Sentence.of("take-off.do.level", levelOf(survey.flight, each));
          int place = answer.outcome() == Outcome.OTHER_LEVEL ? 0 : all.size();
          all.add(place, new Candidate(TakeOffChoice.LEVEL, each, words));
        });
    // An exact flight that leaves regardless is activated. A broad one must not be, but this node
    // still needs its real time.
    if (!isClear && survey.now.airspace().isBroad() && !survey.now.amends()) {
      all.add(new Candidate(TakeOffChoice.NOW, survey.now, Sentence.of(REGARDLESS_KEY)));
    }
    return all;
  }

  private boolean isAcceptedByRecord(TakeOffSurvey survey, Candidate candidate) {
    Option option = candidate.option();
    Permissions granted = permissions.forFlight(survey.flight.entity().hex());
    boolean activates =
        candidate.choice() != TakeOffChoice.WAIT
            && !option.airspace().isBroad()
            && survey.flight.state() == NoticeState.ACCEPTED;
    return (!activates || granted.allows(LineAction.ACTIVATE))
        && !(option.amends()
            && DeclaredExtents.isRefusedBySuspension(
                context, survey.flight, option.airspace().declared(), survey.terms));
  }

  private List<Sentence> cautionsFor(
      TakeOffSurvey survey, TakeOffCheck check, Candidate candidate) {
    Option option = candidate.option();
    List<Sentence> cautions =
        new ArrayList<>(arranged.cautionsFor(survey.flight.entity(), option.airspace()));
    if (!option.amends()) {
      return cautions;
    }
    if (option.airspace().isBroad()) {
      cautions.add(Sentence.of("take-off.caution.reveals", candidate.words()));
    }
    if (!check.conflictsOfAmendedBlocks(option).isEmpty()) {
      cautions.add(Sentence.of("take-off.caution.blocks", candidate.words()));
    }
    if (check.endsAtOpposedLevel(option.feet())) {
      cautions.add(Sentence.of("take-off.caution.opposed", levelOf(survey.flight, option)));
    }
    cautions.addAll(amendments.cautionsFor(survey.flight, survey.departure, option, survey.terms));
    return cautions;
  }
}
