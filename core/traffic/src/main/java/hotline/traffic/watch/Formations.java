package hotline.traffic.watch;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The groups of aircraft that fly together at one update of the watch. A group consists either of
 * members of one of this party's flights that have not split up, or of other aircraft that have
 * flown together since they were first seen. It never contains both kinds.
 *
 * <p>This class is immutable.
 */
public final class Formations {
  /** The state in which every aircraft flies alone. */
  public static final Formations NONE = new Formations(Map.of());

  private final Map<String, List<String>> groupsByTrackId;

  private Formations(Map<String, List<String>> groupsByTrackId) {
    this.groupsByTrackId = groupsByTrackId;
  }

  /**
   * Returns whether two aircraft are near enough to fly together. They join within 1.5 NM and 500
   * ft, and part beyond 2 NM or 700 ft.
   *
   * @param wereTogether the previous result for the two aircraft
   */
  public static boolean isFormationDistance(double metres, double feet, boolean wereTogether) {
    return wereTogether ? metres <= 2 * 1_852 && feet <= 700 : metres <= 1.5 * 1_852 && feet <= 500;
  }

  /** Creates the formations from groups of track IDs, no two of which may share an ID. */
  public static Formations of(Collection<? extends Collection<String>> groups) {
    Map<String, List<String>> byTrackId = new HashMap<>();
    for (Collection<String> group : groups) {
      List<String> sorted = group.stream().sorted().toList();
      sorted.forEach(id -> byTrackId.put(id, sorted));
    }
    return new Formations(byTrackId);
  }

  /**
   * Returns these groups without the aircraft that are in an alert with another of their group. Two
   * such aircraft must not share one advice. Of each pair, the one with more such alerts is
   * removed, so that an aircraft that closes on a whole formation leaves the rest together.
   */
  Formations separatedBy(Collection<TrackIdPair> alerts) {
    List<TrackIdPair> within =
        alerts.stream().filter(each -> areTogether(each.first(), each.second())).toList();
    if (within.isEmpty()) {
      return this;
    }
    Map<String, Integer> alertCounts = new HashMap<>();
    within.forEach(pair -> pair.ids().forEach(id -> alertCounts.merge(id, 1, Integer::sum)));
    Comparator<String> byAlertCount = Comparator.comparing(id -> alertCounts.getOrDefault(id, 0));
    Set<String> removed = new HashSet<>();
    for (TrackIdPair pair : within) {
      if (Collections.disjoint(pair.ids(), removed)) {
        removed.add(
            byAlertCount.compare(pair.first(), pair.second()) > 0 ? pair.first() : pair.second());
      }
    }
    return of(
        groupsByTrackId.values().stream()
            .distinct()
            .map(group -> group.stream().filter(id -> !removed.contains(id)).toList())
            .toList());
  }

  /**
   * Returns the sorted IDs of the tracks that fly together with the given one, including itself.
   * For an aircraft that flies alone or is unknown, this is only its own ID.
   */
  public List<String> groupOf(String trackId) {
    List<String> group = groupsByTrackId.get(trackId);
    return group == null ? List.of(trackId) : group;
  }

  /** Returns whether two tracks are the same, or belong to one group. */
  public boolean areTogether(String oneId, String otherId) {
    return groupOf(oneId).getFirst().equals(groupOf(otherId).getFirst());
  }

  /** Returns the lowest ID in a track's group, or null if the aircraft flies alone. */
  public @Nullable String idOf(String trackId) {
    List<String> group = groupOf(trackId);
    return group.size() > 1 ? group.getFirst() : null;
  }
}
