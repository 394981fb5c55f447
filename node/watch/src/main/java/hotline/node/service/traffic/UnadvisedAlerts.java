package hotline.node.service.traffic;

import hotline.api.view.traffic.AlertViews;
import hotline.node.service.common.AircraftText;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerFacts;
import hotline.text.Sentence;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Scene;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Provides what an alert says in place of a manoeuvre while advice is switched off, or an aircraft
 * has a slow source. What an aircraft itself reports, such as a resolution advisory, is still
 * shown.
 */
public final class UnadvisedAlerts {
  private UnadvisedAlerts() {}

  public static boolean hasSlowSource(Danger alert, Scene scene) {
    return alert.trackIds().anyMatch(id -> scene.slowPositionAge(id).isPresent());
  }

  /** Returns one item without a manoeuvre for an open alert, and none for another. */
  static List<AlertViews.Coordinated> cautionsFor(
      Danger alert, Scene scene, Map<String, Track> tracks) {
    if (!alert.isOpen()) {
      return List.of();
    }
    String aircraft =
        Collections.max(alert.facts().aircraft(), Comparator.comparing(DangerFacts.Involved::own))
            .id();
    return List.of(
        new AlertViews.Coordinated(
            aircraft,
            null,
            AircraftText.toInstant(alert.raisedUs()),
            null,
            describe(alert, scene, tracks),
            null,
            null));
  }

  /**
   * Returns the statement that there is no manoeuvre, followed by the cautions for both aircraft.
   */
  public static Sentence describe(Danger alert, Scene scene, Map<String, Track> tracks) {
    Sentence text =
        Sentence.of(hasSlowSource(alert, scene) ? "traffic.advice.slow" : "traffic.advice.off");
    for (DangerFacts.Involved each : alert.facts().aircraft()) {
      Duration age = scene.slowPositionAge(each.id()).orElse(null);
      if (age != null) {
        text = text.followedBy(Sentence.of("traffic.advice.position-age", each.name(), age));
      }
      Track track = tracks.get(each.id());
      Emergency emergency = track == null ? Emergency.NONE : track.assessment().emergency();
      if (scene.hasResolutionAdvisory(each.id())) {
        text = text.followedBy(Sentence.of("traffic.advice.advisory", each.name()));
      } else if (emergency == Emergency.RADIO_FAILURE || emergency == Emergency.LOST_LINK) {
        text = text.followedBy(Sentence.of("traffic.advice.unreachable", each.name()));
      }
    }
    return text;
  }
}
