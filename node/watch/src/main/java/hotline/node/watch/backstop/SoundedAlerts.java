package hotline.node.watch.backstop;

import hotline.safetynet.SafetyNet;
import hotline.safetynet.backstop.Backstop.Collision;
import hotline.safetynet.backstop.Backstop.Fix;
import hotline.safetynet.backstop.Backstop.Sighting;
import hotline.safetynet.backstop.Backstop.Source;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.Outlook;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The open alerts of the main watch that have sounded as a threat. Only they cover a collision. */
final class SoundedAlerts {
  /**
   * The age beyond which an alert covers no collision, because the check that renews it has
   * stalled.
   */
  private static final long CURRENT_US = 15_000_000;

  private final List<Danger> alerts;
  private final Map<String, Track> tracksById;
  private final long nowUs;

  SoundedAlerts(SafetyNet net, long utcUs) {
    alerts =
        net.dangers().stream()
            .filter(each -> each.facts().pair() != null && each.isOpen())
            .filter(each -> utcUs - each.situation().lastUs() <= CURRENT_US)
            .filter(SoundedAlerts::hasSoundedAsThreat)
            .toList();
    tracksById = net.picture().find(alerts.stream().flatMap(Danger::trackIds));
    nowUs = utcUs - net.picture().clockOffsetUs();
  }

  private static boolean hasSoundedAsThreat(Danger alert) {
    Outlook outlook = alert.facts().outlook();
    return !alert.facts().isQuiet()
        && ((outlook != null && outlook.threat() != null)
            || alert.has(DangerEvent.Type.COLLISION_COURSE, alert.revision()));
  }

  boolean cover(Collision collision) {
    return alerts.stream()
        .map(Danger::situation)
        .anyMatch(pair ->
            (shows(pair.first(), collision.own()) && shows(pair.second(), collision.traffic()))
                || (shows(pair.second(), collision.own())
                    && shows(pair.first(), collision.traffic())));
  }

  /** Returns whether a track of the main watch is the aircraft of one of the backstop's tracks. */
  private boolean shows(String id, Sighting raw) {
    Track track = tracksById.get(id);
    if (id.equals(raw.id()) || track == null) {
      return id.equals(raw.id());
    }
    return raw.id().equals(track.address())
        || track.assessment().mergedIds().contains(raw.id())
        || RawState.of(raw, nowUs).isSameAircraftAs(RawState.of(toSighting(track), nowUs));
  }

  private static Sighting toSighting(Track track) {
    Place place = track.place();
    var fix =
        new Fix(
            track.placeUs() / 1e6,
            place == null ? Double.NaN : place.latNanodegrees() / 1e9,
            place == null ? Double.NaN : place.lngNanodegrees() / 1e9,
            track.pressureFt() == null ? Double.NaN : track.pressureFt(),
            Objects.requireNonNullElse(track.speedMilliknots(), 0) / 1e3,
            Math.toRadians(Objects.requireNonNullElse(track.trackMillidegrees(), 0) / 1e3));
    return new Sighting(new Source(track.source(), false), track.id(), track.id(), false, fix);
  }
}
