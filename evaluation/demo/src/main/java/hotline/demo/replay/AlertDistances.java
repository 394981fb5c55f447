package hotline.demo.replay;

import hotline.api.input.Distances;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Micros;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Approach;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words the levels and distances of an alert for a line of a replay. */
final class AlertDistances {
  private AlertDistances() {}

  /**
   * Describes a sound by its present and predicted distances, and anything else by its closest
   * point so far.
   */
  static String describe(TrafficViews.Alert alert, boolean sounds, TrafficPicture picture) {
    String first = alert.first().id();
    String second = alert.second().id();
    List<RelativeMotion> motions = picture.scene().possibleMotions(first, second);
    if (motions.isEmpty() || (!sounds && alert.state() == AlertState.CURRENT)) {
      return "closest " + format(alert, alert.closestMm(), alert.closestFt());
    }
    Map<String, Track> tracks = picture.find(Stream.of(first, second));
    String now =
        levelOf(tracks.get(first))
            + " and "
            + levelOf(tracks.get(second))
            + ", "
            + Distances.formatSeparation(Math.round(1000 * motions.getFirst().horizontalM(0)))
            + " apart";
    PredictedMiss miss = alert.occurrence() == null ? null : alert.occurrence().miss();
    Optional<Approach> ahead =
        miss == null
            ? picture.scene().approach(first, second)
            : Optional.of(
                new Approach(
                    Micros.fromInstant(miss.at()), miss.horizontalMm(), miss.verticalFt()));
    return now
        + ahead
            .filter(each -> each.atUs() > picture.utcUs())
            .map(each ->
                "; "
                    + format(alert, each.horizontalMm(), each.verticalFt())
                    + " in "
                    + Math.round((each.atUs() - picture.utcUs()) / 1e6)
                    + " s")
            .orElse("");
  }

  private static String format(TrafficViews.Alert alert, long millimetres, int feet) {
    return Distances.formatSeparation(millimetres)
        + (alert.heights() == AlertHeights.UNKNOWN ? "" : " and " + feet + " ft");
  }

  private static String levelOf(@Nullable Track track) {
    if (track != null && track.pressureFt() != null) {
      return String.format(Locale.ROOT, "FL%03d", Math.round(track.pressureFt() / 100.0));
    }
    return track == null || track.geometricFt() == null ? "no height" : track.geometricFt() + " ft";
  }
}
