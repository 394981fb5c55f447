package hotline.node.service.traffic;

import hotline.api.view.traffic.TrafficViews;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.NoticeText;
import hotline.positions.ReportedTracks;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerFacts;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Situation;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Converts the parts that the views of all dangers have in common. */
public final class DangerViews {
  private DangerViews() {}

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
