package hotline.node.service.traffic;

import hotline.airspace.Position;
import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.api.view.traffic.UnreliableTraffic.AffectedAircraft;
import hotline.api.view.traffic.UnreliableTraffic.DoubtfulArea;
import hotline.line.terms.Terms;
import hotline.node.message.PlaceText;
import hotline.node.service.common.AircraftText;
import hotline.safetynet.picture.UnreliableTracks;
import hotline.text.Sentence;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the view of the aircraft that are not reliably checked. */
final class UnreliableTrafficViews {
  private static final int AFFECTED_MAX = 200;
  private static final int LISTED_AREAS_MAX = 3;
  private static final int SEARCHED_AREAS_MAX = 16;
  private static final long AREA_RADIUS_MM = 50 * 1_852_000L;

  private UnreliableTrafficViews() {}

  static UnreliableTraffic of(UnreliableTracks.Result result, Optional<Terms> terms) {
    return new UnreliableTraffic(
        result.doubtful().size(),
        findAreas(result.doubtful(), terms),
        result.affected().stream().limit(AFFECTED_MAX).map(UnreliableTrafficViews::toView).toList(),
        result.affected().isEmpty() ? null : AircraftText.toInstant(result.lastAffectedUs()));
  }

  /** Counts each track with the first earlier one that is near it, or else begins a new group. */
  private static List<DoubtfulArea> findAreas(List<Track> doubtful, Optional<Terms> terms) {
    Map<Position, Integer> counts = new LinkedHashMap<>();
    for (Track track : doubtful) {
      Place place = track.place();
      if (place != null) {
        Position at = ManoeuvreNoticeFinder.toPosition(place);
        Position centre =
            counts.keySet().stream()
                .filter(each -> each.distanceMm(at) <= AREA_RADIUS_MM)
                .findFirst()
                .orElse(at);
        if (counts.size() < SEARCHED_AREAS_MAX || counts.containsKey(centre)) {
          counts.merge(centre, 1, Integer::sum);
        }
      }
    }
    List<Map.Entry<Position, Integer>> groups = new ArrayList<>(counts.entrySet());
    groups.sort(Map.Entry.comparingByValue(Comparator.reverseOrder()));
    return groups.stream()
        .limit(LISTED_AREAS_MAX)
        .map(each ->
            new DoubtfulArea(
                PlaceText.describePosition(each.getKey(), terms).text(), each.getValue()))
        .toList();
  }

  private static AffectedAircraft toView(UnreliableTracks.Affected affected) {
    Track cause = affected.doubtful();
    TrackDoubt doubt = TrafficService.doubtOf(cause);
    Sentence reason;
    if (cause == null || doubt == null) {
      reason = Sentence.displayNameOf("traffic.unreliable", affected.reason());
    } else if (cause.id().equals(affected.id())) {
      reason = doubt.describe();
    } else {
      reason = Sentence.of("traffic.unreliable.other", UnreliableTracks.nameOf(cause));
    }
    return new AffectedAircraft(affected.id(), affected.name(), affected.own(), reason);
  }
}
