package hotline.line.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.TimeInterval;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Tests daily time ranges, including those that span midnight. */
class DailyHoursTest {
  private static final int HOUR_S = 3600;
  private static final long HOUR_US = HOUR_S * 1_000_000L;
  private static final long SAMPLE_MIDNIGHT_US = 20_000 * 24 * HOUR_US;

  /**
   * Compares {@code DailyHours.contains} with a simple hour-by-hour check, for every daily range of
   * whole hours and every time interval of up to two days.
   */
  @GateTest
  @Test
  void dailyHoursContainIntervalOnlyIfTheyContainEveryHourOfIt() {
    for (int rangeStartHour = 0; rangeStartHour < 24; rangeStartHour++) {
      for (int rangeEndHour = 1; rangeEndHour <= 24; rangeEndHour++) {
        if (rangeStartHour == rangeEndHour) {
          continue;
        }
        DailyHours daily = new DailyHours(rangeStartHour * HOUR_S, rangeEndHour * HOUR_S);
        for (int intervalStartHour = 0; intervalStartHour < 24; intervalStartHour++) {
          for (int intervalEndHour = intervalStartHour + 1;
              intervalEndHour <= intervalStartHour + 48;
              intervalEndHour++) {
            assertThat(
                    daily.contains(
                        new TimeInterval(
                            SAMPLE_MIDNIGHT_US + intervalStartHour * HOUR_US,
                            SAMPLE_MIDNIGHT_US + intervalEndHour * HOUR_US)))
                .as("%d–%d in %s", intervalStartHour, intervalEndHour, daily.describe())
                .isEqualTo(
                    areAllHoursInRange(
                        rangeStartHour, rangeEndHour, intervalStartHour, intervalEndHour));
          }
        }
      }
    }
  }

  /**
   * Returns whether every hour from {@code intervalStartHour} until {@code intervalEndHour} lies in
   * the daily range from {@code rangeStartHour} until {@code rangeEndHour}.
   */
  private static boolean areAllHoursInRange(
      int rangeStartHour, int rangeEndHour, int intervalStartHour, int intervalEndHour) {
    for (int hour = intervalStartHour; hour < intervalEndHour; hour++) {
      int ofDay = hour % 24;
      boolean isInRange =
          rangeStartHour < rangeEndHour
              ? ofDay >= rangeStartHour && ofDay < rangeEndHour
              : ofDay >= rangeStartHour || ofDay < rangeEndHour;
      if (!isInRange) {
        return false;
      }
    }
    return true;
  }

  @Test
  void startAndEndOfDailyHoursAreExactToTheMicrosecond() {
    DailyHours night = new DailyHours(22 * HOUR_S, 6 * HOUR_S);
    long fromUs = SAMPLE_MIDNIGHT_US - 2 * HOUR_US;
    long toUs = SAMPLE_MIDNIGHT_US + 6 * HOUR_US;
    assertThat(night.contains(new TimeInterval(fromUs, toUs))).isTrue();
    assertThat(night.contains(new TimeInterval(fromUs - 1, toUs))).isFalse();
    assertThat(night.contains(new TimeInterval(fromUs, toUs + 1))).isFalse();
    assertThat(night.contains(new TimeInterval(0, 6 * HOUR_US)))
        .as("the first night of 1970")
        .isTrue();
    assertThat(night.contains(new TimeInterval(fromUs, TimeInterval.MAX_US))).isFalse();
  }

  @Test
  void dailyHoursHaveOnlyOneCanonicalForm() {
    for (int[] invalidRange :
        new int[][] {{0, 0}, {5, 5}, {86_400, 1}, {5, 0}, {-1, 5}, {0, 86_401}}) {
      assertThatThrownBy(() -> new DailyHours(invalidRange[0], invalidRange[1]))
          .isInstanceOf(IllegalArgumentException.class);
    }
    assertThat(new DailyHours(0, 86_400).isAllDay()).isTrue();
    assertThat(new DailyHours(0, 86_400).contains(new TimeInterval(0, TimeInterval.MAX_US)))
        .isTrue();
    assertThat(new DailyHours(79_200, 21_630).describe()).hasToString("22:00 to 06:00:30 UTC");
  }
}
