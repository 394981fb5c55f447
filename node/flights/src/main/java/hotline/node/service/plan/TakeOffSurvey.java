package hotline.node.service.plan;

import hotline.alarms.TitleNames;
import hotline.api.RefusedException;
import hotline.api.input.RoundedLevels;
import hotline.flight.BlindSpot;
import hotline.flight.Departure;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.GridBlocks;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.TakeOffCheck;
import hotline.flight.Timing;
import hotline.flight.Unexamined;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.details.DetailLoop;
import hotline.node.message.PlaceText;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.service.flown.LinkedFlights;
import hotline.planner.Displacement;
import hotline.planner.PlanningProblem;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Prepares one {@link TakeOffCheck}, and words what it finds. It sends nothing unless {@link
 * #enquire} is called. This class is not thread-safe.
 */
final class TakeOffSurvey {
  final Notice flight;
  final Departure departure;
  final Departure.Option now;
  final Terms terms;

  /** The flights that continue this one under its call sign, and from which it must not be torn. */
  final List<NoticeRef> followers;

  private final TrafficSurvey.Factory node;
  private final TrafficSurvey survey;
  private final MovableFlight stored;
  private final MovableFlight retimed;
  private final SortedMap<NoticeRef, Extents> ownExtents;

  /** The reasons why no route can be called clear, beyond those that the traffic has. */
  private final List<BlindSpot> gaps = new ArrayList<>();

  /** Reads the stored answers of the other parties. */
  TakeOffSurvey(
      TrafficSurvey.Factory node, Notice flight, Departure departure, Departure.Option now) {
    this.node = node;
    this.flight = flight;
    this.departure = departure;
    this.now = now;

    survey = node.newSurvey(false);
    terms = survey.terms();
    ownExtents = node.flown().extentsByNotice();
    ownExtents.keySet().removeIf(each -> each.entity().equals(flight.entity()));
    ownExtents.put(flight.versionRef(), new Extents(flight.extents()));
    followers =
        LinkedFlights.among(ownExtents, node.store()).stream()
            .flatMap(group ->
                group.stream().dropWhile(each -> !each.equals(flight.versionRef())).skip(1))
            .toList();
    stored = MovableFlight.load(flight, node);
    retimed =
        new MovableFlight(
            stored.flown().with(now.airspace(), Timing.DECLARED),
            flight,
            new Displacement(stored.offset().feet(), 0),
            followers.isEmpty() ? stored.locks() : FlightLocks.BOTH,
            stored.entered(),
            stored.awaitsPermission(),
            stored.readAtUs(),
            /* isAirborne= */ false);
    survey.addFlightWithoutEnquiry(retimed);
  }

  /**
   * Asks the other parties about an exact flight, as the check of a new flight does. An enquiry for
   * a broad flight would reveal when it is ready, so none is sent.
   */
  void enquire() {
    if (!now.airspace().isBroad()) {
      try {
        survey.addFlightRetryingOnRateLimit(retimed);
      } catch (RefusedException e) {
        gaps.add(BlindSpot.ofFlights(e.reply().sentence()));
      }
    }
  }

  /** Returns the check against everything that is known at present. */
  TakeOffCheck newCheck() {
    PlanningProblem<NoticeRef> rules = survey.toPlanningProblemForSearch(ownExtents);
    return checkAgainst(survey.traffic(), rules);
  }

  /** Returns the check against everything that is known about the take-offs of the next hour. */
  TakeOffCheck newCheckOfNextHour() {
    Extents reach =
        Extents.enclosingWithMinima(now.airspace().declared(), terms.minima(), terms.granularity())
            .widenedForShifts(
                0, FlightDelay.DELAY_MAX_US + GridBlocks.PERIOD_STEP_US, terms.granularity());
    return checkAgainst(
        node.traffic().within(reach.list(), terms), survey.toPlanningProblemForSearch(ownExtents));
  }

  /**
   * Returns the flight at a time beyond the limits, if it is known to be clear there. Like the
   * board, this asks only about the airspace that the amendment would declare.
   */
  Optional<Departure.Option> confirmLaterTime(long takeOffUs) {
    Departure.Option option =
        newCheckOfNextHour().toleratingOwnFlights().laterOption(takeOffUs).orElse(null);
    if (option == null) {
      return Optional.empty();
    }
    if (option.amends()) {
      node.newSurvey(false).addFlightRetryingOnRateLimit(retimed.fixedAt(option.airspace()));
    }
    TakeOffCheck check = newCheckOfNextHour().toleratingOwnFlights();
    return check.laterOption(takeOffUs).filter(check::isKnown);
  }

  /** Names the own flights that an option meets in a climb or descent. */
  Sentence describeOwnMeetings(TakeOffCheck check, Departure.Option option) {
    List<Sentence> names =
        check.ownMeetingsOf(option).stream()
            .map(each -> MoveCautions.nameOf(each.ref(), node))
            .sorted(Comparator.comparing(Sentence::toString))
            .toList();
    String key = names.size() == 1 ? "take-off.caution.own" : "take-off.caution.own.several";
    return names.isEmpty() ? Sentence.EMPTY : Sentence.of(key, Sentence.join(", ", names));
  }

  /** Names each place at which an option newly meets an own flight. */
  List<Sentence> describeNewPlaces(Departure.Option option) {
    return MoveCautions.describeMeetings(
        Map.of(retimed.ref(), retimed.flown().with(option.airspace())), survey.traffic(), node);
  }

  private TakeOffCheck checkAgainst(KnownTraffic traffic, PlanningProblem<NoticeRef> rules) {
    return new TakeOffCheck(
        departure,
        now,
        rules,
        new TakeOffCheck.Knowledge(
            traffic.withBlindSpots(gaps),
            retimed.flown(),
            survey.levels().checkOf(retimed.ref()).changesToOwnLevels()));
  }

  /** Returns whether a flight is known to be in the air. */
  boolean isFlying(NoticeRef other) {
    return find(other).map(each -> node.flown().phaseOf(each).mayHaveLeft()).orElse(true);
  }

  private Optional<Notice> find(NoticeRef other) {
    return node.context().read(state -> state.notices().findLive(other.entity()));
  }

  /**
   * Returns whether a take-off now is clear of everything but the flights that are arranged or were
   * recorded later.
   */
  boolean isClearOfEarlierEntries(TakeOffCheck check) {
    Unexamined unexamined = check.gapsOf(now).apartFromSuspension();
    return unexamined.blindSpots().isEmpty()
        && Stream.concat(
                check.toleratingOwnFlights().obstaclesOf(now).stream(),
                unexamined.flights().stream())
            .filter(each -> arrangementFor(each).isEmpty())
            .allMatch(each ->
                each.source().notice() != null
                    && !each.source().party().equals(flight.party())
                    && find(each.source().flight())
                        .filter(
                            it -> it.index() > flight.index() && it.state() == NoticeState.ACCEPTED)
                        .isPresent());
  }

  /** Describes the arrangements that cover flights in the way of a take-off now. */
  List<Sentence> describeArrangements(TakeOffCheck check) {
    return check.obstaclesOf(now).stream()
        .flatMap(each -> arrangementFor(each).stream())
        .distinct()
        .toList();
  }

  /** Returns whether something is in the way of a take-off now, and all of it is arranged. */
  boolean isArranged(TakeOffCheck check) {
    List<Finding> inTheWay = check.toleratingOwnFlights().obstaclesOf(now);
    return !inTheWay.isEmpty()
        && check.isKnown(now)
        && inTheWay.stream().allMatch(each -> arrangementFor(each).isPresent());
  }

  /** An arrangement does not cover a flight at another time than the one that it has declared. */
  private Optional<Sentence> arrangementFor(Finding finding) {
    return finding.isDeclaredConflict()
        ? node.traffic()
            .arranged()
            .describeIfItHolds(
                flight.entity(), List.copyOf(now.airspace().declared()), finding.source().flight())
        : Optional.empty();
  }

  /** Names the dangers near the route that the check cannot compare with it. */
  List<Sentence> describeDangers() {
    return node.dangers().cautionsFor(retimed.flown(), terms);
  }

  /** Returns the caution that an option moves the flight away from an intended meeting, if any. */
  Sentence warnOfMissedRendezvous(Departure.Option option) {
    FlownFlight planned = stored.flown();
    return option.feet() == 0 && option.takeOffUs() == departure.plannedUs()
        ? Sentence.EMPTY
        : MoveCautions.warnOfMissedRendezvous(
            planned.ref(),
            survey
                .traffic()
                .compare(planned, 0, each -> each.kind() == Kind.INTENDED)
                .findingsAfter(0)
                .stream(),
            node);
  }

  /** Says why a take-off now cannot be called clear, apart from what is in its way. */
  List<Sentence> describeGaps(TakeOffCheck check) {
    Unexamined unexamined = check.gapsOf(now);
    List<Sentence> all =
        new ArrayList<>(unexamined.blindSpots().stream().map(BlindSpot::reason).toList());
    List<Finding> unknown = unexamined.flights();
    if (now.airspace().isBroad()) {
      unknown.stream()
          .map(each -> each.source().party())
          .distinct()
          .sorted()
          .forEach(each -> all.add(Sentence.of("take-off.why.not-asked", TitleNames.party(each))));
    } else if (gaps.isEmpty()) {
      all.add(node.traffic().name("board.why.not-known", unknown.stream()));
    }
    all.removeIf(Sentence::isEmpty);
    return all;
  }

  /** Names what is in the way of a take-off now, once for each flight or keep-out. */
  List<Sentence> describeObstacles(List<Finding> inTheWay) {
    Map<KnownTraffic.Source, Sentence> named = new LinkedHashMap<>();
    inTheWay.stream()
        .sorted(
            Comparator.comparing((Finding each) -> each.kind() != Kind.KEEP_OUT)
                .thenComparing(each -> !each.isDeclaredConflict()))
        .forEachOrdered(each -> named.computeIfAbsent(each.source(), _ -> describe(each)));
    return new ArrayList<>(named.values());
  }

  private Sentence describe(Finding finding) {
    Sentence name = node.traffic().nameOf(finding.source());
    if (finding.kind() == Kind.KEEP_OUT) {
      return Sentence.of("obstacle.crosses", name);
    }
    var identifier = new TitleNames.Identifier(name.toString());
    if (finding.kind() == Kind.OWN_FLIGHT) {
      return Sentence.of("take-off.why.own", identifier);
    }
    NoticeRef other = finding.source().flight();
    return DetailLoop.findConflict(
            retimed.ref(),
            now.airspace().flown().volumes(),
            other,
            node.traffic().disclosedVolumes(other),
            terms)
        .filter(_ -> finding.isDeclaredConflict())
        .map(each ->
            Sentence.of(
                "take-off.why.other",
                identifier,
                new TitleNames.Identifier(
                    RoundedLevels.anywhere(PlaceText.describeBand(each.heights()))),
                Micros.toInstant(each.times().startUs())))
        .orElseGet(() -> Sentence.of("take-off.why.held", identifier));
  }
}
