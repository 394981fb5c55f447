package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.PlanViews.RemainingReason;
import hotline.flight.KnownTraffic.Kind;
import hotline.line.base.NoticeRef;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.service.common.NoticeText;
import hotline.planner.Obstacle;
import hotline.planner.Rejection;
import hotline.text.Sentence;
import java.util.List;

/**
 * Converts the planner's reasons for not moving a flight into the reasons and refusal messages of
 * the API.
 */
final class PlanText {
  private PlanText() {}

  static RemainingReason toRemainingReason(Obstacle obstacle, MovableFlight flight) {
    return switch (obstacle) {
      case LIMITS -> RemainingReason.LIMITS;
      case ALLOCATED -> RemainingReason.ALLOCATED;
      // The planner also reports LOCKED for an activated flight, whose time cannot change. If the
      // officer has set no lock, that must be the cause.
      case LOCKED ->
          flight.locksForProposals().equals(FlightLocks.NONE)
              ? RemainingReason.UNDER_WAY
              : RemainingReason.LOCKED;
      case UNDER_WAY -> RemainingReason.UNDER_WAY;
      case FORBIDDEN -> RemainingReason.CONDITION;
      case NOT_KNOWN -> RemainingReason.NOT_KNOWN;
      case OTHER_FLIGHTS -> RemainingReason.OTHER_FLIGHTS;
      case OWN_FLIGHTS -> RemainingReason.OWN_FLIGHTS;
    };
  }

  /** Works like {@link #toRemainingReason(Obstacle, MovableFlight)}, for the result of a search. */
  static RemainingReason toRemainingReason(
      Obstacle obstacle, MovableFlight flight, TrafficSurvey survey) {
    List<NoticeRef> linked = survey.flightsLinkedWith(flight.ref());
    List<MovableFlight> surveyed =
        linked.stream().flatMap(each -> survey.findMovableFlight(each).stream()).toList();
    if (surveyed.size() < linked.size()) {
      return RemainingReason.NOT_KNOWN;
    }
    return toRemainingReason(
        obstacle,
        surveyed.stream()
            .filter(each -> each.locksForProposals().time())
            .findFirst()
            .orElse(flight));
  }

  /** Explains why a conflict remains, including any restriction that the officer has not set. */
  static Sentence explain(RemainingReason reason, MovableFlight flight, TrafficSurvey survey) {
    if (flight.awaitsPermission()) {
      return Sentence.of("plan.reservation");
    }
    Sentence general = Sentence.displayNameOf("plan.why", reason);
    if (survey.isRestrictedByKeepOut(flight.ref())) {
      general = general.followedBy(Sentence.of("plan.keep-out"));
    }
    if (!survey.flightsLinkedWith(flight.ref()).isEmpty()) {
      general = general.followedBy(Sentence.of("plan.linked"));
    } else if (survey.terrainConstraintsOf(flight).descentMaxFeet() == 0) {
      general = general.followedBy(Sentence.of("plan.terrain"));
    }
    return flight.airspace().privateRoute().isEmpty()
        ? general
        : general.followedBy(Sentence.of("broad.plan"));
  }

  /**
   * Returns the exception that refuses a move because it failed the final check before being
   * applied.
   */
  static RefusedException toRefusal(Rejection<NoticeRef> rejection, TrafficSurvey survey) {
    Sentence flight = survey.nameOfOwn(rejection.flight());
    NoticeRef other = rejection.other();
    if (other == null
        && (rejection.reason() == Obstacle.OWN_FLIGHTS
            || rejection.reason() == Obstacle.OTHER_FLIGHTS)) {
      other =
          survey
              .findingsOf(rejection.flight())
              .obstaclesFound()
              .filter(each -> each.kind() == Kind.OWN_FLIGHT || each.kind() == Kind.OTHER_FLIGHT)
              .map(each -> each.source().flight())
              .findAny()
              .orElse(null);
    }
    if (other == null && survey.isRestrictedByKeepOut(rejection.flight())) {
      return new RefusedException(
          RefusalCodes.MOVE_NOT_ALLOWED,
          Sentence.of("plan.check.not-allowed", flight, Sentence.of("plan.check.keep-out")));
    }
    if (other == null) {
      RemainingReason reason =
          toRemainingReason(
              rejection.reason(), survey.findMovableFlight(rejection.flight()).orElseThrow());
      return new RefusedException(
          RefusalCodes.MOVE_NOT_ALLOWED,
          Sentence.of(
              "plan.check.not-allowed", flight, Sentence.displayNameOf("plan.why", reason)));
    }
    return new RefusedException(
        RefusalCodes.MOVE_CONFLICTS,
        rejection.reason() == Obstacle.OWN_FLIGHTS
            ? Sentence.of("plan.check.own-flight", flight, survey.nameOfOwn(other))
            : Sentence.of("plan.check.other-flight", flight, shortReference(other)));
  }

  static String shortReference(NoticeRef notice) {
    return NoticeText.shortReference(notice.entity());
  }
}
