package hotline.safetynet.danger;

import hotline.positions.ReportedTracks;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Answers for the dangers that a watch no longer knows, as after a restart, an overload or a new
 * version of an area. Such a danger is clear only once a complete check has covered its aircraft
 * for long enough to find it again. This class is not thread-safe.
 */
public final class Sightings {
  /** Exceeds the time that a watch takes to confirm a prediction. */
  private static final long CLEAR_US = 5_000_000;

  /**
   * The search for the aircraft of one danger.
   *
   * @param missedUsById when each aircraft that is not clear yet was last left unchecked
   */
  private record Search(long sinceUs, Map<String, Long> missedUsById) {
    static Search begin(Danger danger, long nowUs) {
      Map<String, Long> missed = new LinkedHashMap<>();
      danger.trackIds().forEach(id -> missed.put(id, nowUs));
      return new Search(nowUs, missed);
    }
  }

  private final Contacts contacts = new Contacts();
  private final Map<Long, Search> searches = new HashMap<>();

  /** Follows the aircraft of the forgotten dangers, which must precede the answers of an update. */
  void follow(List<Danger> forgotten, CheckedTraffic traffic) {
    Set<String> ids =
        forgotten.stream()
            .flatMap(each -> each.trackIds().filter(id -> isRecognisable(id, each)))
            .collect(Collectors.toSet());
    contacts.setOutages(traffic.outages);
    contacts.setClockOffsetUs(traffic.utcUs() - traffic.nowUs);
    contacts.update(
        traffic.nowUs,
        ids,
        traffic.tracks,
        ids.isEmpty()
            ? List.of()
            : traffic.scene.possibleStates().stream().map(AircraftState::id).toList());
    searches.keySet().retainAll(forgotten.stream().map(Danger::number).collect(Collectors.toSet()));
  }

  /** After a restart, a radar's track number may belong to another aircraft. */
  private static boolean isRecognisable(String id, Danger danger) {
    return !danger.facts().isRestored() || !id.contains("/") || ReportedTracks.isReported(id);
  }

  /** Answers for a forgotten danger, given the aircraft that another danger has taken over. */
  Answer answerFor(Danger danger, Set<String> takenOver, CheckedTraffic traffic) {
    long nowUs = traffic.nowUs;
    Search search = searches.computeIfAbsent(danger.number(), _ -> Search.begin(danger, nowUs));
    search.missedUsById.keySet().removeAll(takenOver);
    List<String> lost = new ArrayList<>();
    search.missedUsById.replaceAll((id, missedUs) -> {
      Contacts.Status status = statusOf(id, danger, search);
      if (status == Contacts.Status.LOST) {
        lost.add(id);
      }
      boolean isMissed = status == Contacts.Status.LOST || status == Contacts.Status.OVERDUE;
      return isMissed || !traffic.isComplete ? nowUs : missedUs;
    });
    // Each intruder is clear on its own, whereas a pair must be checked together.
    Predicate<Long> isClear = missedUs -> nowUs - missedUs > CLEAR_US;
    if (danger.facts().area() != null) {
      search.missedUsById.values().removeIf(isClear);
    }
    if (search.missedUsById.values().stream().allMatch(isClear)) {
      return traffic.clear(danger.facts());
    }
    LostContact loss = danger.facts().lostContact();
    if (loss == null) {
      return lost.isEmpty()
          ? Finding.unchanged(danger)
          : traffic.unknown(danger.facts(), contacts.describeLoss(lost));
    }
    return traffic.unknown(
        danger.facts(),
        lost.isEmpty() ? loss : new LostContact(lost, loss.source(), loss.sinceUs()));
  }

  private Contacts.Status statusOf(String id, Danger danger, Search search) {
    if (!isRecognisable(id, danger)) {
      return Contacts.Status.LOST;
    }
    return danger.facts().dependsOnHeights()
        ? contacts.statusOf(id, search.sinceUs)
        : contacts.horizontalStatusOf(id, search.sinceUs);
  }
}
