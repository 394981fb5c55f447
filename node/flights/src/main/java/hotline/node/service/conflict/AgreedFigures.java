package hotline.node.service.conflict;

import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.message.Arrangement;
import hotline.line.message.ArrangementLog.Proposal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The agreed levels and times in one state of the line, by flight and by period. An arrangement is
 * compared only with those that can contradict it, and not with all others of its flights.
 *
 * <p>This class is immutable.
 */
final class AgreedFigures {
  /** The proposals of one flight, by the start of their periods. */
  private static final class OfFlight {
    final NavigableMap<Long, List<Proposal>> byStart = new TreeMap<>();
    long longestUs;

    void add(Proposal proposal) {
      TimeInterval period = proposal.arrangement().region().period();
      byStart.computeIfAbsent(period.startUs(), _ -> new ArrayList<>()).add(proposal);
      longestUs = Math.max(longestUs, period.endUs() - period.startUs());
    }

    Stream<Proposal> mayOverlap(TimeInterval period) {
      return byStart
          .subMap(period.startUs() - longestUs, true, period.endUs(), true)
          .values()
          .stream()
          .flatMap(List::stream);
    }
  }

  /** The number of entries of the record from which the figures were read. */
  final long entryCount;

  private final Map<EntityId, OfFlight> byFlight = new HashMap<>();

  AgreedFigures(long entryCount, List<Proposal> agreed) {
    this.entryCount = entryCount;
    for (Proposal each : agreed) {
      if (!(each.arrangement().method() instanceof Arrangement.InWords)) {
        flightsOf(each.arrangement())
            .forEach(flight -> byFlight.computeIfAbsent(flight, _ -> new OfFlight()).add(each));
      }
    }
  }

  /** Returns the proposals that contradict an arrangement, whether they still hold or not. */
  Stream<Proposal> contradicting(Arrangement arrangement, long datumMarginFeet) {
    return flightsOf(arrangement)
        .flatMap(flight -> Stream.ofNullable(byFlight.get(flight)))
        .flatMap(each -> each.mayOverlap(arrangement.region().period()))
        .filter(each -> each.arrangement().contradicts(arrangement, datumMarginFeet));
  }

  private static Stream<EntityId> flightsOf(Arrangement arrangement) {
    return Stream.of(arrangement.proposer(), arrangement.addressee()).map(NoticeRef::entity);
  }
}
