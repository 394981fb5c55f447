package hotline.alarms;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How grave a danger is, the worst first. {@link UrgencyOrder} sorts the to-do list by it, and the
 * API, the cards and the strips all follow that list. An acknowledgement does not change it.
 */
public enum Gravity {
  OUR_IMMINENT_COLLISION,
  OUR_COLLISION_COURSE,
  OUR_RESOLUTION_ADVISORY,
  OUR_CLOSE_PASS,
  STRANGERS_COLLISION_COURSE,
  OUR_EMERGENCY,
  IN_A_KEEP_OUT,
  OURS_CONVERGING,
  LOST_FROM_SIGHT,
  OURS_IN_FORBIDDEN_AIRSPACE,
  OURS_TOO_CLOSE,
  /** Any other danger, and every item that is not a danger. */
  OTHER,
  STRANGERS_CONVERGING,
  STRANGERS_TOO_CLOSE;

  /** Returns the gravity of an item, which for a formation is that of its worst alert. */
  public static Gravity of(TodoItem item) {
    return item.isDanger()
        ? item.parts().stream().map(Gravity::ofPart).min(Comparator.naturalOrder()).orElseThrow()
        : OTHER;
  }

  /**
   * Returns whether an item is a danger that has been an alarm, and has not been seen to end. A
   * resolution advisory counts even if it was silent because its alert had already sounded.
   */
  public static boolean isOpenDanger(TodoItem item) {
    return item.isDanger()
        && item.rank() != TodoItem.Rank.PAST
        && (item.state() != TodoItem.State.QUIET || item.kind() == ItemKind.OWN_AIRCRAFT_ADVISORY);
  }

  /** Returns whether an item is an open danger that precedes everything but an unanswered STOP. */
  public static boolean isGraveDanger(TodoItem item) {
    return isOpenDanger(item) && of(item).compareTo(OTHER) < 0;
  }

  private static Gravity ofPart(TodoItem item) {
    return switch (item.subject()) {
      case Alert alert ->
          ofPair(
              List.of(alert.first(), alert.second()),
              alert.state(),
              alert.closestApproach(),
              alert.occurrence(),
              alert.contactLost() != null);
      case ReportedAlert alert when alert.aircraft() != null ->
          ofPair(
              List.of(alert.aircraft()),
              alert.state(),
              alert.closestApproach(),
              alert.occurrence(),
              alert.contactLost() != null);
      case ReportedAlert area when ReportedAlert.KEEP_OUT.equals(area.airspace()) -> IN_A_KEEP_OUT;
      case null, default ->
          switch (item.kind()) {
            case BACKSTOP -> OUR_IMMINENT_COLLISION;
            case PROXIMITY -> ofArea(item.subjectAs(ProximityViews.Warning.class));
            case OWN_AIRCRAFT_ADVISORY -> OUR_RESOLUTION_ADVISORY;
            case OWN_AIRCRAFT_EMERGENCY -> OUR_EMERGENCY;
            case OWN_AIRCRAFT_LOST -> LOST_FROM_SIGHT;
            default -> OTHER;
          };
    };
  }

  private static Gravity ofPair(
      List<Aircraft> aircraft,
      AlertState state,
      @Nullable Instant closestApproach,
      @Nullable DangerOccurrence occurrence,
      boolean isContactLost) {
    boolean isOurs = aircraft.stream().anyMatch(Aircraft::own);
    if (state == AlertState.PAST) {
      if (!isOurs && occurrence != null && isFalsePositionFlood(occurrence, aircraft)) {
        return STRANGERS_TOO_CLOSE;
      }
      return isOurs && isContactLost ? LOST_FROM_SIGHT : OTHER;
    }
    PredictedMiss miss =
        occurrence == null || isFalsePositionFlood(occurrence, aircraft) ? null : occurrence.miss();
    boolean converges = closestApproach != null;
    if (!isOurs) {
      if (miss != null && miss.threat() != MissThreat.CLOSE_PASS) {
        return STRANGERS_COLLISION_COURSE;
      }
      return converges ? STRANGERS_CONVERGING : STRANGERS_TOO_CLOSE;
    }
    if (miss == null) {
      return converges ? OURS_CONVERGING : OURS_TOO_CLOSE;
    }
    return switch (miss.threat()) {
      case IMMINENT_COLLISION -> OUR_IMMINENT_COLLISION;
      case COLLISION_COURSE -> OUR_COLLISION_COURSE;
      case CLOSE_PASS -> OUR_CLOSE_PASS;
    };
  }

  /**
   * Spoofing puts many aircraft at one place, and their collisions must not displace a real one.
   */
  private static boolean isFalsePositionFlood(
      DangerOccurrence occurrence, List<Aircraft> aircraft) {
    return occurrence.flood() != null && aircraft.stream().anyMatch(each -> each.doubt() != null);
  }

  private static Gravity ofArea(ProximityViews.Warning area) {
    if (area.keepOut()) {
      return IN_A_KEEP_OUT;
    }
    return area.aircraft().stream().anyMatch(each -> each.aircraft().own())
        ? OURS_IN_FORBIDDEN_AIRSPACE
        : OTHER;
  }
}
