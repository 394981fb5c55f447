package hotline.node.service.traffic;

import hotline.api.view.traffic.TrafficViews;
import hotline.node.service.common.AircraftText;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Situation;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Converts the closest approach and the lost contact of any kind of alert for its view. */
public final class AlertEndings {
  private AlertEndings() {}

  public static @Nullable Instant closestApproach(Situation situation) {
    Long atUs = situation.closestApproachUs();
    return atUs == null ? null : AircraftText.toInstant(atUs);
  }

  /** Converts a loss, naming each aircraft by its call sign if that is known. */
  public static TrafficViews.@Nullable ContactLoss toView(
      @Nullable LostContact loss, Map<String, Track> tracksById) {
    return toView(loss, id -> nameOf(id, tracksById));
  }

  /** Converts a loss, naming each aircraft by applying {@code names} to the id of its track. */
  public static TrafficViews.@Nullable ContactLoss toView(
      @Nullable LostContact loss, UnaryOperator<String> names) {
    return loss == null
        ? null
        : new TrafficViews.ContactLoss(
            loss.tracks().stream().map(names).toList(),
            loss.source(),
            AircraftText.toInstant(loss.sinceUs()));
  }

  /** Returns a track's call sign, or else its id. */
  public static String nameOf(String id, Map<String, Track> tracksById) {
    Track track = tracksById.get(id);
    String callsign = track == null ? null : track.callsign();
    return callsign == null ? id : callsign;
  }
}
