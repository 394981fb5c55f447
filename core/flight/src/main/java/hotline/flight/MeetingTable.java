package hotline.flight;

import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The meetings among all of a party's flights. An update compares only the flights that have
 * changed, and computes the geometry only of pairs that are near each other at the same time. This
 * class is immutable.
 */
public final class MeetingTable {
  public static final MeetingTable EMPTY = new MeetingTable(List.of(), List.of());

  /** The next period in which two flights can meet. */
  public record Entry(EntityId first, EntityId second, TimeInterval times, boolean isIntended) {}

  private record Pair(FlownFlight first, FlownFlight second, List<TimeInterval> periods) {}

  private record Located(FlownFlight flight, GroundReach reach) {}

  private final List<Located> flights;
  private final List<Pair> pairs;

  private MeetingTable(List<Located> flights, List<Pair> pairs) {
    this.flights = flights;
    this.pairs = pairs;
  }

  /** Returns the table of the given flights. A flight that has changed must be a new instance. */
  public MeetingTable updatedTo(List<FlownFlight> next) {
    Set<FlownFlight> present = Set.copyOf(next);
    List<Pair> found = new ArrayList<>(pairs);
    found.removeIf(each -> !present.contains(each.first) || !present.contains(each.second));
    List<Located> compared = new ArrayList<>(flights);
    compared.removeIf(each -> !present.contains(each.flight));
    Set<FlownFlight> known = compared.stream().map(Located::flight).collect(Collectors.toSet());
    for (FlownFlight each : next) {
      if (!known.contains(each)) {
        GroundReach reach = each.reach();
        for (Located other : compared) {
          if (reach.touches(other.reach)) {
            addIfMeeting(found, each, other.flight);
          }
        }
        compared.add(new Located(each, reach));
      }
    }
    return new MeetingTable(compared, found);
  }

  private static void addIfMeeting(List<Pair> found, FlownFlight one, FlownFlight other) {
    List<TimeInterval> periods = KnownTraffic.meetingsOf(one, other);
    if (!periods.isEmpty()) {
      boolean isFirst = one.id().compareTo(other.id()) < 0;
      found.add(isFirst ? new Pair(one, other, periods) : new Pair(other, one, periods));
    }
  }

  /** Returns the meetings that have not ended, the earliest first. */
  public List<Entry> entriesAt(long nowUs) {
    Set<List<EntityId>> listed = new HashSet<>();
    return pairs.stream()
        .flatMap(pair ->
            pair.periods.stream()
                .filter(each -> each.endUs() > nowUs)
                .limit(1)
                .map(each ->
                    new Entry(
                        pair.first.id(),
                        pair.second.id(),
                        each,
                        pair.first.isMeantToMeet(pair.second))))
        .sorted(
            Comparator.comparingLong((Entry each) -> each.times.startUs())
                .thenComparing(Entry::first)
                .thenComparing(Entry::second))
        // A flight has two routes while its change in flight is not recorded.
        .filter(each -> listed.add(List.of(each.first, each.second)))
        .toList();
  }
}
