package hotline.node.service.flown;

import hotline.airspace.TimeInterval;
import hotline.line.base.NoticeRef;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the flights that are parts of one sortie: those with the same call sign that overlap in
 * time or follow each other closely. No proposal may tear them apart.
 *
 * <p>The times are those of the record, never those of a private route, because the result decides
 * which flights another party is asked about.
 */
public final class LinkedFlights {
  private static final long GAP_MAX_US = 5 * 60_000_000L;

  private static final int FOLLOWERS_MAX = 100;

  private record Part(NoticeRef flight, TimeInterval times) {}

  private LinkedFlights() {}

  /** Returns the groups of linked flights, each in the order of flight. */
  public static List<List<NoticeRef>> among(
      Map<NoticeRef, Extents> flights, Function<NoticeRef, Optional<String>> callSigns) {
    Map<String, List<Part>> partsByCallSign = new TreeMap<>();
    flights.forEach((flight, extents) ->
        callSigns
            .apply(flight)
            .map(LinkedFlights::normalise)
            .filter(each -> !each.isEmpty())
            .ifPresent(each ->
                partsByCallSign
                    .computeIfAbsent(each, _ -> new ArrayList<>())
                    .add(new Part(flight, extents.times()))));
    List<List<NoticeRef>> groups = new ArrayList<>();
    for (List<Part> parts : partsByCallSign.values()) {
      parts.sort(Comparator.comparingLong(each -> each.times().startUs()));
      long endUs = Long.MIN_VALUE;
      for (Part each : parts) {
        if (each.times().startUs() - GAP_MAX_US > endUs) {
          groups.add(new ArrayList<>());
        }
        groups.getLast().add(each.flight());
        endUs = Math.max(endUs, each.times().endUs());
      }
    }
    // A flight is listed twice while its amendment waits for the record.
    groups.removeIf(group -> group.stream().map(NoticeRef::entity).distinct().count() == 1);
    return groups;
  }

  /** Returns the linked flights from which a shift would tear a flight, in the order of flight. */
  public static List<Notice> followersOf(Notice flight, ViewContext context, PrivateStore store) {
    Map<NoticeRef, Notice> later =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> each.party().equals(flight.party()) && each.mode() == flight.mode())
                .filter(each -> each.startUs() >= flight.startUs() || each.endUs() > flight.endUs())
                .collect(Collectors.toMap(Notice::versionRef, each -> each)));
    Map<NoticeRef, Extents> extents = new HashMap<>();
    later.forEach((ref, each) -> extents.put(ref, new Extents(each.extents())));
    return among(extents, each -> store.label(each.entity())).stream()
        .filter(group -> group.contains(flight.versionRef()))
        .flatMap(List::stream)
        .filter(each -> !each.equals(flight.versionRef()))
        .flatMap(each -> Stream.ofNullable(later.get(each)))
        .limit(FOLLOWERS_MAX)
        .toList();
  }

  /** Returns a call sign in the form in which it is compared. */
  public static String normalise(String callSign) {
    return callSign.replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT);
  }
}
