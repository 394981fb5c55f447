package hotline.safetynet.area;

import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the other aircraft in this party's keep-outs. It remembers which were inside when each was
 * sent, because the officer has seen those in the preview. This class is not thread-safe.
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

  private final boolean isPreviewed;
  private boolean hasRun;

  /**
   * Creates the check for the aircraft of one source. {@code isPreviewed} tells whether the preview
   * of a keep-out shows those aircraft to the officer.
   */
  ClosedAreas(boolean isPreviewed) {
    this.isPreviewed = isPreviewed;
  }

  List<AreaWarnings.Searched> update(
      TrafficPicture picture,
      List<AircraftState> states,
      List<DeclaredArea> areas,
      Landings landings,
      long datumMarginFt) {
    long nowUs = picture.nowUs();
    finder.setClockOffsetUs(picture.clockOffsetUs());
    var found =
        finder.find(
            nowUs,
            areas.isEmpty()
                ? List.of()
                : states.stream().filter(each -> !picture.isOwn(each.id())).toList(),
            areas.stream().map(DeclaredArea::area).toList(),
            datumMarginFt);

    Map<String, Map<String, Long>> nextResidents = new HashMap<>();
    Set<String> nextArrivals = new HashSet<>();
    List<AreaWarnings.Searched> searched = new ArrayList<>();
    for (DeclaredArea each : areas) {
      String id = each.area().id();
      Map<String, Long> there = residents.getOrDefault(id, new HashMap<>());
      // After a restart, it is unknown since when an aircraft has been inside.
      boolean isJustSent = isPreviewed && hasRun && !residents.containsKey(id);
      Map<String, Intrusion> intrusions = new HashMap<>(found.getOrDefault(id, Map.of()));
      landings.intrusionsIn(each, picture).forEach(intrusions::putIfAbsent);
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
      Set<String> members = new HashSet<>(each.area().members());
      members.addAll(picture.flights().trackIds());
      searched.add(
          new AreaWarnings.Searched(id, each.title(), members, each.area().enabled(), intrusions));
    }
    residents = nextResidents;
    arrivals = nextArrivals;
    hasRun = true;
    return searched;
  }

  boolean wasThereWhenSent(String area, String track) {
    return residents.getOrDefault(area, Map.of()).containsKey(track);
  }

  boolean isComplete() {
    return finder.isComplete();
  }
}
