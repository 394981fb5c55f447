package hotline.safetynet.area;

import hotline.airspace.Position;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.report.Place;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the other aircraft in this party's keep-outs, including those that have landed there. It
 * remembers which were inside when each was sent, because the officer has seen those in the
 * preview. This class is not thread-safe.
 */
final class ClosedAreas {
  private static final long START_TOLERANCE_US = 1_000_000;

  /** After this long outside, an aircraft that comes back has arrived. */
  private static final long ABSENCE_US = 15_000_000;

  private final AreaWatch finder = new AreaWatch();

  /** For each area, when each aircraft that has been there since it was sent was last found. */
  private Map<String, Map<String, Long>> residents = Map.of();

  /** The aircraft that have arrived, which a new version of a keep-out must not silence. */
  private Set<String> arrivals = Set.of();

  /** The last report of each intruder that has landed. It outlasts the track. */
  private final Map<String, Track> landed = new HashMap<>();

  private boolean hasRun;

  List<AreaCheck.Searched> update(
      TrafficPicture picture, List<DeclaredArea> areas, List<Danger> dangers, long datumMarginFt) {
    long nowUs = picture.nowUs();
    finder.setClockOffsetUs(picture.clockOffsetUs());
    var found =
        finder.find(
            nowUs,
            areas.isEmpty()
                ? List.of()
                : picture.scene().possibleStates().stream()
                    .filter(each -> !picture.isOwn(each.id()))
                    .toList(),
            areas.stream().map(DeclaredArea::area).toList(),
            datumMarginFt);
    followLandings(picture, dangers);
    Map<String, Map<String, Long>> nextResidents = new HashMap<>();
    Set<String> nextArrivals = new HashSet<>();
    List<AreaCheck.Searched> searched = new ArrayList<>();
    for (DeclaredArea each : areas) {
      String id = each.area().id();
      Map<String, Long> there = residents.getOrDefault(id, new HashMap<>());
      // After a restart, it is unknown since when an aircraft has been inside.
      boolean isJustSent = hasRun && !residents.containsKey(id);
      Map<String, Intrusion> intrusions = new HashMap<>(found.getOrDefault(id, Map.of()));
      landed.values().stream()
          .filter(track -> standsIn(each, track, picture.utcUs()))
          .forEach(track ->
              intrusions.putIfAbsent(
                  track.id(), new Intrusion(track.id(), true, nowUs, true, false)));
      intrusions.forEach((track, intrusion) -> {
        if ((there.containsKey(track)
                && intrusion.inside()
                && nowUs - there.getOrDefault(track, 0L) <= ABSENCE_US)
            || (isJustSent
                && intrusion.entryUs() <= nowUs + START_TOLERANCE_US
                && !arrivals.contains(track))) {
          there.put(track, nowUs);
        } else {
          there.remove(track);
          nextArrivals.add(track);
        }
      });
      nextResidents.put(id, there);
      searched.add(
          new AreaCheck.Searched(
              id, each.title(), picture.flights().trackIds(), each.area().enabled(), intrusions));
    }
    residents = nextResidents;
    arrivals = nextArrivals;
    hasRun = true;
    return searched;
  }

  /** Notes the intruders that have landed, until they are seen to fly or a shift has passed. */
  private void followLandings(TrafficPicture picture, List<Danger> dangers) {
    Set<String> inside =
        dangers.stream()
            .filter(each -> !each.hasEnded() && each.title().forStrangers())
            .flatMap(each -> each.warning().intrusions().stream())
            .filter(Intrusion::inside)
            .map(Intrusion::track)
            .filter(id -> !picture.isOwn(id))
            .collect(Collectors.toSet());
    for (Track each : picture.find(inside.stream()).values()) {
      if (each.hasLanded()) {
        landed.put(each.id(), each);
      } else if (!each.onGround() && each.state() == Track.State.LIVE) {
        landed.remove(each.id());
      }
    }
    landed
        .values()
        .removeIf(each ->
            !inside.contains(each.id())
                || picture.nowUs() - each.lastUs() > Contacts.LOST_RETENTION_US);
  }

  private static boolean standsIn(DeclaredArea keepOut, Track track, long utcUs) {
    Place place = track.place();
    return place != null
        && keepOut.area().volumes().stream()
            .anyMatch(each ->
                each.times().startUs() <= utcUs
                    && each.footprint()
                        .contains(new Position(place.latNanodegrees(), place.lngNanodegrees())));
  }

  boolean wasThereWhenSent(String area, String track) {
    return residents.getOrDefault(area, Map.of()).containsKey(track);
  }

  boolean isComplete() {
    return finder.isComplete();
  }
}
