package hotline.console.todo;

import hotline.api.query.TodoItem;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.console.traffic.PredictedPass;
import java.util.Comparator;

/** Orders the dangers by their gravity, which an acknowledgement does not change. */
final class DangerOrder {
  /** Equal dangers keep the order of the list, which has the soonest closest approach first. */
  static final Comparator<TodoItem> WORST_FIRST = Comparator.comparing(DangerOrder::gravityOf);

  private enum Gravity {
    OUR_IMMINENT_COLLISION,
    OUR_COLLISION_COURSE,
    OUR_RESOLUTION_ADVISORY,
    OUR_CLOSE_PASS,
    STRANGERS_COLLISION_COURSE,
    OUR_EMERGENCY,
    OURS_CONVERGING,
    LOST_FROM_SIGHT,
    OURS_IN_FORBIDDEN_AIRSPACE,
    OURS_TOO_CLOSE,
    STRANGERS_CONVERGING,
    OTHER
  }

  private DangerOrder() {}

  /** Returns whether an item is a danger that has been an alarm, and has not been seen to end. */
  static boolean isOpenDanger(TodoItem item) {
    return item.isDanger()
        && item.rank() != TodoItem.Rank.PAST
        && item.state() != TodoItem.State.QUIET;
  }

  private static Gravity gravityOf(TodoItem item) {
    Card card = Card.of(item);
    if (!card.isOpenAlert()) {
      return switch (item.kind()) {
        case PROXIMITY ->
            item.subjectAs(ProximityViews.Warning.class).aircraft().stream()
                    .anyMatch(each -> each.aircraft().own())
                ? Gravity.OURS_IN_FORBIDDEN_AIRSPACE
                : Gravity.OTHER;
        case OWN_AIRCRAFT_ADVISORY -> Gravity.OUR_RESOLUTION_ADVISORY;
        case OWN_AIRCRAFT_EMERGENCY -> Gravity.OUR_EMERGENCY;
        case OWN_AIRCRAFT_LOST, CONTACT_LOST, REPORTED_CONTACT_LOST -> Gravity.LOST_FROM_SIGHT;
        default -> Gravity.OTHER;
      };
    }
    boolean converges = item.parts().stream().anyMatch(DangerOrder::converges);
    if (!card.concernsOurAircraft()) {
      if (PredictedPass.of(item).filter(PredictedPass::isCollision).isPresent()) {
        return Gravity.STRANGERS_COLLISION_COURSE;
      }
      return converges ? Gravity.STRANGERS_CONVERGING : Gravity.OTHER;
    }
    return PredictedPass.of(item)
        .map(pass ->
            switch (pass.threat()) {
              case IMMINENT_COLLISION -> Gravity.OUR_IMMINENT_COLLISION;
              case COLLISION_COURSE -> Gravity.OUR_COLLISION_COURSE;
              case CLOSE_PASS -> Gravity.OUR_CLOSE_PASS;
            })
        .orElse(converges ? Gravity.OURS_CONVERGING : Gravity.OURS_TOO_CLOSE);
  }

  private static boolean converges(TodoItem item) {
    return switch (item.subject()) {
      case Alert alert -> alert.closestApproach() != null;
      case ReportedAlert alert -> alert.closestApproach() != null;
      case null, default -> false;
    };
  }
}
