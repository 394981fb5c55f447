package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.view.PlanViews;
import hotline.flight.FlightAirspace;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.StatementService;
import hotline.node.service.declare.PlanningService;
import hotline.planner.Displacement;
import hotline.planner.Planner;
import hotline.planner.Rejection;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes the level or time of one flight, within the limits set in the terms and subject to the
 * officer's locks on that flight. This class is thread-safe.
 */
final class ShiftService {
  private final TrafficSurvey.Factory surveyFactory;
  private final PlanningService planningService;
  private final StatementService statements;

  ShiftService(TrafficSurvey.Factory surveyFactory, PlanningService planningService) {
    this.surveyFactory = surveyFactory;
    this.planningService = planningService;
    statements = surveyFactory.context().statements();
  }

  /**
   * Moves a flight as requested, and retries if the amendment is refused as stale. If the request
   * asks for a conflict check, the check is repeated before each attempt.
   */
  Reply shiftFlight(NoticeRequest.Shift request) {
    Terms terms = surveyFactory.terms();
    Displacement displacement =
        new Displacement(
            Objects.requireNonNullElse(request.verticalFeet(), 0L),
            TimeUnit.SECONDS.toMicros(Objects.requireNonNullElse(request.seconds(), 0L)));
    Planning limits = terms.planning();
    if (displacement.equals(Displacement.NONE)
        || displacement.feet() % limits.verticalStepFt() != 0
        || displacement.us() % limits.timeStepUs() != 0) {
      return Reply.refused(RefusalCodes.SHIFT_NOT_ALLOWED, describeShiftLimits(limits));
    }
    return planningService
        .turns()
        .moveNotice(
            request.entity(),
            request.version(),
            (notice, turn) -> {
              MovableFlight flight = MovableFlight.load(notice, surveyFactory);
              requireMoveAllowed(flight, displacement, limits);
              Supplier<Reply> submission =
                  () -> submitMove(notice, flight, displacement, request, terms, false);
              if (!Boolean.TRUE.equals(request.onlyIfClear())) {
                return submission.get();
              }
              requireFreeOfConflicts(flight, displacement);
              return turn.submit(submission);
            });
  }

  /**
   * Signs a move of a plan that the caller has already checked for conflicts, and does not wait for
   * its outcome.
   *
   * @param rebuilt the flight after the move if a stay moves too, and otherwise null
   */
  Reply enqueueCheckedMove(
      MovableFlight flight,
      Displacement displacement,
      @Nullable FlightAirspace rebuilt,
      NoticeRequest.Shift request,
      Terms terms) {
    return planningService
        .turns()
        .amendNotice(
            request.entity(),
            request.version(),
            notice ->
                rebuilt == null
                    ? submitMove(notice, flight, displacement, request, terms, true)
                    : planningService.declareMovedNotice(
                        notice, request, rebuilt, terms, true, statements::enqueue));
  }

  private Reply submitMove(
      Notice notice,
      MovableFlight flight,
      Displacement displacement,
      NoticeRequest.Shift request,
      Terms terms,
      boolean planned) {
    long nowUs = Micros.fromInstant(surveyFactory.context().clock().instant());
    FlightAirspace moved =
        (displacement.us() == 0
                ? flight.afterLevelChange(displacement, nowUs)
                : flight.after(displacement))
            .orElseThrow(() ->
                new RefusedException(
                    RefusalCodes.IMPOSSIBLE_VOLUME, Sentence.of("notice.shift-impossible")));
    List<ExactVolume> way =
        displacement.us() == 0 || moved.hasLostRoute()
            ? List.of()
            : surveyFactory.flown().additionsTo(notice, moved.flown(), terms);
    if (!way.isEmpty()) {
      moved =
          flight
              .airspace()
              .changedInFlight(moved.flown().followedBy(way), terms.separation().datumMarginFt());
    }
    return planningService.declareMovedNotice(
        notice, request, moved, terms, planned, planned ? statements::enqueue : statements::submit);
  }

  private static void requireMoveAllowed(
      MovableFlight flight, Displacement displacement, Planning limits) {
    Displacement offset = flight.offset();
    if (!isTotalShiftWithinLimit(offset.feet(), displacement.feet(), limits.verticalLimitFt())
        || !isTotalShiftWithinLimit(offset.us(), displacement.us(), limits.timeLimitUs())) {
      Sentence moved =
          Sentence.of(
              "plan.already-moved",
              PlanViews.describeMove(offset.feet(), FlightAdvisor.timeShiftSeconds(offset)));
      throw new RefusedException(
          RefusalCodes.SHIFT_NOT_ALLOWED,
          offset.equals(Displacement.NONE)
              ? describeShiftLimits(limits)
              : describeShiftLimits(limits).followedBy(moved));
    }
    if (flight.isLockedAgainst(displacement)) {
      throw new RefusedException(
          RefusalCodes.LOCKED,
          Sentence.of("plan.locked", NoticeText.shortReference(flight.ref().entity())));
    }
  }

  /**
   * Returns whether a flight's total displacement stays within the limit after a move. A flight
   * that is already beyond the limit, after a search with doubled limits, may stay where it is or
   * move back.
   */
  private static boolean isTotalShiftWithinLimit(
      long currentShift, long additionalShift, long shiftLimit) {
    return additionalShift >= Math.min(-shiftLimit, currentShift) - currentShift
        && additionalShift <= Math.max(shiftLimit, currentShift) - currentShift;
  }

  private void requireFreeOfConflicts(MovableFlight flight, Displacement displacement) {
    TrafficSurvey survey = surveyFactory.newSurvey(false);
    survey.addFlightRetryingOnRateLimit(flight);
    List<Rejection<NoticeRef>> rejections =
        Planner.check(
            survey.toPlanningProblemForCheck(surveyFactory.flown().extentsByNotice()),
            Map.of(flight.ref(), displacement));
    if (!rejections.isEmpty()) {
      throw PlanText.toRefusal(rejections.getFirst(), survey);
    }
  }

  private static Sentence describeShiftLimits(Planning limits) {
    return Sentence.of(
        "notice.shift-limits",
        limits.verticalLimitFt(),
        limits.verticalStepFt(),
        Duration.of(limits.timeLimitUs(), ChronoUnit.MICROS),
        Duration.of(limits.timeStepUs(), ChronoUnit.MICROS));
  }
}
