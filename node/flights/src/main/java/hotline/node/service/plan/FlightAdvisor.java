package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Finding;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.node.base.Micros;
import hotline.node.own.EnteredFlightStore;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.service.flown.TrafficCollector;
import hotline.planner.Displacement;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Resolution;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a free level or time for a single flight, declared or not, without moving any other flight.
 * Each call sends planning enquiries but changes no flight. This class is thread-safe.
 */
public final class FlightAdvisor {
  /** The placeholder reference for a flight that has no notice yet. */
  private static final NoticeRef DRAFT_NOTICE_REF =
      new NoticeRef(new EntityId(new byte[EntityId.LENGTH_BYTES]), 1);

  /**
   * The result of checking a flight before it is declared.
   *
   * @param alternative the lowest-cost change of level or time after which the flight meets nothing
   *     that is known; empty if there is no conflict, or no such change within the limits
   * @param ownLevel the nearest free own level of a flight that is in another party's levels
   * @param lastResort describes a move into another party's levels, if no other avoids the
   *     conflicts
   * @param ownFlights the references of this party's flights that it meets
   * @param gaps the reasons why the flight may meet more, apart from a suspension, which its
   *     preview names
   * @param cautions what else the officer must know about the flight and its alternative
   */
  public record Advice(
      List<FoundConflict> conflicts,
      Optional<Alternative> alternative,
      Optional<Alternative> ownLevel,
      Optional<Sentence> lastResort,
      List<String> ownFlights,
      List<Sentence> gaps,
      List<Sentence> cautions) {}

  /** A conflict with another party's notice. */
  public record FoundConflict(Notice other, Conflict conflict) {}

  /**
   * A change of level and time that avoids a flight's conflicts, and the route that an officer
   * would then enter.
   */
  public record Alternative(
      long feet, long seconds, FlownRoute route, boolean endsAtOpposedLevel) {}

  /**
   * The moves that clear a flight, best first.
   *
   * @param restrictedByKeepOut whether a keep-out has ruled out other moves
   * @param isLinked whether the flight can move only together with others, and so has no move
   * @param endAtOpposedLevel whether the only move leads to a level for the opposite direction
   * @param ownLevel the first move, if it leads from another party's levels to own ones
   * @param lastResort a move into another party's levels, if there is no other
   * @param cautions what the officer must know about any of the moves
   */
  record FoundMoves(
      List<Displacement> moves,
      boolean restrictedByKeepOut,
      boolean isLinked,
      boolean endAtOpposedLevel,
      Optional<Displacement> ownLevel,
      Optional<AllocatedMoves.LastResort> lastResort,
      List<Sentence> cautions) {}

  private final TrafficSurvey.Factory surveyFactory;

  FlightAdvisor(TrafficSurvey.Factory surveyFactory) {
    this.surveyFactory = surveyFactory;
  }

  TrafficSurvey.Factory surveyFactory() {
    return surveyFactory;
  }

  /**
   * Checks an undeclared flight for conflicts and, if there are any, searches for a conflict-free
   * alternative.
   *
   * @param amendedNoticeId this party's notice that the volumes would replace, or null for a new
   *     flight
   * @param entered the request from which the volumes were parsed
   * @param intended the flights that the request names as meant to meet it
   * @throws RefusedException if the other parties' volumes cannot be obtained
   */
  public Advice checkDraft(
      @Nullable EntityId amendedNoticeId,
      NoticeRequest.Declare entered,
      FlightAirspace airspace,
      Set<EntityId> intended) {
    Notice replaced =
        amendedNoticeId == null
            ? null
            : surveyFactory
                .context()
                .read(state -> state.notices().findLive(amendedNoticeId))
                .orElse(null);
    FlightLocks locks =
        amendedNoticeId == null
            ? FlightLocks.NONE
            : surveyFactory.store().moveRestrictions().locksOf(amendedNoticeId);
    TrafficSurvey survey = surveyFactory.newSurvey(false);
    NoticeRef ref = replaced == null ? DRAFT_NOTICE_REF : replaced.versionRef();
    MovableFlight flight =
        new MovableFlight(
            surveyFactory
                .flown()
                .flightOf(ref, airspace, entered, survey.terms())
                .meantToMeet(intended),
            replaced,
            Displacement.NONE,
            locks,
            entered,
            awaitsPermission(replaced, entered),
            Micros.fromInstant(surveyFactory.context().clock().instant()),
            replaced != null && surveyFactory.flown().phaseOf(replaced).mayHaveLeft());
    survey.addFlightRetryingOnRateLimit(flight);
    List<FoundConflict> conflicts =
        KnownVolumes.of(survey.otherPartyVolumes(), survey.terms())
            .conflictsOf(new NoticeVolumes(ref, airspace.declared()))
            .stream()
            .map(each -> new FoundConflict(survey.otherPartyNotice(each.other()), each))
            .toList();
    TrafficCollector traffic = surveyFactory.traffic();
    KnownTraffic.Comparison comparison =
        traffic
            .around(flight.flown(), survey.terms())
            .compare(
                flight.flown(),
                0,
                it ->
                    it.source().notice() != null
                        && it.source().party().equals(surveyFactory.context().party())
                        && it.kind().isObstacle());
    List<Finding> own = comparison.findingsAfter(0);
    List<Sentence> gaps = traffic.describe(comparison.unexaminedAfter(0).apartFromSuspension());
    List<String> ownFlights =
        own.stream().map(it -> PlanText.shortReference(it.source().flight())).distinct().toList();
    Set<Sentence> cautions =
        new LinkedHashSet<>(List.of(traffic.name("notice.check.own-flights", own.stream())));
    cautions.addAll(surveyFactory.dangers().cautionsFor(flight.flown(), survey.terms()));
    Optional<Alternative> alternative = Optional.empty();
    Optional<Alternative> ownLevel = Optional.empty();
    Optional<Sentence> lastResort = Optional.empty();
    if (!conflicts.isEmpty() || survey.levels().checkOf(ref).intrudes()) {
      PlanningProblem<NoticeRef> problem =
          requiringFreeMoves(problemOfDraft(flight, survey), flight, survey);
      ownLevel =
          survey
              .levels()
              .findOwnLevel(problem, flight)
              .flatMap(move -> toAlternative(flight, move, false));
      if (!conflicts.isEmpty()) {
        alternative =
            ownLevel.or(() ->
                moveThatResolvesAllConflicts(Planner.resolveOne(problem, ref))
                    .flatMap(move ->
                        toAlternative(
                            flight, move, Planner.endsAtOpposedLevel(problem, ref, move))));
        lastResort =
            alternative.isPresent()
                ? lastResort
                : survey
                    .levels()
                    .findLastResort(problem, ref)
                    .map(AllocatedMoves.LastResort::describeForDraft);
      }
    }
    alternative
        .map(each -> new Displacement(each.feet(), TimeUnit.SECONDS.toMicros(each.seconds())))
        .ifPresent(
            move -> cautions.addAll(MoveCautions.of(Map.of(ref, move), survey, surveyFactory)));
    cautions.removeIf(each -> each.isEmpty() || gaps.contains(each));
    return new Advice(
        conflicts, alternative, ownLevel, lastResort, ownFlights, gaps, List.copyOf(cautions));
  }

  /**
   * Forbids each move after which a draft would still not be free. The planner ends the declared
   * conflicts and creates no finding, but tolerates the other findings that a flight already has.
   */
  private static PlanningProblem<NoticeRef> requiringFreeMoves(
      PlanningProblem<NoticeRef> problem, MovableFlight draft, TrafficSurvey survey) {
    MoveFindings findings = survey.findingsOf(draft.ref());
    boolean hasOthers = findings.remainingAfter(Displacement.NONE).findAny().isPresent();
    KnownTraffic.Comparison unmoved = survey.traffic().compare(draft.flown(), 0, _ -> false);
    return forbidding(
        problem,
        move ->
            unmoved.isSuspendedAfter(move.us())
                || (hasOthers && findings.remainingAfter(move).findAny().isPresent()));
  }

  private PlanningProblem<NoticeRef> problemOfDraft(MovableFlight draft, TrafficSurvey survey) {
    Map<NoticeRef, Extents> ownExtentsByNotice = surveyFactory.flown().extentsByNotice();
    ownExtentsByNotice.keySet().removeIf(each -> each.entity().equals(draft.ref().entity()));
    ownExtentsByNotice.put(
        draft.ref(), Extents.enclosing(draft.airspace().declared(), survey.terms().granularity()));
    return forbidding(
        survey.toPlanningProblemForSearch(ownExtentsByNotice), move -> !canBeEntered(draft, move));
  }

  private static Optional<Alternative> toAlternative(
      MovableFlight flight, Displacement move, boolean endsAtOpposedLevel) {
    return flight
        .after(move)
        .map(moved ->
            new Alternative(
                move.feet(), timeShiftSeconds(move), moved.flown(), endsAtOpposedLevel));
  }

  /**
   * Returns whether an officer who enters the moved route would declare the same blocks that were
   * checked. That is so only if both the flight's blocks and the move are whole multiples of the
   * rounding steps.
   */
  private static boolean canBeEntered(MovableFlight draft, Displacement move) {
    return !draft.airspace().isBroad()
        || draft
            .after(move)
            .filter(moved -> draft.airspace().amendedBroadly(moved.flown()).equals(moved))
            .isPresent();
  }

  private boolean awaitsPermission(@Nullable Notice replaced, NoticeRequest.Declare draft) {
    EnteredFlightStore store = surveyFactory.store().enteredFlights();
    try {
      return store.isReservation(draft)
          || (replaced != null && store.awaitsPermission(replaced.versionRef()));
    } catch (IOException e) {
      throw MovableFlight.diskFailureException(e);
    }
  }

  /**
   * Finds a change of level or time after which a declared flight has no conflicts. See {@link
   * hotline.api.query.PlanApi#findShift}.
   */
  Optional<NoticeRequest.Shift> findConflictFreeShift(Notice notice) {
    return findConflictFreeMoves(notice, 1).moves().stream()
        .findFirst()
        .map(displacement -> toShiftRequest(notice.versionRef(), displacement, null));
  }

  /**
   * Finds up to {@code movesMax} alternative moves, best first, after each of which a declared
   * flight has no conflicts.
   *
   * @throws RefusedException if the search is incomplete, or if the flight's locks leave no move
   */
  FoundMoves findConflictFreeMoves(Notice notice, int movesMax) {
    MovableFlight flight = MovableFlight.load(notice, surveyFactory);
    if (flight.awaitsPermission()) {
      throw new RefusedException(RefusalCodes.LOCKED, Sentence.of("plan.reservation"));
    }
    TrafficSurvey survey = surveyFactory.newSurvey(false);
    survey.addFlightRetryingOnRateLimit(flight);
    PlanningProblem<NoticeRef> problem =
        survey.toPlanningProblemForSearch(surveyFactory.flown().extentsByNotice());
    survey.requireMovesToBeCheckable();
    Optional<Displacement> ownLevel = survey.levels().findOwnLevel(problem, flight);
    List<Displacement> moves =
        Stream.concat(
                ownLevel.stream(), searchEachDirection(problem, flight.ref(), movesMax).stream())
            .filter(move ->
                ownLevel.isEmpty()
                    || ownLevel.get().equals(move)
                    || !Planner.endsAtOpposedLevel(problem, flight.ref(), move))
            .distinct()
            .limit(movesMax)
            .toList();
    Optional<AllocatedMoves.LastResort> lastResort =
        moves.isEmpty() ? survey.levels().findLastResort(problem, flight.ref()) : Optional.empty();
    if (moves.isEmpty() && lastResort.isEmpty() && !flight.locks().equals(FlightLocks.NONE)) {
      throw new RefusedException(
          RefusalCodes.LOCKED,
          Sentence.of(
              "plan.locked-no-move",
              surveyFactory
                  .store()
                  .label(flight.ref().entity())
                  .orElse(PlanText.shortReference(flight.ref()))));
    }
    return new FoundMoves(
        moves,
        survey.isRestrictedByKeepOut(flight.ref()),
        !survey.flightsLinkedWith(flight.ref()).isEmpty(),
        ownLevel.isEmpty()
            && moves.stream()
                .anyMatch(each -> Planner.endsAtOpposedLevel(problem, flight.ref(), each)),
        ownLevel,
        lastResort,
        Stream.concat(moves.stream(), lastResort.map(AllocatedMoves.LastResort::move).stream())
            .flatMap(
                move -> MoveCautions.of(Map.of(flight.ref(), move), survey, surveyFactory).stream())
            .distinct()
            .toList());
  }

  /**
   * Returns the best move in each of the directions up, down, later and earlier. A combined move is
   * offered only if no simple move exists. A level for the opposite direction comes after both.
   */
  private static List<Displacement> searchEachDirection(
      PlanningProblem<NoticeRef> problem, NoticeRef flight, int movesMax) {
    List<Displacement> moves = new ArrayList<>();
    while (moves.size() < movesMax) {
      Resolution<NoticeRef> resolution =
          Planner.resolveOne(restrictToNewDirections(problem, List.copyOf(moves)), flight);
      if (resolution.conflictsBefore() == 0) {
        return smallestConflictFreeMove(problem, flight).stream().toList();
      }
      Optional<Displacement> move = moveThatResolvesAllConflicts(resolution);
      if (move.isEmpty() || Planner.endsAtOpposedLevel(problem, flight, move.get())) {
        break;
      }
      moves.add(move.get());
    }
    return moves.isEmpty()
        ? moveThatResolvesAllConflicts(Planner.resolveOne(problem, flight)).stream().toList()
        : moves;
  }

  /**
   * Returns a copy of the planning problem that forbids combined moves, and moves in the direction
   * of one that has already been found.
   */
  private static PlanningProblem<NoticeRef> restrictToNewDirections(
      PlanningProblem<NoticeRef> problem, List<Displacement> found) {
    return forbidding(
        problem,
        move ->
            (move.feet() != 0 && move.us() != 0)
                || found.stream().anyMatch(each -> hasSameDirection(each, move)));
  }

  private static PlanningProblem<NoticeRef> forbidding(
      PlanningProblem<NoticeRef> problem, Predicate<Displacement> isForbidden) {
    return problem.withRestrictions((flight, move) ->
        isForbidden.test(move)
            ? MoveRestrictions.Permission.FORBIDDEN
            : problem.restrictions().permissionToMove(flight, move));
  }

  private static boolean hasSameDirection(Displacement one, Displacement other) {
    return Long.signum(one.feet()) == Long.signum(other.feet())
        && Long.signum(one.us()) == Long.signum(other.us());
  }

  /**
   * Returns the smallest change of level or time after which a flight that currently has no
   * conflicts still has none.
   */
  private static Optional<Displacement> smallestConflictFreeMove(
      PlanningProblem<NoticeRef> problem, NoticeRef flight) {
    MoveLimits limits = problem.limits();
    long steps =
        Math.max(limits.limitFeet() / limits.stepFeet(), limits.limitUs() / limits.stepUs());
    return LongStream.rangeClosed(1, steps)
        .boxed()
        .flatMap(step ->
            Stream.of(
                new Displacement(step * limits.stepFeet(), 0),
                new Displacement(-step * limits.stepFeet(), 0),
                new Displacement(0, step * limits.stepUs()),
                new Displacement(0, -step * limits.stepUs())))
        .sorted(Comparator.comparing(move -> Planner.endsAtOpposedLevel(problem, flight, move)))
        .filter(move -> Planner.check(problem, Map.of(flight, move)).isEmpty())
        .findFirst();
  }

  private static Optional<Displacement> moveThatResolvesAllConflicts(
      Resolution<NoticeRef> resolution) {
    return resolution.remaining().isEmpty()
        ? resolution.moves().stream().findFirst().map(Resolution.FlightMove::displacement)
        : Optional.empty();
  }

  /** Returns the request that applies a move which the planner has proposed. */
  static NoticeRequest.Shift toShiftRequest(
      NoticeRef flight, Displacement displacement, @Nullable String answeredMessageId) {
    return new NoticeRequest.Shift(
        flight.entity().hex(),
        displacement.feet() == 0 ? null : displacement.feet(),
        displacement.us() == 0 ? null : timeShiftSeconds(displacement),
        answeredMessageId,
        Math.toIntExact(flight.version()),
        true);
  }

  static long timeShiftSeconds(Displacement displacement) {
    return TimeUnit.MICROSECONDS.toSeconds(displacement.us());
  }
}
