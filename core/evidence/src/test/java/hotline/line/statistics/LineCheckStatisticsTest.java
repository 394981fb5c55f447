package hotline.line.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests how the line statistics count missed line checks. The counts are compared with a model that
 * steps through the times at which a check is due.
 */
class LineCheckStatisticsTest {
  private static final long HOUR_US = 3_600_000_000L;
  private static final long FOUNDING_TIME_US = 1_800_000_000_000_000L;
  private static final CountedWeeks COUNTED_WEEKS = CountedWeeks.of(FOUNDING_TIME_US);
  private static final Week LATEST_POSSIBLE_WEEK = new Week(Integer.MAX_VALUE);

  @Test
  void lineCheckIsMissedOnlyAfterItsDueTime() {
    for (long gap = 1; gap <= 12; gap++) {
      LineCheckStatistics statistics = new LineCheckStatistics();
      statistics.onTermsInForce(new TreeMap<>(Map.of("north", FOUNDING_TIME_US)), 3, COUNTED_WEEKS);
      statistics.onCheckAnswered("north", FOUNDING_TIME_US + gap, COUNTED_WEEKS);
      assertThat(countMissedChecks(statistics, FOUNDING_TIME_US + gap))
          .as("gap %d", gap)
          .isEqualTo((gap - 1) / 3);
    }
  }

  @Test
  void countOfMissedLineChecksMatchesSimpleModel() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          LineCheckStatistics statistics = new LineCheckStatistics();
          Map<Week, Long> expected = new TreeMap<>();
          long since = FOUNDING_TIME_US;
          long everyUs = chance.between(1, 30) * HOUR_US;
          statistics.onTermsInForce(new TreeMap<>(Map.of("north", since)), everyUs, COUNTED_WEEKS);
          for (int i = 0; i < 12; i++) {
            long timeUs = since + chance.between(-50, 800) * HOUR_US / chance.between(1, 9);
            for (long due = since + everyUs; due < timeUs; due += everyUs) {
              expected.merge(COUNTED_WEEKS.countedWeekOf(due), 1L, Long::sum);
            }
            since = Math.max(since, timeUs);
            if (chance.oneIn(5)) {
              everyUs = chance.between(1, 30) * HOUR_US;
              statistics.onTermsInForce(
                  new TreeMap<>(Map.of("north", timeUs)), everyUs, COUNTED_WEEKS);
            } else {
              statistics.onCheckAnswered("north", timeUs, COUNTED_WEEKS);
            }
          }
          Map<Week, Long> found = new TreeMap<>();
          statistics.report(Week.OUT_OF_RANGE, LATEST_POSSIBLE_WEEK, since, COUNTED_WEEKS).stream()
              .filter(each -> each.missed() > 0)
              .forEach(each -> found.put(each.week(), each.missed()));
          assertThat(found).as("seed %d", seed).isEqualTo(expected);
        });
  }

  /**
   * Checks that the line checks missed since the last answered one are computed for each report and
   * not stored. Also checks that an answer dated in the year 9999 gives a report of bounded size.
   */
  @Test
  void lineChecksMissedSinceLastAnswerAreReportedButNotStored() {
    LineCheckStatistics statistics = new LineCheckStatistics();
    statistics.onTermsInForce(
        new TreeMap<>(Map.of("north", FOUNDING_TIME_US, "south", FOUNDING_TIME_US)),
        HOUR_US,
        COUNTED_WEEKS);
    assertThat(countMissedChecks(statistics, FOUNDING_TIME_US + 10 * HOUR_US)).isEqualTo(18);
    assertThat(countMissedChecks(statistics, FOUNDING_TIME_US + HOUR_US)).isZero();
    statistics.onCheckAnswered("north", 253_402_300_799_999_999L, COUNTED_WEEKS);
    List<Report.Checks> checks =
        statistics.report(Week.OUT_OF_RANGE, LATEST_POSSIBLE_WEEK, FOUNDING_TIME_US, COUNTED_WEEKS);
    assertThat(checks.stream().mapToLong(Report.Checks::missed).sum())
        .isEqualTo((253_402_300_799_999_999L - FOUNDING_TIME_US - 1) / HOUR_US);
    assertThat(checks).hasSizeLessThan(1_100);
  }

  private static long countMissedChecks(LineCheckStatistics statistics, long asOfUs) {
    return statistics
        .report(Week.OUT_OF_RANGE, LATEST_POSSIBLE_WEEK, asOfUs, COUNTED_WEEKS)
        .stream()
        .mapToLong(Report.Checks::missed)
        .sum();
  }
}
