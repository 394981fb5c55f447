package hotline.node.service.plan;

import hotline.airspace.Circle;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.PlanViews;
import hotline.flight.AllocationCheck;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownFlight;
import hotline.flight.FlownRoute;
import hotline.flight.KnownTraffic;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.flight.StayMove;
import hotline.flight.StaySearch;
import hotline.flight.StaySearch.Choice;
import hotline.line.base.NoticeRef;
import hotline.line.planning.Crossings;
import hotline.line.planning.LineCrossing;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.Terms;
import hotline.node.details.RateLimitedException;
import hotline.node.service.flown.LinkedFlights;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.sortie.SortieReader;
import hotline.node.service.terms.TermsService;
import hotline.planner.Displacement;
import hotline.planner.Obstacle;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Resolution;
import hotline.planner.Resolution.FlightMove;
import hotline.planner.Resolution.RemainingConflict;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Moves stays sideways for one {@link TrafficSurvey}: it says which stays may move, rebuilds their
 * sorties, and applies the restrictions that a new ground track must obey.
 *
 * <p>This class is not thread-safe.
 */
final class StayMoves {
  /** How long before or after a flight another with its call sign still counts as linked. */
  private static final long LINK_US = 15 * 60_000_000L;

  private static final Duration LEAD_TIME_MIN = Duration.ofMinutes(1);

  /** A resolution that includes the moves of some stays. */
  record Result(Resolution<NoticeRef> resolution, Map<NoticeRef, Choice> choices) {}

  private final TrafficSurvey.Factory node;
  private final TrafficSurvey survey;
  private final Terms terms;
  private final Crossings crossings;
  private final Map<NoticeRef, Map<StayMove, FlightAirspace>> candidatesByFlight = new HashMap<>();

  StayMoves(TrafficSurvey.Factory node, TrafficSurvey survey) {
    this.node = node;
    this.survey = survey;
    terms = survey.terms();
    crossings = new Crossings(terms);
  }

  /** A lock of the time counts too, because another place changes the times of all later legs. */
  private boolean mayMove(MovableFlight flight) {
    Sortie sortie = flight.airspace().flown().sortie();
    return sortie != null
        && !flight.airspace().isBroad()
        && !flight.isAirborne()
        && sortie.startUs() > flight.readAtUs()
        && !flight.locksForProposals().time()
        && !node.store().moveRestrictions().areStaysLocked(flight.ref().entity())
        && LinkedFlights.among(node.flown().extentsByNotice(), node.store()).stream()
            .noneMatch(group -> group.contains(flight.ref()))
        && node.store().intendedMeetings().partnersOf(flight.ref().entity()).isEmpty();
  }

  private Optional<FlightAirspace> rebuilt(MovableFlight flight, StayMove move) {
    return Optional.ofNullable(flight.airspace().flown().sortie())
        .flatMap(it ->
            SortieReader.withMovedStay(
                it, move, node.context().bandReader(), SortieBuilder.Clauses.of(terms)))
        .map(it -> FlightAirspace.exact(FlownRoute.of(it)));
  }

  /** Obtains the traffic around every place to which a stay of a surveyed flight could move. */
  void enquireBeside(NoticeRef ref) throws RateLimitedException {
    MovableFlight flight = survey.findMovableFlight(ref).orElseThrow();
    Sortie sortie = flight.airspace().flown().sortie();
    if (sortie == null
        || !mayMove(flight)
        || sortie.startUs() <= flight.readAtUs() + TimeUnit.MICROSECONDS.convert(LEAD_TIME_MIN)) {
      return;
    }
    // A stay that is too low may still move if the flight also climbs.
    var climb =
        new Displacement(
            flight.locks().level()
                ? 0
                : Math.max(0, survey.limits().limitFeet() - flight.offset().feet()),
            0);
    Map<StayMove, FlightAirspace> candidates = new LinkedHashMap<>();
    for (StayMove move : StayMove.candidatesOf(sortie)) {
      rebuilt(flight, move)
          .filter(it ->
              it.moved(climb).filter(high -> keepsToTheGround(flight, move, high)).isPresent())
          .ifPresent(it -> candidates.put(move, it));
    }
    if (!candidates.isEmpty()) {
      survey.enquireAround(flight, List.copyOf(candidates.values()), /* mayShift= */ true);
      candidatesByFlight.put(ref, candidates);
    }
  }

  /** Returns whether a new route clears the terrain, and crosses no further agreed line. */
  private boolean keepsToTheGround(MovableFlight flight, StayMove move, FlightAirspace after) {
    return move.clearsTerrain(
            after.flown(),
            node.context().bandReader().surface(),
            terms.separation().datumMarginFt())
        && (crossings.hasNoLinesOrCorridors()
            || linesCrossedBy(flight.airspace()).containsAll(linesCrossedBy(after)));
  }

  private List<AgreedLine> linesCrossedBy(FlightAirspace airspace) {
    return crossings.findExactCrossings(airspace.flown().volumes(), 0).stream()
        .map(LineCrossing::line)
        .toList();
  }

  private boolean isPermitted(MovableFlight flight, Choice choice) {
    FlownFlight after = choice.flight();
    return keepsToTheGround(flight, choice.stay(), after.airspace())
        && levelsOf(after).entersNothingBeyond(levelsOf(flight.flown()))
        && survey.staysWithinConditions(flight, () -> Optional.of(after.airspace()))
        && !DeclaredExtents.isRefusedBySuspension(
            node.context(),
            Objects.requireNonNull(flight.notice()),
            after.airspace().declared(),
            terms)
        && survey
            .traffic()
            .ownFlights()
            .filter(other -> !other.id().equals(after.id()) && after.isExemptFrom(other))
            .noneMatch(other ->
                Stream.of(flight.flown(), after)
                    .anyMatch(it -> it.times().widenedBy(LINK_US).overlaps(other.times())));
  }

  private AllocationCheck levelsOf(FlownFlight flight) {
    return AllocationCheck.of(
        flight.airspace().flown(),
        node.context().party(),
        LevelAllocation.of(terms),
        Sortie.BEFORE_FLIGHT_US);
  }

  /** Adds moves of stays to the result of the survey's last search. */
  Result improve(PlanningProblem<NoticeRef> problem, Resolution<NoticeRef> resolution) {
    var search =
        new StaySearch(
            survey.traffic(),
            MoveCautions.flightsAfter(resolution.displacements(), survey),
            problem.mayBeLate());
    Map<NoticeRef, FlownFlight> beforeStays = Map.copyOf(search.planned());
    Map<NoticeRef, FlightMove<NoticeRef>> moves = new LinkedHashMap<>();
    resolution.moves().forEach(each -> moves.put(each.flight(), each));
    List<RemainingConflict<NoticeRef>> remaining = new ArrayList<>(resolution.remaining());
    Map<NoticeRef, Choice> choices = new LinkedHashMap<>();
    for (NoticeRef ref : remaining.stream().map(RemainingConflict::flight).distinct().toList()) {
      Map<StayMove, FlightAirspace> candidates = candidatesByFlight.get(ref);
      if (candidates == null) {
        continue;
      }
      MovableFlight flight = survey.findMovableFlight(ref).orElseThrow();
      SequencedMap<Displacement, Integer> shifts = Planner.movesWithinLimits(problem, ref);
      shifts
          .keySet()
          .removeIf(it ->
              it.feet() > 0
                  && !survey.terrainConstraintsOf(flight).permits(it.feet(), flight.movesFromUs()));
      search
          .choose(
              flight.flown(),
              candidates,
              shifts,
              (stay, route) -> keepsToTheGround(flight, stay, route),
              it -> isPermitted(flight, it))
          .ifPresent(choice -> {
            List<NoticeRef> left = search.conflictsOf(choice.flight());
            List<NoticeRef> resolved =
                search.conflictsOf(flight.flown()).stream()
                    .filter(it -> !left.contains(it))
                    .toList();
            remaining.removeIf(it -> it.flight().equals(ref) && !left.contains(it.other()));
            left.stream()
                .filter(other ->
                    remaining.stream()
                        .noneMatch(it -> it.flight().equals(ref) && it.other().equals(other)))
                .forEach(other ->
                    remaining.add(new RemainingConflict<>(ref, other, Obstacle.OTHER_FLIGHTS)));
            choices.put(ref, choice);
            moves.put(
                ref,
                new FlightMove<>(
                    ref,
                    choice.by(),
                    flight.offset().plus(choice.by()),
                    0,
                    resolved,
                    search.flightsThatMustMove(flight.flown(), choice.flight())));
          });
    }
    double expectedAfter = resolution.expectedAfter();
    for (Choice each : choices.values()) {
      NoticeRef ref = each.flight().ref();
      FlownFlight present = survey.findMovableFlight(ref).orElseThrow().flown();
      expectedAfter +=
          search.expectedConflictsOf(each.flight())
              - search.expectedConflictsOf(beforeStays.getOrDefault(ref, present));
    }
    return new Result(
        new Resolution<>(
            List.copyOf(moves.values()),
            remaining,
            resolution.conflictsBefore(),
            resolution.expectedBefore(),
            Math.max(0, expectedAfter)),
        choices);
  }

  /**
   * Rebuilds a flight that has been added to the survey for a move that is about to be applied, and
   * obtains the traffic there.
   *
   * @throws RefusedException if the stay may no longer move
   */
  Choice prepare(NoticeRef ref, StayMove move, Displacement by) throws RateLimitedException {
    MovableFlight flight = survey.findMovableFlight(ref).orElseThrow();
    FlightAirspace after =
        rebuilt(flight, move)
            .filter(_ -> mayMove(flight))
            .flatMap(it -> it.moved(by))
            .orElseThrow(() -> notAllowed(ref));
    survey.enquireAround(flight, List.of(after), /* mayShift= */ false);
    return new Choice(move, by, flight.flown().with(after));
  }

  /**
   * Checks prepared moves against the traffic of the survey's last check.
   *
   * @param moves the changes of level and time of all moves that are made together
   * @param checksOwnFlights false if the moves have been checked against those already
   * @throws RefusedException if a move must not be applied
   */
  void check(
      Map<NoticeRef, Choice> choices,
      Map<NoticeRef, Displacement> moves,
      boolean checksOwnFlights) {
    Map<NoticeRef, FlownFlight> planned = MoveCautions.flightsAfter(moves, survey);
    choices.forEach((ref, choice) -> planned.put(ref, choice.flight()));
    var search = new StaySearch(survey.traffic(), planned, _ -> false);
    choices.forEach((ref, choice) -> {
      MovableFlight flight = survey.findMovableFlight(ref).orElseThrow();
      Optional<KnownTraffic.Source> obstacle =
          search
              .findObstacle(flight.flown(), choice.flight())
              .map(KnownTraffic.Finding::source)
              .or(() ->
                  checksOwnFlights
                      ? search
                          .findOwnObstacle(flight.flown(), choice.flight())
                          .map(it -> KnownTraffic.Source.of(node.context().party(), it))
                      : Optional.empty());
      if (obstacle.isPresent()) {
        throw new RefusedException(
            RefusalCodes.MOVE_CONFLICTS,
            Sentence.of(
                "plan.check.other-flight",
                survey.nameOfOwn(ref),
                node.traffic().nameOf(obstacle.get())));
      }
      if (!isPermitted(flight, choice)) {
        throw notAllowed(ref);
      }
    });
  }

  private RefusedException notAllowed(NoticeRef flight) {
    return new RefusedException(
        RefusalCodes.MOVE_NOT_ALLOWED,
        Sentence.of(
            "plan.check.not-allowed", survey.nameOfOwn(flight), Sentence.of("plan.check.stay")));
  }

  /** Describes the move of a stay, from its present place. */
  static PlanViews.MovedStay describe(FlightAirspace present, Choice choice) {
    StayMove move = choice.stay();
    Sortie before = Objects.requireNonNull(present.flown().sortie());
    Sortie after = Objects.requireNonNull(choice.flight().airspace().flown().sortie());
    long radiusMm =
        after.pieces().stream()
            .filter(each -> after.legs().get(each.leg()).isStay())
            .mapToLong(each ->
                each.level().volume().footprint() instanceof Circle circle
                        && circle.centre().equals(move.to())
                    ? circle.radiusMm()
                    : 0)
            .max()
            .orElseThrow();
    return new PlanViews.MovedStay(
        TermsService.toLatLngNanodegrees(List.of(move.from())),
        TermsService.toLatLngNanodegrees(List.of(move.to())),
        radiusMm,
        Math.floorMod(Math.round(move.from().initialBearingMillidegrees(move.to()) / 1e3), 360),
        move.from().distanceMm(move.to()),
        TimeUnit.MICROSECONDS.toSeconds(
            (after.endUs() - after.startUs()) - (before.endUs() - before.startUs())));
  }
}
