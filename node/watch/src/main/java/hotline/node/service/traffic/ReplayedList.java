package hotline.node.service.traffic;

import hotline.alarms.AttendedList;
import hotline.api.query.TodoItem;
import hotline.api.view.StripViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Micros;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.flight.AircraftChecks;
import hotline.safetynet.flight.BindingArrangements;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import hotline.traffic.track.Track;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Presents checks that run without a node to an {@link AttendedList}. This class is not
 * thread-safe.
 */
public final class ReplayedList {
  private static final TrafficViews.Life UNTOUCHED =
      new TrafficViews.Life(
          AlertAlarm.UNACCEPTED, null, null, null, null, null, null, null, null, null);

  private final AttendedList list = new AttendedList();

  /** Returns the items after an update of the checks. An item sounds in only one result. */
  public List<TodoItem> update(SafetyNet net, List<Views.Trouble> warnings) {
    TrafficPicture picture = net.picture();
    List<Danger> alerts =
        net.alerts().list().stream()
            .filter(each -> !each.hasEnded() || each.soundsAfterItsEnd())
            .toList();
    Map<String, Track> tracks = picture.find(alerts.stream().flatMap(Danger::trackIds));
    return list.update(
        alerts.stream()
            .map(each -> DangerViews.toAlertView(each, tracks, picture, UNTOUCHED, null))
            .toList(),
        net.dangers().stream()
            .filter(each -> each.kind().concernsOneAircraft() && !each.hasEnded())
            .map(each ->
                StripService.toView(each, stripOf(each), null, null, BindingArrangements.UNKNOWN))
            .toList(),
        UnreliableTrafficViews.of(net.unreliable(), Optional.empty()),
        warnings,
        Micros.toInstant(picture.utcUs()));
  }

  /** Returns as much of the strip of a danger's aircraft as its item needs. */
  private static StripViews.AircraftStrip stripOf(Danger danger) {
    DangerFacts.Involved aircraft = danger.facts().aircraft().getFirst();
    var state =
        danger.kind() == DangerKind.AIRCRAFT_LOSS
            ? StripViews.StripState.NOT_SEEN
            : StripViews.StripState.AIRBORNE;
    return new StripViews.AircraftStrip(
        AircraftChecks.stripOf(danger),
        aircraft.name(),
        state,
        Micros.toInstant(danger.raisedUs()),
        null,
        true,
        aircraft.id(),
        null,
        null,
        false,
        null,
        Sentence.displayNameOf("strip.state", state));
  }
}
