package hotline.traffic.watch;

import hotline.traffic.track.Track;
import hotline.traffic.track.TrackAssessment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Every state that the aircraft of a {@link Scene} may have. This class is thread-safe. */
final class SceneStates {
  /** One state of an aircraft, with the ID of that aircraft's main track. */
  record Possibility(String id, AircraftSnapshot state, boolean isTrusted) {}

  /** The tracks that have a state to show, and those states in the same order. */
  final List<String> trackIds;

  final List<AircraftSnapshot> shown;

  /** The assessments of the tracks about which anything is known, by ID. */
  private final Map<String, TrackAssessment> assessments = new HashMap<>();

  /** The states that no main track shows, by the ID of the main track. */
  private final Map<String, List<AircraftSnapshot>> others = new LinkedHashMap<>();

  private final Map<String, AircraftSnapshot> heightless = new HashMap<>();

  /** When the position of each slow track was measured, by ID. */
  final Map<String, Long> slowPlaceUs = new HashMap<>();

  /** Returns the index of a track ID, or −1 if the track shows no state. */
  private final ToIntFunction<String> indexOf;

  /** The IDs of the main tracks of this party's aircraft. */
  private final Set<String> ownIds;

  /** Creates the states of aircraft that are all trusted. */
  SceneStates(List<String> trackIds, List<AircraftSnapshot> shown) {
    this.trackIds = trackIds;
    this.shown = shown;
    indexOf = trackIds::indexOf;
    ownIds = Set.of();
  }

  SceneStates(Readings readings) {
    trackIds = readings.shownIds;
    shown = readings.statesWithHeight.subList(0, trackIds.size());
    indexOf = readings::shownIndexOf;
    ownIds = readings.ownMainIds();
    for (Reading each : readings.unusual()) {
      Track track = each.track();
      if (!each.isMain()) {
        others.computeIfAbsent(track.mainId(), _ -> new ArrayList<>()).add(each.state());
      }
      if (track.assessment().isSlow()) {
        slowPlaceUs.put(track.id(), track.placeUs() - track.assessment().delayUs());
      }
      if (each.kind() == Reading.Kind.ANY_LEVEL) {
        heightless.put(track.id(), each.state());
      }
      if (!track.assessment().equals(TrackAssessment.TRUSTED)) {
        assessments.put(track.id(), track.assessment());
      }
    }
  }

  boolean isOwn(String id) {
    return ownIds.contains(mainId(id));
  }

  boolean hasAdvisory(String id) {
    return assessments.getOrDefault(id, TrackAssessment.TRUSTED).resolutionAdvisory();
  }

  boolean hasNoHeight(String id) {
    return heightless.containsKey(id);
  }

  boolean isDoubtful(String id) {
    return assessments.getOrDefault(id, TrackAssessment.TRUSTED).doubt() != null;
  }

  String mainId(String id) {
    return Objects.requireNonNullElse(
        assessments.getOrDefault(id, TrackAssessment.TRUSTED).aliasOf(), id);
  }

  @Nullable AircraftSnapshot findShown(String id) {
    int at = indexOf.applyAsInt(id);
    return at < 0 ? heightless.get(id) : shown.get(at);
  }

  /** Returns all states of the aircraft that a track shows. */
  List<AircraftSnapshot> statesOf(String id) {
    return Stream.concat(
            Stream.ofNullable(findShown(mainId(id))),
            others.getOrDefault(mainId(id), List.of()).stream())
        .toList();
  }

  /** Returns the states of all aircraft that a filter accepts, beginning with the shown ones. */
  List<Possibility> select(Predicate<AircraftSnapshot> filter) {
    List<Possibility> all = new ArrayList<>();
    for (int i = 0; i < shown.size(); i++) {
      String id = trackIds.get(i);
      if (filter.test(shown.get(i)) && mainId(id).equals(id)) {
        all.add(new Possibility(id, shown.get(i), !isDoubtful(id)));
      }
    }
    others.forEach((id, states) ->
        states.stream().filter(filter).forEach(each -> all.add(new Possibility(id, each, false))));
    return all;
  }
}
