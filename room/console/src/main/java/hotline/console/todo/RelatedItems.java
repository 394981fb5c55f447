package hotline.console.todo;

import hotline.alarms.EndangeredAircraft;
import hotline.api.query.FlightAttentionApi.FollowedFlight;
import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.query.FlightAttentionApi.OutOfTimeFlight;
import hotline.api.query.FlightAttentionApi.OwnMeeting;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews.OwnConflict;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.ProximityViews.Warning;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the flights that an item is about, and the dangers that it can cause. */
final class RelatedItems {
  private RelatedItems() {}

  /** Returns the ids of the two flights of a conflict, ours first; none for any other item. */
  static List<String> flightsInConflict(TodoItem item) {
    return switch (item.subject()) {
      case Conflict each -> List.of(each.ownEntity(), each.otherEntity());
      case OwnMeeting each -> List.of(each.firstEntity(), each.secondEntity());
      case OwnConflict each -> List.of(each.firstEntity(), each.secondEntity());
      case null, default -> List.of();
    };
  }

  /** Returns the ids of the flights, of any party, whose aircraft or airspace is in a danger. */
  static Set<String> flightsIn(TodoItem danger, List<AircraftStrip> strips) {
    Set<String> flights = flightsOf(EndangeredAircraft.of(danger), strips);
    for (TodoItem part : danger.parts()) {
      switch (part.subject()) {
        case Warning warning -> flights.add(warning.entity());
        case ReportedAlert alert -> flights.add(alert.entity());
        case null, default -> {}
      }
    }
    return flights;
  }

  /**
   * Returns a test for whether a danger is between two flights. Two aircraft that are merely in the
   * same airspace are not a pair.
   */
  static Predicate<List<String>> pairsIn(TodoItem danger, List<AircraftStrip> strips) {
    Set<String> flights = flightsIn(danger, strips);
    return pair ->
        flights.containsAll(pair)
            && (!(danger.subject() instanceof Warning area) || pair.contains(area.entity()));
  }

  /** Returns the ids of the flights that the strips of some aircraft name. */
  static Set<String> flightsOf(
      Collection<EndangeredAircraft> aircraft, List<AircraftStrip> strips) {
    Set<String> flights = new HashSet<>();
    for (AircraftStrip strip : strips) {
      if (strip.flight() != null && aircraft.stream().anyMatch(each -> each.has(strip))) {
        flights.add(strip.flight().entity());
      }
    }
    return flights;
  }

  /** Returns the id of our flight that an item shows to be declared for the wrong time. */
  static Optional<String> mistimedFlight(TodoItem item) {
    return switch (item.subject()) {
      case LateFlight flight -> Optional.of(flight.entity());
      case OutOfTimeFlight flight when flight.own() -> Optional.of(flight.entity());
      case FollowedFlight flight when !flight.recorded() -> Optional.of(flight.entity());
      case AircraftStrip strip
          when item.kind() == ItemKind.FLIGHT_STATE_DUE
              && strip.offer() == NoticeStatus.ENDED
              && strip.flight() != null ->
          Optional.of(strip.flight().entity());
      case null, default -> Optional.empty();
    };
  }

  /**
   * Returns whether a wrong time can explain a danger. Nothing may stand above the other dangers,
   * such as an alert or a keep-out, because the pilot has to hear of those first.
   */
  static boolean canFollowFromWrongTime(TodoItem danger) {
    return switch (danger.subject()) {
      case Warning warning ->
          danger.kind() == ItemKind.PROXIMITY && !warning.keepOut() && warning.line() == null;
      case ReportedAlert alert ->
          danger.kind() == ItemKind.REPORTED_ALERT
              && alert.aircraft() == null
              && !ReportedAlert.KEEP_OUT.equals(alert.airspace());
      case null, default -> danger.kind() == ItemKind.OWN_AIRCRAFT_OFF_PLAN;
    };
  }

  /** Returns whether an item is the deviation that has led an aircraft into other airspace. */
  static boolean isDeviationInto(TodoItem item, TodoItem danger) {
    return item.kind() == ItemKind.OWN_AIRCRAFT_OFF_PLAN
        && canFollowFromWrongTime(danger)
        && danger.subject() instanceof Warning warning
        && warning.aircraft().stream()
            .anyMatch(intruder ->
                EndangeredAircraft.of(item).stream()
                    .anyMatch(each -> intruder.aircraft().id().equals(each.track())));
  }
}
