package hotline.console.todo;

import hotline.alarms.EndangeredAircraft;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.ReportedTrack;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.TrafficViews.Track;
import hotline.api.view.traffic.TrafficWarning;
import hotline.console.message.MessageText;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState.WarnedEncounter;
import hotline.console.traffic.TrafficText;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the alert of this party's aircraft that another party's WARNING is about. Only a WARNING in
 * the generated wording qualifies, because any other text must be read in full on its own card.
 *
 * <p>Such a WARNING usually omits the call signs, but its position is midway between the two
 * aircraft, and its levels contain both. The aircraft move on, so a match is remembered.
 */
final class ReceivedWarnings {
  /** Allows for the errors of both parties' sensors, and for about 20 s of flight. */
  private static final double DISTANCE_MAX_NM = 3;

  private static final int LEVEL_MARGIN_FT = 500;

  private final PageContext page;
  private final List<TodoItem> alerts;
  private @Nullable Map<String, Track> tracks;

  /** Creates a finder for the items of the open alerts of this party's aircraft. */
  ReceivedWarnings(PageContext page, List<TodoItem> alerts) {
    this.page = page;
    this.alerts = alerts.stream().flatMap(each -> each.parts().stream()).toList();
  }

  /** Returns whether every other party has sent a WARNING about one of these alerts. */
  static boolean haveAllWarned(PageContext page, List<Alert> alerts) {
    return !page.otherParties().isEmpty()
        && page.otherParties().stream()
            .allMatch(party ->
                alerts.stream()
                    .map(each -> new WarnedEncounter(party.party(), idOf(each)))
                    .anyMatch(page.screenState()::hasReceivedWarning));
  }

  /** Returns this party's aircraft in the alert that an item warns of; none for any other item. */
  List<EndangeredAircraft> aircraftOf(TodoItem item) {
    Message message = item.incomingMessage();
    if (message == null || item.kind() != ItemKind.WARNING || message.late() || alerts.isEmpty()) {
      return List.of();
    }
    TrafficWarning warning = new MessageText(page, message).trafficWarning();
    if (warning == null) {
      return List.of();
    }
    Optional<WarnedEncounter> known = page.screenState().encounterWarnedOf(message.id());
    Optional<TodoItem> alert =
        known.isPresent()
            ? alerts.stream().filter(each -> idOf(each).equals(known.get().alert())).findFirst()
            : alerts.stream()
                .filter(each -> distanceNm(each, message, warning) <= DISTANCE_MAX_NM)
                .min(Comparator.comparingDouble(each -> distanceNm(each, message, warning)));
    alert.ifPresent(each ->
        page.screenState()
            .registerWarning(message.id(), new WarnedEncounter(message.from(), idOf(each))));
    return alert.map(EndangeredAircraft::of).orElse(List.of());
  }

  private static String idOf(Alert alert) {
    return alert.number() + " " + alert.raised();
  }

  private static String idOf(TodoItem item) {
    if (item.subject() instanceof Alert alert) {
      return idOf(alert);
    }
    ReportedAlert alert = item.subjectAs(ReportedAlert.class);
    return alert.entity() + " " + Objects.requireNonNull(alert.aircraft()).id();
  }

  /** Returns how far a WARNING is from an alert, which is infinite if it cannot be about it. */
  private double distanceNm(TodoItem item, Message message, TrafficWarning warning) {
    List<Track> pair = tracksOf(item);
    Set<String> named = new HashSet<>();
    warning.aircraft().forEach(each -> named.add(Objects.toString(each.callSign(), "")));
    if (pair.size() == 2
        && named.size() == 2
        && pair.stream()
            .allMatch(each -> each.callsign() != null && named.contains(each.callsign()))) {
      return 0;
    }
    FlightViews.Place place = message.place();
    if (pair.size() != 2
        || place == null
        || !pair.stream().allMatch(each -> isWithin(each, message.band()))) {
      return Double.POSITIVE_INFINITY;
    }
    double northNm = 0;
    double eastNm = 0;
    for (Track each : pair) {
      if (each.latNanodegrees() == null || each.lngNanodegrees() == null) {
        return Double.POSITIVE_INFINITY;
      }
      northNm += 60 * (each.latNanodegrees() - place.latNanodegrees()) / 1e9;
      eastNm +=
          60
              * Math.IEEEremainder((each.lngNanodegrees() - place.lngNanodegrees()) / 1e9, 360)
              * Math.cos(Math.toRadians(place.latNanodegrees() / 1e9));
    }
    return Math.hypot(northNm, eastNm) / 2;
  }

  private static boolean isWithin(Track track, FlightViews.@Nullable Band band) {
    Integer heightFt = track.pressureFt();
    return band == null
        || heightFt == null
        || (heightFt >= band.toFeet(band.floor()) - LEVEL_MARGIN_FT
            && heightFt <= band.toFeet(band.ceiling()) + LEVEL_MARGIN_FT);
  }

  /** Returns those tracks of an alert's two aircraft that still exist. */
  private List<Track> tracksOf(TodoItem item) {
    if (tracks == null) {
      tracks = TrafficText.tracksById(page);
    }
    Map<String, Track> seen = tracks;
    if (item.subject() instanceof Alert alert) {
      return Stream.of(alert.first(), alert.second())
          .flatMap(each -> Stream.ofNullable(seen.get(each.id())))
          .toList();
    }
    ReportedAlert alert = item.subjectAs(ReportedAlert.class);
    return Stream.concat(
            Stream.ofNullable(seen.get(Objects.requireNonNull(alert.aircraft()).id())),
            page.sharedTraffic().stream()
                .flatMap(shared -> shared.tracks().stream())
                .filter(each -> each.entity().equals(alert.entity()))
                .map(ReportedTrack::track)
                .limit(1))
        .toList();
  }
}
