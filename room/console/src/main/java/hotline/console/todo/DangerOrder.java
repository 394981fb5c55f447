package hotline.console.todo;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.StripViews.AircraftDanger;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.console.traffic.PredictedPass;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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
    IN_A_KEEP_OUT,
    OURS_CONVERGING,
    LOST_FROM_SIGHT,
    OURS_IN_FORBIDDEN_AIRSPACE,
    OURS_TOO_CLOSE,
    OTHER,
    STRANGERS_CONVERGING,
    STRANGERS_TOO_CLOSE
  }

  private DangerOrder() {}

  /** Returns whether an item is a danger that has been an alarm, and has not been seen to end. */
  static boolean isOpenDanger(TodoItem item) {
    return item.isDanger()
        && item.rank() != TodoItem.Rank.PAST
        && item.state() != TodoItem.State.QUIET;
  }

  /**
   * Returns whether an item is a resolution advisory that no alert accounts for. One that began
   * during an alert is silent, but it can outlast that alert.
   */
  static boolean isAdvisoryWithoutAlert(TodoItem item, List<Card> cards) {
    return item.kind() == ItemKind.OWN_AIRCRAFT_ADVISORY
        && cards.stream()
            .filter(card -> card.isOpenAlert() && isOpenDanger(card.item()))
            .flatMap(Card::aircraft)
            .noneMatch(
                each -> each.id().equals(item.subjectAs(AircraftDanger.class).aircraft().track()));
  }

  private static Gravity gravityOf(TodoItem item) {
    Card card = Card.of(item);
    if (!card.isOpenAlert()) {
      return switch (item.kind()) {
        case PROXIMITY -> gravityOf(item.subjectAs(ProximityViews.Warning.class));
        case OWN_AIRCRAFT_ADVISORY -> Gravity.OUR_RESOLUTION_ADVISORY;
        case OWN_AIRCRAFT_EMERGENCY -> Gravity.OUR_EMERGENCY;
        case OWN_AIRCRAFT_LOST -> Gravity.LOST_FROM_SIGHT;
        case CONTACT_LOST, REPORTED_CONTACT_LOST ->
            card.concernsOurAircraft() ? Gravity.LOST_FROM_SIGHT : Gravity.OTHER;
        default -> Gravity.OTHER;
      };
    }
    boolean converges = item.parts().stream().anyMatch(DangerOrder::converges);
    Optional<PredictedPass> threat =
        PredictedPass.of(item).filter(_ -> !isFalsePositionFlood(card));
    if (!card.concernsOurAircraft()) {
      if (threat.filter(PredictedPass::isCollision).isPresent()) {
        return Gravity.STRANGERS_COLLISION_COURSE;
      }
      return converges ? Gravity.STRANGERS_CONVERGING : Gravity.STRANGERS_TOO_CLOSE;
    }
    return threat
        .map(pass ->
            switch (pass.threat()) {
              case IMMINENT_COLLISION -> Gravity.OUR_IMMINENT_COLLISION;
              case COLLISION_COURSE -> Gravity.OUR_COLLISION_COURSE;
              case CLOSE_PASS -> Gravity.OUR_CLOSE_PASS;
            })
        .orElse(converges ? Gravity.OURS_CONVERGING : Gravity.OURS_TOO_CLOSE);
  }

  private static Gravity gravityOf(ProximityViews.Warning area) {
    if (area.keepOut()) {
      return Gravity.IN_A_KEEP_OUT;
    }
    return area.aircraft().stream().anyMatch(each -> each.aircraft().own())
        ? Gravity.OURS_IN_FORBIDDEN_AIRSPACE
        : Gravity.OTHER;
  }

  /**
   * Spoofing puts many aircraft at one place, and their collisions must not displace a real one.
   */
  private static boolean isFalsePositionFlood(Card card) {
    DangerOccurrence occurrence =
        card.item().subject() instanceof Alert alert
            ? alert.occurrence()
            : card.item().subjectAs(ReportedAlert.class).occurrence();
    return occurrence != null
        && occurrence.flood() != null
        && card.aircraft().anyMatch(each -> each.doubt() != null);
  }

  private static boolean converges(TodoItem item) {
    return switch (item.subject()) {
      case Alert alert -> alert.closestApproach() != null;
      case ReportedAlert alert -> alert.closestApproach() != null;
      case null, default -> false;
    };
  }
}
