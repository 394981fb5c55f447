package hotline.node.service.plan;

import hotline.alarms.TitleNames;
import hotline.api.RefusedException;
import hotline.flight.Departure;
import hotline.flight.FlownFlight;
import hotline.flight.FlownRoute;
import hotline.flight.TakeOffCheck;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.service.common.KeepOutCrossing;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.notice.LinkedFlights;
import hotline.node.service.notice.UntimelyFlight;
import hotline.planner.Displacement;
import hotline.planner.PlanningProblem;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Collects what this node knows for one {@link TakeOffCheck}, and words what is in the way. It
 * sends nothing unless {@link #enquire} is called. This class is not thread-safe.
 */
final class TakeOffSurvey implements TakeOffCheck.Surroundings {
  final Notice flight;
  final Departure departure;
  final Departure.Option now;
  final Terms terms;

  /** The flights that continue this one under its call sign, and from which it must not be torn. */
  final List<NoticeRef> followers;

  private final TrafficSurvey.Factory node;
  private final SigningContext context;
  private final TrafficSurvey survey;
  private final MovableFlight retimed;
  private final SortedMap<NoticeRef, Extents> ownExtents;
  private final List<KeepOutCrossing> keepOuts;
  private final Map<Notice, Extents> heldAirspace = new LinkedHashMap<>();

  /** The reasons why no route can be called clear. */
  private final List<Sentence> gaps;

  private boolean hasAllAnswers;

  /**
   * Reads the stored answers of the other parties.
   *
   * @param gaps the reasons why the record may lack flights
   */
  TakeOffSurvey(
      TrafficSurvey.Factory node,
      Notice flight,
      Departure departure,
      Departure.Option now,
      List<Sentence> gaps) {
    this.node = node;
    this.flight = flight;
    this.departure = departure;
    this.now = now;
    this.gaps = new ArrayList<>(gaps);
    context = node.context();
    survey = node.newSurvey(false);
    terms = survey.terms();
    ownExtents = OwnTraffic.extentsByNotice(context);
    ownExtents.keySet().removeIf(each -> each.entity().equals(flight.entity()));
    ownExtents.put(flight.versionRef(), new Extents(flight.extents()));
    followers =
        LinkedFlights.among(ownExtents, each -> node.store().label(each.entity())).stream()
            .flatMap(group ->
                group.stream().dropWhile(each -> !each.equals(flight.versionRef())).skip(1))
            .toList();
    MovableFlight stored = MovableFlight.load(flight, node);
    retimed =
        new MovableFlight(
            stored.ref(),
            asNotActivated(flight),
            now.airspace(),
            new Displacement(stored.offset().feet(), 0),
            followers.isEmpty() ? stored.locks() : FlightLocks.BOTH,
            stored.entered(),
            stored.awaitsPermission(),
            stored.readAtUs());
    survey.addFlightWithoutEnquiry(retimed);
    keepOuts = KeepOutCrossing.all(context, terms);
    for (UntimelyFlight each : UntimelyFlight.findHeld(context)) {
      if (!each.notice().entity().equals(flight.entity())
          && survey.canFlightReachExtents(stored.ref(), each.heldAirspace())) {
        heldAirspace.put(each.notice(), each.surroundings(terms));
      }
    }
  }

  /** An officer has said that the flight is on the ground, even if its blocks are activated. */
  private static Notice asNotActivated(Notice notice) {
    return new Notice(
        notice.entity(),
        notice.party(),
        notice.version(),
        NoticeState.ACCEPTED,
        notice.mode(),
        notice.category(),
        notice.extents(),
        notice.commitment(),
        notice.leaves(),
        notice.answers(),
        notice.release(),
        notice.saidUs(),
        notice.index(),
        notice.stateIndex(),
        notice.disputes());
  }

  /**
   * Asks the other parties about an exact flight, as the check of a new flight does. An enquiry for
   * a broad flight would reveal when it is ready, so none is sent.
   */
  void enquire() {
    if (!now.airspace().isBroad()) {
      try {
        survey.addFlightRetryingOnRateLimit(retimed);
        hasAllAnswers = true;
      } catch (RefusedException e) {
        gaps.add(e.reply().sentence());
      }
    }
  }

  /** Returns the check against everything that is known at present. */
  TakeOffCheck<NoticeRef> newCheck() {
    FlownFlight self = node.flown().along(flight.entity(), now.airspace().flown().volumes(), terms);
    Set<EntityId> exempt =
        node.flown().all(terms).stream()
            .filter(self::isExemptFrom)
            .map(FlownFlight::id)
            .collect(Collectors.toSet());
    PlanningProblem<NoticeRef> all = survey.toPlanningProblemForSearch(ownExtents);
    var traffic =
        new PlanningProblem<>(
            all.own().stream()
                .filter(
                    each -> each.id().equals(retimed.ref()) || !exempt.contains(each.id().entity()))
                .toList(),
            all.others(),
            all.minima(),
            all.limits(),
            all.nowUs(),
            all.restrictions());
    return new TakeOffCheck<>(retimed.ref(), departure, now, traffic, this);
  }

  /** Returns whether a flight has been activated, or is an own one with a measured delay. */
  boolean isFlying(NoticeRef other) {
    return node.flown().delaysUs().containsKey(other)
        || context
            .read(state -> state.notices().findLive(other.entity()))
            .filter(each -> each.state() == NoticeState.ACCEPTED)
            .isEmpty();
  }

  @Override
  public boolean obstruct(FlownRoute route) {
    return !obstaclesOf(route).isEmpty();
  }

  private List<Sentence> obstaclesOf(FlownRoute route) {
    List<Sentence> found = new ArrayList<>();
    for (KeepOutCrossing each : keepOuts) {
      if (each.isCrossedBy(route.volumes(), departure.nowUs())) {
        var name = context.keepOuts().nameOf(each.keepOut().id(), each.keepOut().party());
        found.add(Sentence.of("obstacle.crosses", name));
      }
    }
    heldAirspace.forEach((notice, surroundings) -> {
      if (UntimelyFlight.isEntered(surroundings, route.volumes(), terms)) {
        found.add(Sentence.of("take-off.why.held", nameOf(notice)));
      }
    });
    return found;
  }

  @Override
  public List<Long> changesToOwnLevels() {
    return survey.levels().checkOf(retimed.ref()).changesToOwnLevels();
  }

  @Override
  public boolean areKnownAlong(FlownRoute route) {
    return gaps.isEmpty()
        && (hasAllAnswers || (now.airspace().isBroad() && partiesYetToAnswer(route).isEmpty()));
  }

  /**
   * Returns the parties whose stored answers do not cover a route. An answer about the blocks
   * covers every route inside them, although the cells of the route's surroundings may reach beyond
   * it.
   */
  private List<String> partiesYetToAnswer(FlownRoute route) {
    List<Notice> unanswered = new ArrayList<>(unansweredAround(route));
    long shiftUs = route.startUs() - departure.airspace().flown().startUs();
    if (!unanswered.isEmpty()
        && departure.airspace().staysInBlocks(shiftUs, departure.nowUs())
        && departure.airspace().shiftedLocally(shiftUs).flown().volumes().equals(route.volumes())) {
      unanswered.retainAll(unansweredAround(FlownRoute.of(departure.airspace().declared())));
    }
    return unanswered.stream().map(Notice::party).distinct().sorted().toList();
  }

  private List<Notice> unansweredAround(FlownRoute route) {
    return node.enquiries()
        .findUnanswered(
            Extents.enclosingWithMinima(route.volumes(), terms.minima(), terms.granularity()),
            terms);
  }

  /** Returns the take-off that an officer has already noted for a broad flight. */
  Optional<Instant> notedTakeOff() {
    return node.store()
        .takeOffs()
        .findPast(flight.versionRef(), departure.airspace())
        .filter(_ -> departure.airspace().isBroad());
  }

  /** Says why a take-off now cannot be called clear, apart from what is in its way. */
  List<Sentence> describeGaps() {
    List<Sentence> all = new ArrayList<>(gaps);
    if (now.airspace().isBroad()) {
      partiesYetToAnswer(now.airspace().flown())
          .forEach(each -> all.add(Sentence.of("take-off.why.not-asked", TitleNames.party(each))));
    }
    return all;
  }

  /** Names the keep-outs and the given flights that are in the way of a take-off now. */
  List<Sentence> describeObstacles(List<NoticeRef> inTheWay) {
    FlownRoute route = now.airspace().flown();
    List<Sentence> all = obstaclesOf(route);
    List<NoticeRef> own = new ArrayList<>(inTheWay);
    for (var each :
        KnownVolumes.of(survey.otherPartyVolumes(), terms)
            .conflictsOf(new NoticeVolumes(retimed.ref(), route.volumes()))) {
      own.remove(each.other());
      all.add(
          Sentence.of(
              "take-off.why.other",
              nameOf(survey.otherPartyNotice(each.other())),
              new TitleNames.Identifier(PlaceText.describeBand(each.heights()).text()),
              Micros.toInstant(each.times().startUs())));
    }
    own.stream()
        .map(each -> Sentence.of("take-off.why.own", nameOf(each.entity())))
        .distinct()
        .forEach(all::add);
    return all;
  }

  private TitleNames.Identifier nameOf(Notice notice) {
    return notice.party().equals(context.party())
        ? nameOf(notice.entity())
        : new TitleNames.Identifier(
            TitleNames.flightOf(notice.party(), NoticeText.shortReference(notice.entity())));
  }

  private TitleNames.Identifier nameOf(EntityId own) {
    return new TitleNames.Identifier(
        node.store().label(own).orElseGet(() -> NoticeText.shortReference(own)));
  }
}
