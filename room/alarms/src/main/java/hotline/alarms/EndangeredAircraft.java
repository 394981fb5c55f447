package hotline.alarms;

import hotline.api.query.TodoItem;
import hotline.api.view.StripViews.AircraftDanger;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of this party's aircraft that a danger concerns. A kind of danger appears on its aircraft's
 * card, and orders its strip, as soon as {@link #of} and {@link Gravity} know it.
 *
 * @param name its call sign, or else another identifier; without a track, the name of its flight
 * @param track null if the danger concerns the airspace of a flight, and so all of its aircraft
 * @param formation the id of the aircraft that fly with it and get the same advice, or null
 */
public record EndangeredAircraft(String name, @Nullable String track, @Nullable String formation) {
  /** Returns the aircraft of an item, which are none unless it is a danger that has not ended. */
  public static List<EndangeredAircraft> of(TodoItem item) {
    return item.isDanger() && item.rank() != TodoItem.Rank.PAST
        ? item.parts().stream().flatMap(EndangeredAircraft::ofPart).distinct().toList()
        : List.of();
  }

  /** Stands for all aircraft of the flight that has this label or reference. */
  public static EndangeredAircraft ofFlight(String name) {
    return new EndangeredAircraft(name, null, null);
  }

  /** Returns whether a strip is that of this aircraft. */
  public boolean has(AircraftStrip strip) {
    return track == null
        ? strip.flight() != null && strip.flight().name().equals(name)
        : track.equals(strip.track());
  }

  private static Stream<EndangeredAircraft> ofPart(TodoItem item) {
    return switch (item.subject()) {
      case Alert alert -> ours(Stream.of(alert.first(), alert.second()));
      case ReportedAlert alert when alert.aircraft() != null -> ours(Stream.of(alert.aircraft()));
      case ReportedAlert area ->
          Stream.ofNullable(area.airspace())
              .filter(each -> !each.equals(ReportedAlert.KEEP_OUT))
              .map(EndangeredAircraft::ofFlight);
      case BackstopFinding finding ->
          Stream.of(new EndangeredAircraft(finding.ownName(), finding.ownTrack(), null));
      case ProximityViews.Warning area ->
          Stream.concat(
              ours(area.aircraft().stream().map(ProximityViews.Intruder::aircraft)),
              area.concernsOurFlight()
                  ? Stream.of(ofFlight(Objects.requireNonNullElse(area.label(), area.reference())))
                  : Stream.empty());
      case AircraftDanger danger ->
          Stream.of(
              new EndangeredAircraft(danger.aircraft().name(), danger.aircraft().track(), null));
      case null, default -> Stream.empty();
    };
  }

  private static Stream<EndangeredAircraft> ours(Stream<Aircraft> aircraft) {
    return aircraft
        .filter(Aircraft::own)
        .map(each ->
            new EndangeredAircraft(
                Objects.requireNonNullElse(each.callsign(), each.id()),
                each.id(),
                each.formation()));
  }
}
