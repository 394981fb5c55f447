package hotline.node.service.plan;

import hotline.api.RefusedException;
import hotline.api.view.EnteredFlight;
import hotline.api.view.PlanViews.PlanState;
import hotline.flight.Timing;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.details.RateLimitedException;
import hotline.node.service.flown.LinkedFlights;
import hotline.planner.LateTakeOffs;
import hotline.planner.Obstacle;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Resolution;
import hotline.text.Sentence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes a plan that resolves this party's conflicts. It first surveys each flight that has an
 * open conflict, by asking the other parties for their volumes near that flight, and then searches
 * briefly for moves. If other flights of this party block a move, they are surveyed too, before the
 * full search. This order avoids enquiries about flights that need not move.
 *
 * <p>If stays may move, the surroundings of those flights that a further brief search leaves in
 * conflict are surveyed last, because these enquiries disclose the most.
 *
 * <p>Calls to {@link #step} must not run concurrently.
 */
final class PlanSearch implements PlanTask {
  private static final int SUMMARY_CAUTIONS_MAX = 50;

  private final TrafficSurvey.Factory surveyFactory;
  private final Function<NoticeRef, Optional<EnteredFlight>> enteredFlights;
  private final TrafficSurvey survey;
  private final RateLimitWait rateLimitWait;
  private final List<PairState> openConflicts;

  /** Says why there may be further conflicts. */
  private final Optional<Sentence> skippedPairs;

  private final List<Notice> ownNotices;

  /** The flights that must not move, because an officer has left their moves out. */
  private final Set<NoticeRef> held;

  /**
   * The flights whose surrounding traffic has to be obtained. The first {@link
   * #surveyedFlightCount} of them have been processed.
   */
  private final List<Notice> flightsToSurvey = new ArrayList<>();

  private final Map<EntityId, Sentence> surveyFailureByFlight = new LinkedHashMap<>();

  /** Null unless stays may move. */
  private final @Nullable StayMoves stays;

  /** The flights whose stays have yet to be surveyed, or null until they have been selected. */
  private @Nullable Deque<NoticeRef> staysToSurvey;

  private boolean isStaySurveyIncomplete;
  private int surveyedFlightCount;
  private int prefetchedFlightCount;
  private boolean hasAddedBlockingFlights;
  private boolean hasWaitedForRateLimit;
  private boolean hasRepeatedSurvey;
  private volatile ProposedPlan proposal = ProposedPlan.EMPTY;

  PlanSearch(
      TrafficSurvey.Factory surveyFactory,
      ConflictTracker conflictTracker,
      Function<NoticeRef, Optional<EnteredFlight>> enteredFlights,
      boolean useDoubledLimits,
      boolean movesStays,
      Set<NoticeRef> held) {
    this.enteredFlights = enteredFlights;
    this.surveyFactory = surveyFactory;
    survey = surveyFactory.newSurvey(useDoubledLimits);
    stays = movesStays ? new StayMoves(surveyFactory, survey) : null;
    rateLimitWait = new RateLimitWait(surveyFactory.threads());
    openConflicts =
        conflictTracker.allPairStates().stream()
            .filter(ConflictTracker::mayStillConflict)
            .filter(
                each -> !surveyFactory.traffic().arranged().isArranged(each.own(), each.other()))
            .toList();
    skippedPairs = conflictTracker.describeSkippedPairs();
    ownNotices = surveyFactory.flown().recordedNotices();
    this.held =
        ownNotices.stream()
            .map(Notice::versionRef)
            .filter(held::contains)
            .collect(Collectors.toSet());
    var inConflict =
        openConflicts.stream().map(each -> each.own().entity()).collect(Collectors.toSet());
    addToSurvey(ownNotices.stream().filter(each -> inConflict.contains(each.entity())).toList());
  }

  /** Adds flights and those that are linked to them, and returns whether any of them is new. */
  private boolean addToSurvey(List<Notice> flights) {
    Set<NoticeRef> added =
        flights.stream().map(Notice::versionRef).collect(Collectors.toCollection(HashSet::new));
    LinkedFlights.among(surveyFactory.flown().extentsByNotice(), surveyFactory.store()).stream()
        .filter(group -> group.stream().anyMatch(added::contains))
        .forEach(added::addAll);
    flightsToSurvey.forEach(each -> added.remove(each.versionRef()));
    return flightsToSurvey.addAll(
        ownNotices.stream().filter(each -> added.contains(each.versionRef())).toList());
  }

  /** Returns the flights that this search does not move, because an officer has left them out. */
  Set<NoticeRef> held() {
    return held;
  }

  /** Returns the proposed plan, which is empty until the search has finished. */
  ProposedPlan proposal() {
    return proposal;
  }

  /**
   * Returns a progress report that shows how many flights have been surveyed, or that the search
   * for moves is running.
   */
  Progress progress() {
    Sentence summary =
        surveyedFlightCount < flightsToSurvey.size()
            ? Sentence.of("plan.asking", surveyedFlightCount, flightsToSurvey.size())
            : Sentence.of("plan.searching");
    return new Progress(PlanState.PLANNING, summary, surveyedFlightCount, flightsToSurvey.size());
  }

  @Override
  public Progress step() {
    if (surveyedFlightCount == flightsToSurvey.size()
        && hasWaitedForRateLimit
        && !hasRepeatedSurvey) {
      // Other parties' notices may have changed while waiting for a rate limit, so survey all
      // flights again. Only the changed notices cause new enquiries.
      hasRepeatedSurvey = true;
      survey.clear();
      surveyFailureByFlight.clear();
      surveyedFlightCount = 0;
      prefetchedFlightCount = 0;
    }
    if (surveyedFlightCount == flightsToSurvey.size()) {
      return searchForMoves();
    }
    if (prefetchedFlightCount == surveyedFlightCount) {
      prefetchedFlightCount +=
          survey.prefetch(flightsToSurvey.subList(surveyedFlightCount, flightsToSurvey.size()));
    }
    Notice next = flightsToSurvey.get(surveyedFlightCount);
    try {
      try {
        survey.addFlight(
            MovableFlight.loadForPlan(next, surveyFactory, held.contains(next.versionRef())));
        rateLimitWait.recordFlightAnswered();
      } catch (RateLimitedException rateLimitException) {
        hasWaitedForRateLimit = true;
        return rateLimitWait.progressWhileWaiting(
            rateLimitException, surveyedFlightCount, flightsToSurvey.size());
      }
    } catch (RefusedException e) {
      surveyFailureByFlight.put(next.entity(), e.reply().sentence());
    }
    surveyedFlightCount++;
    return progress();
  }

  private Progress searchForMoves() {
    if (surveyedFlightCount > 0 && surveyFailureByFlight.size() == surveyedFlightCount) {
      return new Progress(
          PlanState.FAILED,
          surveyFailureByFlight.values().iterator().next(),
          surveyedFlightCount,
          surveyedFlightCount);
    }
    PlanningProblem<NoticeRef> problem;
    Resolution<NoticeRef> resolution;
    try {
      Map<NoticeRef, Extents> ownExtents = surveyFactory.flown().extentsByNotice();
      if (!hasAddedBlockingFlights) {
        hasAddedBlockingFlights = true;
        if (flightsToSurvey.size() < ownNotices.size()
            && addToSurvey(
                findBlockingFlights(
                    Planner.resolveBriefly(
                        survey.withoutRoutes().toPlanningProblemForSearch(ownExtents))))) {
          return progress();
        }
      }
      Optional<Progress> surveying =
          stays == null ? Optional.empty() : surveyNextStay(stays, ownExtents);
      if (surveying.isPresent()) {
        return surveying.get();
      }
      problem =
          withLateTakeOffs(
              survey, ownExtents, it -> !surveyFactory.flown().phaseOf(it).mayHaveLeft());
      resolution = Planner.resolve(problem);
    } catch (RefusedException e) {
      return new Progress(
          PlanState.FAILED, e.reply().sentence(), surveyedFlightCount, surveyedFlightCount);
    }
    StayMoves.Result result =
        stays == null
            ? new StayMoves.Result(resolution, Map.of())
            : stays.improve(problem, resolution);
    ProposedPlan found =
        ProposedPlan.of(
            result,
            survey,
            openConflicts,
            surveyFailureByFlight,
            held,
            surveyFactory,
            enteredFlights);
    List<Sentence> cautions = new ArrayList<>(skippedPairs.stream().toList());
    cautions.addAll(describeOpposedLevels(found, problem));
    cautions.addAll(
        MoveCautions.of(
            result.resolution().displacements(), result.choices(), survey, surveyFactory));
    proposal = found.withCautions(cautions);
    Sentence summary =
        cautions.stream().limit(SUMMARY_CAUTIONS_MAX).reduce(found.summary(), Sentence::followedBy);
    if (cautions.size() > SUMMARY_CAUTIONS_MAX) {
      summary =
          summary.followedBy(Sentence.of("keep-out.more", cautions.size() - SUMMARY_CAUTIONS_MAX));
    }
    return new Progress(
        PlanState.READY,
        surveyFailureByFlight.isEmpty() && !isStaySurveyIncomplete
            ? summary
            : summary.followedBy(Sentence.of("plan.ready.incomplete")),
        surveyedFlightCount,
        surveyedFlightCount);
  }

  /**
   * Returns a problem that also allows for late take-offs. It uses only the volumes that are known
   * already, so no enquiry gets wider.
   *
   * @param isOnGround tests the flights of this party
   */
  private PlanningProblem<NoticeRef> withLateTakeOffs(
      TrafficSurvey known, Map<NoticeRef, Extents> ownExtents, Predicate<Notice> isOnGround) {
    long reachUs = known.limits().limitUs() + LateTakeOffs.DELAY_MAX_US;
    for (Extents each : ownExtents.values()) {
      known.addKnownTrafficIn(new Extents(new Timing(-reachUs, reachUs).applyTo(each.list())));
    }
    PlanningProblem<NoticeRef> problem = known.toPlanningProblemForSearch(ownExtents);
    Set<NoticeRef> onGround =
        Stream.concat(
                ownNotices.stream().filter(isOnGround),
                problem.others().stream()
                    .map(each -> known.otherPartyNotice(each.id()))
                    .filter(PlanSearch::isNotActivated))
            .map(Notice::versionRef)
            .collect(Collectors.toSet());
    return problem.withLateTakeOffs(onGround::contains);
  }

  private static boolean isNotActivated(Notice flight) {
    return flight.state() == NoticeState.ACCEPTED;
  }

  /** Surveys the stays of one flight, and returns the progress, or empty if none is left. */
  private Optional<Progress> surveyNextStay(StayMoves moves, Map<NoticeRef, Extents> ownExtents) {
    if (staysToSurvey == null) {
      staysToSurvey =
          Planner.resolveBriefly(
                  withLateTakeOffs(survey.withoutRoutes(), ownExtents, PlanSearch::isNotActivated))
              .remaining()
              .stream()
              .map(Resolution.RemainingConflict::flight)
              .filter(each -> survey.findMovableFlight(each).isPresent())
              .distinct()
              .collect(Collectors.toCollection(ArrayDeque::new));
    }
    if (staysToSurvey.isEmpty()) {
      return Optional.empty();
    }
    try {
      try {
        moves.enquireBeside(staysToSurvey.getFirst());
        rateLimitWait.recordFlightAnswered();
      } catch (RateLimitedException e) {
        return Optional.of(
            rateLimitWait.progressWhileWaiting(e, surveyedFlightCount, flightsToSurvey.size()));
      }
    } catch (RefusedException _) {
      isStaySurveyIncomplete = true;
    }
    staysToSurvey.removeFirst();
    return Optional.of(progress());
  }

  /** Returns a caution if any flights get a level for the opposite direction. */
  private static List<Sentence> describeOpposedLevels(
      ProposedPlan plan, PlanningProblem<NoticeRef> problem) {
    List<String> opposed =
        plan.moves().stream()
            .filter(each -> Planner.endsAtOpposedLevel(problem, each.flight(), each.by()))
            .map(each -> Objects.requireNonNullElse(each.view().label(), each.view().reference()))
            .toList();
    return opposed.isEmpty() ? List.of() : List.of(Sentence.of("plan.opposite-level", opposed));
  }

  /**
   * Returns this party's flights that may be blocking a move of another of its flights. A flight
   * that could move only into another party's levels may be blocked at its own.
   */
  private List<Notice> findBlockingFlights(Resolution<NoticeRef> resolution) {
    Set<NoticeRef> blocked =
        resolution.remaining().stream()
            .filter(each ->
                each.reason() == Obstacle.OWN_FLIGHTS || each.reason() == Obstacle.ALLOCATED)
            .map(Resolution.RemainingConflict::flight)
            .collect(Collectors.toSet());
    return ownNotices.stream()
        .filter(each ->
            blocked.stream()
                .anyMatch(
                    flight -> survey.canFlightReachExtents(flight, new Extents(each.extents()))))
        .toList();
  }
}
