package hotline.line.statistics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts answered and missed line checks.
 *
 * <p>A check is due at the interval that the terms specify, measured from the last answered check
 * or from when the terms took effect. Each interval that passes without an answer counts as missed.
 * The starting time never moves backwards: an answer signed earlier than the previous one is
 * counted, but does not change the schedule.
 */
final class LineCheckStatistics {
  private record Key(Week week, String party) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::week).thenComparing(Key::party);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  private static final class CheckCounts {
    private long answeredCount;
    private long missedCount;
  }

  private final Map<Key, CheckCounts> countsByWeekAndParty = new TreeMap<>();

  /** For each party, the time from which the interval until its next line check is measured. */
  private final Map<String, Long> scheduleStartUsByParty = new TreeMap<>();

  private long checkIntervalUs;

  /**
   * Restarts every party's schedule of line checks when new terms take effect.
   *
   * @param termsStartUsByParty for each party, the time at which the terms took effect
   */
  void onTermsInForce(
      SortedMap<String, Long> termsStartUsByParty, long newIntervalUs, CountedWeeks countedWeeks) {
    termsStartUsByParty.forEach((party, timeUs) -> {
      countMissedChecks(countsByWeekAndParty, party, timeUs, countedWeeks);
      scheduleStartUsByParty.merge(party, timeUs, Math::max);
    });
    checkIntervalUs = newIntervalUs;
  }

  /** Counts a line check that a party has answered. */
  void onCheckAnswered(String party, long timeUs, CountedWeeks countedWeeks) {
    countMissedChecks(countsByWeekAndParty, party, timeUs, countedWeeks);
    scheduleStartUsByParty.merge(party, timeUs, Math::max);
    countsFor(countsByWeekAndParty, countedWeeks.countedWeekOf(timeUs), party).answeredCount++;
  }

  private static CheckCounts countsFor(Map<Key, CheckCounts> target, Week week, String party) {
    return target.computeIfAbsent(new Key(week, party), _ -> new CheckCounts());
  }

  /**
   * Adds the line checks that the party missed before {@code timeUs} to the weekly counts in {@code
   * target}.
   */
  private void countMissedChecks(
      Map<Key, CheckCounts> target, String party, long timeUs, CountedWeeks countedWeeks) {
    Long scheduleStartUs = scheduleStartUsByParty.get(party);
    if (scheduleStartUs == null
        || checkIntervalUs == 0
        || timeUs - scheduleStartUs <= checkIntervalUs) {
      return;
    }
    long missed = (timeUs - scheduleStartUs - 1) / checkIntervalUs;
    long nextIntervalNumber = 1;
    while (nextIntervalNumber <= missed) {
      Week week =
          countedWeeks.countedWeekOf(scheduleStartUs + nextIntervalNumber * checkIntervalUs);
      // Each iteration counts the missed line checks of one week. All weeks before the range that
      // the statistics cover take a single iteration, and so do all weeks after it.
      long endUs =
          week.equals(Week.OUT_OF_RANGE)
              ? endOfOutOfRangeWeeksUs(scheduleStartUs, nextIntervalNumber, countedWeeks)
              : week.endUs();
      long lastIntervalNumber = Math.min(missed, (endUs - 1 - scheduleStartUs) / checkIntervalUs);
      countsFor(target, week, party).missedCount += lastIntervalNumber - nextIntervalNumber + 1;
      nextIntervalNumber = lastIntervalNumber + 1;
    }
  }

  private long endOfOutOfRangeWeeksUs(
      long scheduleStartUs, long nextIntervalNumber, CountedWeeks countedWeeks) {
    long firstUs = new Week(countedWeeks.first()).startUs();
    return scheduleStartUs + nextIntervalNumber * checkIntervalUs < firstUs
        ? firstUs
        : Long.MAX_VALUE;
  }

  /**
   * Returns the numbers of answered and missed line checks for a range of weeks, including checks
   * missed up to {@code asOfUs}.
   */
  List<Report.Checks> report(
      Week firstWeek, Week lastWeek, long asOfUs, CountedWeeks countedWeeks) {
    Map<Key, CheckCounts> totals = new TreeMap<>();
    countsByWeekAndParty.forEach((key, count) -> {
      CheckCounts copy = countsFor(totals, key.week(), key.party());
      copy.answeredCount = count.answeredCount;
      copy.missedCount = count.missedCount;
    });
    scheduleStartUsByParty
        .keySet()
        .forEach(party -> countMissedChecks(totals, party, asOfUs, countedWeeks));
    List<Report.Checks> report = new ArrayList<>();
    totals.forEach((key, count) -> {
      if (Statistics.isInReportRange(key.week(), firstWeek, lastWeek)) {
        report.add(
            new Report.Checks(key.week(), key.party(), count.answeredCount, count.missedCount));
      }
    });
    return report;
  }
}
