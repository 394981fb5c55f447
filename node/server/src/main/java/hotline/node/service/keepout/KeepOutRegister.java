package hotline.node.service.keepout;

import hotline.airspace.Footprint;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.KeepOutViews.KeepOutPeriod;
import hotline.line.message.KeepOutArea;
import hotline.line.message.MessageMeaning;
import hotline.node.base.BoundedMap;
import hotline.node.message.MessageStatus;
import hotline.node.service.message.KeepOutGeometry;
import hotline.node.watch.keepout.KeepOutObstacle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the keep-outs in effect are checked, and for which period. The limits apply to
 * each sender separately, so one party's flood displaces nothing of another's. This class is
 * thread-safe.
 */
final class KeepOutRegister {
  private static final int UNCHECKED_LISTED_PER_PARTY_MAX = 100;
  private static final int CACHED_AREAS_MAX = 5_000;

  /** The difference between two clocks that the imprecision of its measurement can explain. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);

  /** A difference is rounded up to this step, so that the period does not change with each call. */
  private static final long CLOCK_STEP_US = 10_000_000;

  /**
   * A keep-out in effect.
   *
   * @param message null if it was sent on the former line
   */
  record Standing(
      String id,
      String party,
      boolean own,
      long signedUs,
      MessageMeaning.KeepOut meaning,
      @Nullable MessageStatus message) {}

  /**
   * A keep-out with the period that this node protects. Its check is never {@code RECORD_CLOSED}.
   */
  record Entry(Standing standing, TimeInterval times, KeepOutPeriod period, KeepOutCheck check) {}

  private final Map<KeepOutArea, List<Footprint>> cachedFootprints =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_AREAS_MAX));

  /**
   * Classifies keep-outs. Those whose period has begun are checked first, and then those that begin
   * soonest. Among equals the oldest comes first, so that sending more switches none off.
   *
   * @param checkedMax the number of each party's keep-outs that are checked
   * @param clockLead returns how far a party's clock is ahead of this node's
   */
  static List<Entry> classify(
      List<Standing> keepOuts,
      int checkedMax,
      long nowUs,
      Function<String, Duration> clockLead,
      Predicate<String> isStopped) {
    List<Entry> entries = new ArrayList<>();
    for (Standing each : keepOuts) {
      TimeInterval times =
          byBothClocks(
              each.meaning().area().times(),
              each.own() ? Duration.ZERO : clockLead.apply(each.party()));
      KeepOutPeriod period =
          nowUs >= times.endUs()
              ? KeepOutPeriod.OVER
              : nowUs < times.startUs() ? KeepOutPeriod.UPCOMING : KeepOutPeriod.CURRENT;
      KeepOutCheck check =
          period == KeepOutPeriod.OVER
              ? KeepOutCheck.OVER
              : isStopped.test(each.id()) ? KeepOutCheck.STOPPED : KeepOutCheck.CHECKED;
      entries.add(new Entry(each, times, period, check));
    }
    entries.sort(
        Comparator.comparing((Entry each) -> each.check() != KeepOutCheck.CHECKED)
            .thenComparingLong(each -> Math.max(nowUs, each.times().startUs()))
            .thenComparingLong(each -> each.standing().signedUs())
            .thenComparing(each -> each.standing().id()));
    return limitPerParty(entries, checkedMax);
  }

  private static List<Entry> limitPerParty(List<Entry> entries, int checkedMax) {
    Map<String, Integer> checked = new HashMap<>();
    Map<String, Integer> unchecked = new HashMap<>();
    List<Entry> listed = new ArrayList<>();
    for (Entry each : entries) {
      String party = each.standing().party();
      boolean wanted = each.check() == KeepOutCheck.CHECKED;
      if (wanted && checked.merge(party, 1, Integer::sum) <= checkedMax) {
        listed.add(each);
      } else if (unchecked.merge(party, 1, Integer::sum) <= UNCHECKED_LISTED_PER_PARTY_MAX) {
        listed.add(
            wanted
                ? new Entry(each.standing(), each.times(), each.period(), KeepOutCheck.TOO_MANY)
                : each);
      }
    }
    return listed;
  }

  /** Returns the span of this node's time in which either clock shows a time within the period. */
  static TimeInterval byBothClocks(TimeInterval period, Duration senderClockLead) {
    if (senderClockLead.abs().compareTo(CLOCK_TOLERANCE) <= 0) {
      return period;
    }
    long seconds = Math.min(senderClockLead.abs().toSeconds(), TimeInterval.MAX_US / 1_000_000);
    long differenceUs = (seconds * 1_000_000 / CLOCK_STEP_US + 1) * CLOCK_STEP_US;
    return senderClockLead.isPositive()
        ? new TimeInterval(Math.max(0, period.startUs() - differenceUs), period.endUs())
        : new TimeInterval(
            period.startUs(), Math.min(TimeInterval.MAX_US, period.endUs() + differenceUs));
  }

  KeepOutObstacle toObstacle(Entry entry) {
    Standing keepOut = entry.standing();
    return new KeepOutObstacle(
        keepOut.id(),
        keepOut.meaning().replaces().map(Object::toString).orElse(null),
        keepOut.party(),
        keepOut.own(),
        volumesOf(keepOut.meaning().area(), entry.times()));
  }

  List<Volume> volumesOf(KeepOutArea area, TimeInterval times) {
    return cachedFootprints.computeIfAbsent(area, KeepOutGeometry::footprintsOf).stream()
        .map(each -> new Volume(each, area.heights(), times))
        .toList();
  }
}
