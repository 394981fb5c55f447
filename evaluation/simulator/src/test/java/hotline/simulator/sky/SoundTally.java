package hotline.simulator.sky;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the sounds of a {@link WorkedDay}, and compares them with what the aircraft really do. */
final class SoundTally {
  private static final double MINIMUM_NM = 5;
  private static final double MINIMUM_FT = 800;

  /** A pair that has been separated for this long loses its separation anew. */
  private static final int EPISODE_GAP_S = 60;

  /** How long before a loss of separation a sound for its pair counts as its warning. */
  private static final int WARNING_MAX_S = 900;

  private static final Set<ItemKind> ALERTS =
      Set.of(ItemKind.PREDICTED_SEPARATION_LOSS, ItemKind.SEPARATION_LOSS, ItemKind.BACKSTOP);

  private record Sound(int second, String room, ItemKind kind, Set<String> pairs, String text) {}

  private record Loss(int second, String room, String pair) {}

  /**
   * The warning that one room had of a real loss of separation of its aircraft.
   *
   * @param firstS the seconds from the pair's first sound to the loss; null if nothing sounded
   * @param alertS the same for its first traffic alert
   * @param intrusionS the same for the first listing of one of the two in the other's airspace,
   *     whether or not that sounded
   */
  record Warning(
      int second,
      String room,
      String pair,
      @Nullable Integer firstS,
      @Nullable Integer alertS,
      @Nullable Integer intrusionS) {
    boolean isAMinuteAhead() {
      return firstS != null && firstS >= 60;
    }

    /** Returns whether a sound for every intrusion would have given no more of the last minute. */
    boolean losesNothingBySilence() {
      return isAMinuteAhead() || intrusionS == null || (firstS != null && firstS >= intrusionS);
    }
  }

  private final List<Sound> sounds = new ArrayList<>();

  /** The sounds that each room would have had if every intrusion sounded once it is listed. */
  private final List<Sound> intrusions = new ArrayList<>();

  private final Map<String, Set<String>> intrudingByRoom = new HashMap<>();
  private final List<Loss> losses = new ArrayList<>();
  private final Map<String, Integer> lastCloseS = new HashMap<>();

  /** Notes the true positions at one second. */
  void observe(int second, Map<WorkedFlight, Fix> fixes) {
    fixes.forEach((one, here) ->
        fixes.forEach((other, there) -> {
          if (one.callsign.compareTo(other.callsign) < 0
              && one.isAirborne()
              && other.isAirborne()
              && Math.abs(here.feet() - there.feet()) < MINIMUM_FT
              && here.distanceNm(there) < MINIMUM_NM) {
            String pair = pairOf(one.callsign, other.callsign);
            Integer lastS = lastCloseS.put(pair, second);
            if (lastS == null || second - lastS > EPISODE_GAP_S) {
              Stream.of(one.party, other.party)
                  .distinct()
                  .forEach(room -> losses.add(new Loss(second, room, pair)));
            }
          }
        }));
  }

  void add(WorkedDay day, String room, TodoItem item) {
    Set<String> pairs =
        item.parts().stream().flatMap(each -> pairsOf(day, each)).collect(Collectors.toSet());
    String text = item.title().toString().replaceAll("[\u2066-\u2069]", "") + " | " + item.key();
    sounds.add(new Sound(day.nowS(), room, item.kind(), pairs, text));
  }

  /** Notes the pairs that are new in the area proximity warnings of a room's list. */
  void noteIntrusions(WorkedDay day, String room, List<TodoItem> items) {
    Set<String> listed =
        items.stream()
            .filter(each -> each.kind() == ItemKind.PROXIMITY)
            .flatMap(each -> pairsOf(day, each))
            .collect(Collectors.toSet());
    Set<String> added = new HashSet<>(listed);
    added.removeAll(intrudingByRoom.getOrDefault(room, Set.of()));
    intrudingByRoom.put(room, listed);
    if (!added.isEmpty()) {
      intrusions.add(new Sound(day.nowS(), room, ItemKind.PROXIMITY, added, ""));
    }
  }

  private static Stream<String> pairsOf(WorkedDay day, TodoItem item) {
    return switch (item.subject()) {
      case TrafficViews.Alert alert ->
          Stream.of(pairOf(alert.first().callsign(), alert.second().callsign()));
      case BackstopFinding found -> Stream.of(pairOf(found.ownName(), found.trafficName()));
      case ProximityViews.Warning area ->
          area.aircraft().stream()
              .map(each -> pairOf(callsignOf(day, area.entity()), each.aircraft().callsign()));
      case Conflict conflict ->
          Stream.of(
              pairOf(
                  callsignOf(day, conflict.ownEntity()), callsignOf(day, conflict.otherEntity())));
      case null, default -> Stream.empty();
    };
  }

  private static String callsignOf(WorkedDay day, String flightId) {
    return day.flightOf(flightId).map(each -> each.callsign).orElse("?");
  }

  private static String pairOf(@Nullable String one, @Nullable String other) {
    return Stream.of(String.valueOf(one), String.valueOf(other))
        .sorted()
        .collect(Collectors.joining("/"));
  }

  /** Returns the number of a room's sounds from second 0 on. */
  long count(String room) {
    return soundsIn(room).filter(each -> each.second >= 0).count();
  }

  private Stream<Sound> soundsIn(String room) {
    return sounds.stream().filter(each -> each.room.equals(room));
  }

  List<Warning> warnings() {
    return losses.stream()
        .map(each ->
            new Warning(
                each.second,
                each.room,
                each.pair,
                leadS(each, sounds.stream()),
                leadS(each, sounds.stream().filter(it -> ALERTS.contains(it.kind))),
                leadS(each, intrusions.stream())))
        .toList();
  }

  private static @Nullable Integer leadS(Loss loss, Stream<Sound> candidates) {
    return candidates
        .filter(each -> each.room.equals(loss.room) && each.pairs.contains(loss.pair))
        .map(each -> loss.second - each.second)
        .filter(leadS -> leadS <= WARNING_MAX_S && leadS >= -EPISODE_GAP_S)
        .findFirst()
        .orElse(null);
  }

  /** Returns every sound, the counts by kind, and the warning of each loss of separation. */
  String report(int durationS) {
    List<String> lines = new ArrayList<>();
    for (Sound each : sounds) {
      lines.add(
          String.format(
              Locale.ROOT,
              "sound %5d s %s %s %s %s",
              each.second,
              each.room,
              each.kind,
              each.pairs,
              each.text));
    }
    for (String room : WorkedDay.PARTIES) {
      Map<ItemKind, Long> byKind =
          soundsIn(room)
              .filter(each -> each.second >= 0)
              .collect(Collectors.groupingBy(Sound::kind, TreeMap::new, Collectors.counting()));
      lines.add(
          String.format(
              Locale.ROOT,
              "room %s: %d sounds, %.1f an hour %s",
              room,
              count(room),
              count(room) * 3_600.0 / durationS,
              byKind));
    }
    for (Warning each : warnings()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "loss %5d s %s %s: first sound %s, first alert %s, first intrusion %s",
              each.second,
              each.room,
              each.pair,
              describe(each.firstS),
              describe(each.alertS),
              describe(each.intrusionS)));
    }
    return String.join("\n", lines);
  }

  private static String describe(@Nullable Integer leadS) {
    return leadS == null ? "never" : leadS + " s ahead";
  }
}
