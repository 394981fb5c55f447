package hotline.node.service.traffic;

import hotline.api.view.traffic.AlertCause;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.NoticeText;
import hotline.node.watch.alert.DangerItems;
import hotline.positions.ReportedTracks;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Situation;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Converts the parts that the views of all dangers have in common. */
public final class DangerViews {
  private DangerViews() {}

  static TrafficViews.Alert toAlertView(
      Danger alert,
      Map<String, Track> tracks,
      TrafficPicture picture,
      TrafficViews.Life life,
      @Nullable String joinable) {
    Situation situation = alert.situation();
    Function<String, TrafficViews.Aircraft> aircraft =
        id -> toView(alert.aircraft(id), tracks.get(id), picture.formations().idOf(id));
    return new TrafficViews.Alert(
        alert.number(),
        AlertState.valueOf(situation.state().name()),
        aircraft.apply(situation.first()),
        aircraft.apply(situation.second()),
        AlertCause.valueOf(situation.cause().name()),
        AircraftText.toInstant(alert.raisedUs()),
        AircraftText.toInstant(situation.lastUs()),
        AircraftText.toInstant(situation.beginsUs()),
        situation.closestMm(),
        situation.closestFt(),
        life,
        AlertHeights.valueOf(situation.heights().name()),
        closestApproach(situation),
        lossOf(alert),
        joinable,
        DangerItems.occurrenceOf(alert));
  }

  public static @Nullable Instant closestApproach(Situation situation) {
    Long atUs = situation.closestApproachUs();
    return atUs == null ? null : AircraftText.toInstant(atUs);
  }

  /** Converts a danger's lost contact. A reported aircraft is named by its flight. */
  public static TrafficViews.@Nullable ContactLoss lossOf(Danger danger) {
    LostContact loss = danger.facts().lostContact();
    UnaryOperator<String> names =
        id ->
            ReportedTracks.isReported(id)
                ? NoticeText.shortReference(ReportedTracks.flightOf(id))
                : danger.aircraft(id).name();
    return loss == null
        ? null
        : new TrafficViews.ContactLoss(
            loss.tracks().stream().map(names).toList(),
            loss.source(),
            AircraftText.toInstant(loss.sinceUs()));
  }

  /** Converts an aircraft, whose track may no longer exist. */
  public static TrafficViews.Aircraft toView(
      DangerFacts.Involved aircraft, @Nullable Track track, @Nullable String formation) {
    return new TrafficViews.Aircraft(
        aircraft.id(),
        aircraft.callsign(),
        track == null ? null : track.pressureFt(),
        aircraft.own(),
        TrafficService.doubtOf(track),
        formation);
  }
}
