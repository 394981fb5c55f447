package hotline.safetynet.area;

import hotline.airspace.Position;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.Intrusion;
import hotline.traffic.report.Place;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.Track;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the aircraft that have landed while they were inside a keep-out. A keep-out endangers
 * them on the ground too, so each remains an intruder until it is seen elsewhere, even if its
 * transponder is switched off. This class is not thread-safe.
 */
final class Landings {
  /** The last report of an aircraft on the ground, which outlasts its track. */
  private record Landed(Position position, long reportedUs, boolean isOwn) {}

  private final Map<String, Landed> byTrack = new HashMap<>();

  /** Notes the landings and take-offs. An aircraft that is silent for a shift becomes unknown. */
  void update(TrafficPicture picture, List<Danger> dangers) {
    Set<String> inside =
        dangers.stream()
            .filter(each ->
                !each.hasEnded() && each.facts().title() != null && each.title().isKeepOut())
            .flatMap(each -> each.warning().intrusions().stream())
            .filter(Intrusion::inside)
            .map(Intrusion::track)
            .collect(Collectors.toSet());
    for (Track each : picture.find(inside.stream()).values()) {
      Place place = each.place();
      if (each.hasLanded() && place != null) {
        Landed known = byTrack.get(each.id());
        boolean isOwn = picture.isOwn(each.id()) || (known != null && known.isOwn);
        var position = new Position(place.latNanodegrees(), place.lngNanodegrees());
        byTrack.put(each.id(), new Landed(position, each.lastUs(), isOwn));
      } else if (!each.onGround() && each.state() == Track.State.LIVE) {
        byTrack.remove(each.id());
      }
    }
    byTrack.keySet().retainAll(inside);
    byTrack
        .values()
        .removeIf(each -> picture.nowUs() - each.reportedUs > Contacts.LOST_RETENTION_US);
  }

  /** Returns the landed aircraft that intrude on an area, by track. */
  Map<String, Intrusion> intrusionsIn(DeclaredArea area, TrafficPicture picture) {
    Map<String, Intrusion> found = new HashMap<>();
    byTrack.forEach((id, landed) -> {
      if (area.title().isKeepOut()
          && area.title().forStrangers() != landed.isOwn
          && area.area().volumes().stream()
              .anyMatch(each ->
                  each.times().startUs() <= picture.utcUs()
                      && each.footprint().contains(landed.position))) {
        found.put(id, new Intrusion(id, true, picture.nowUs(), true, false));
      }
    });
    return found;
  }

  boolean contains(String track) {
    return byTrack.containsKey(track);
  }
}
