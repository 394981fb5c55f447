package hotline.node.service.plan;

import hotline.alarms.TitleNames;
import hotline.api.view.PlanViews;
import hotline.flight.AllocationCheck;
import hotline.line.base.NoticeRef;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.LevelAllocation;
import hotline.planner.Displacement;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions.Permission;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Resolution;
import hotline.text.Sentence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the allocation of levels to the searches of one {@link TrafficSurvey}. It uses only the
 * traffic that the survey has already obtained, so it neither adds nor saves an enquiry.
 *
 * <p>This class is not thread-safe.
 */
final class AllocatedMoves {
  /**
   * A move into the levels of other parties, which only an officer may choose.
   *
   * @param owners the names of those parties, for display
   */
  record LastResort(Displacement move, List<String> owners, boolean endsAtOpposedLevel) {
    Sentence caution() {
      return withDirection(Sentence.of("plan.allocated.one", owners));
    }

    Sentence describeForDraft() {
      Sentence words = PlanViews.describeMove(move.feet(), FlightAdvisor.timeShiftSeconds(move));
      return withDirection(Sentence.of("plan.allocated.draft", owners, words));
    }

    private Sentence withDirection(Sentence words) {
      return endsAtOpposedLevel ? words.followedBy(Sentence.of("plan.allocated.opposed")) : words;
    }
  }

  private final TrafficSurvey survey;
  private final String party;
  private final LevelAllocation allocation;
  private final Map<NoticeRef, AllocationCheck> checksByFlight = new HashMap<>();

  AllocatedMoves(TrafficSurvey survey, String party) {
    this.survey = survey;
    this.party = party;
    allocation = LevelAllocation.of(survey.terms());
  }

  /** Returns the check of a flight that has been added to the survey. */
  AllocationCheck checkOf(NoticeRef ref) {
    return checksByFlight.computeIfAbsent(
        ref,
        _ -> {
          MovableFlight flight = survey.findMovableFlight(ref).orElseThrow();
          return AllocationCheck.of(
              flight.airspace().flown(), party, allocation, flight.movesFromUs());
        });
  }

  /**
   * Returns a problem in which no flight moves into another party's levels, or to a level below
   * known terrain.
   */
  PlanningProblem<NoticeRef> restrict(PlanningProblem<NoticeRef> problem) {
    return AllocationCheck.restrict(
        problem.withRestrictions((flight, move) ->
            move.feet() > 0 && !permitsClimb(flight, move.feet())
                ? Permission.TOO_LOW
                : problem.restrictions().permissionToMove(flight, move)),
        this::checkOf);
  }

  private boolean permitsClimb(NoticeRef ref, long feet) {
    MovableFlight flight = survey.findMovableFlight(ref).orElseThrow();
    return survey.terrainConstraintsOf(flight).permits(feet, flight.movesFromUs());
  }

  /**
   * Returns the smallest move that takes a flight out of other parties' levels and into own levels
   * for its direction. It obeys all rules of the problem, and leaves the flight without a conflict.
   */
  Optional<Displacement> findOwnLevel(PlanningProblem<NoticeRef> problem, MovableFlight flight) {
    MoveLimits limits = problem.limits();
    return checkOf(flight.ref()).changesToOwnLevels().stream()
        .filter(feet -> feet % limits.stepFeet() == 0)
        .filter(feet -> Math.abs(flight.offset().feet() + feet) <= limits.limitFeet())
        .map(feet -> new Displacement(feet, 0))
        .filter(move -> Planner.check(problem, Map.of(flight.ref(), move)).isEmpty())
        .filter(move -> leavesNoConflict(flight, move))
        .findFirst();
  }

  /** {@link Planner#check} rejects only new conflicts, so this looks for those that remain. */
  private boolean leavesNoConflict(MovableFlight flight, Displacement move) {
    return flight
        .after(move)
        .filter(moved ->
            KnownVolumes.of(survey.otherPartyVolumes(), survey.terms())
                .conflictsOf(new NoticeVolumes(flight.ref(), moved.declared()))
                .isEmpty())
        .isPresent();
  }

  /** Searches again, in other parties' levels too, for a flight that no other move clears. */
  Optional<LastResort> findLastResort(PlanningProblem<NoticeRef> problem, NoticeRef flight) {
    if (allocation.isEmpty()) {
      return Optional.empty();
    }
    Resolution<NoticeRef> resolution =
        Planner.resolveOne(AllocationCheck.unrestrict(problem), flight);
    return Optional.ofNullable(resolution.displacements().get(flight))
        .filter(_ -> resolution.remaining().isEmpty())
        .map(move ->
            new LastResort(
                move,
                checkOf(flight).ownersEnteredBy(move.feet()).stream()
                    .map(TitleNames::party)
                    .toList(),
                Planner.endsAtOpposedLevel(problem, flight, move)))
        .filter(found -> !found.owners().isEmpty());
  }
}
