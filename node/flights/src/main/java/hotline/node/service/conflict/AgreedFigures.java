package hotline.node.service.conflict;

import hotline.airspace.TimeInterval;
import hotline.flight.SortieBuilder;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.message.Arrangement;
import hotline.line.message.ArrangementLog.Proposal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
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
    final LongSummaryStatistics levelsFeet = new LongSummaryStatistics();
    long longestUs;

    void add(Proposal proposal) {
      TimeInterval period = proposal.arrangement().region().period();
      byStart.computeIfAbsent(period.startUs(), _ -> new ArrayList<>()).add(proposal);
      longestUs = Math.max(longestUs, period.endUs() - period.startUs());
      levelsOf(proposal.arrangement()).forEach(levelsFeet);
    }

    Stream<Proposal> near(Arrangement arrangement, long datumMarginFeet) {
      long changeFeet =
          levelsOf(arrangement)
              .filter(_ -> levelsFeet.getCount() > 0)
              .map(it ->
                  datumMarginFeet + Math.max(levelsFeet.getMax() - it, it - levelsFeet.getMin()))
              .max()
              .orElse(0);
      long changeUs =
          TimeUnit.MINUTES.toMicros(Math.ceilDiv(changeFeet, SortieBuilder.FEET_PER_MINUTE_MIN));
      TimeInterval period = arrangement.region().period();
      return byStart
          .subMap(period.startUs() - changeUs - longestUs, true, period.endUs() + changeUs, true)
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

  /**
   * Returns the proposals for either flight of an arrangement that overlap its period, or are so
   * near to it that the slowest aircraft could not change between their levels. They may have
   * ended.
   */
  Stream<Proposal> near(Arrangement arrangement, long datumMarginFeet) {
    return flightsOf(arrangement)
        .flatMap(flight -> Stream.ofNullable(byFlight.get(flight)))
        .flatMap(each -> each.near(arrangement, datumMarginFeet));
  }

  private static LongStream levelsOf(Arrangement arrangement) {
    return arrangement.method() instanceof Arrangement.Vertical levels
        ? LongStream.of(levels.atOrAbove().feet(), levels.atOrBelow().feet())
        : LongStream.empty();
  }

  private static Stream<EntityId> flightsOf(Arrangement arrangement) {
    return Stream.of(arrangement.proposer(), arrangement.addressee()).map(NoticeRef::entity);
  }
}
