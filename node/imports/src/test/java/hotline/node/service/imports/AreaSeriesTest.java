package hotline.node.service.imports;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.TimeInterval;
import hotline.api.request.NoticeRequest;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AreaSeriesTest {
  private static final long HOUR_US = 3_600_000_000L;
  private static final long FIRST_HOUR =
      Instant.parse("2027-01-04T00:00:00Z").getEpochSecond() / 3_600;

  /** Schedules that are active in the first hour, and an independent reading of each. */
  private static final Map<String, Predicate<LocalDateTime>> SCHEDULES =
      Map.of(
          "H24", _ -> true,
          "DAILY 2200-0300", at -> at.getHour() >= 22 || at.getHour() < 3,
          "MON-WED H24", at -> at.getDayOfWeek().compareTo(DayOfWeek.WEDNESDAY) <= 0,
          "04 0000-0200", at -> at.getDayOfMonth() == 4 && at.getHour() < 2);

  /** The node is off for random times, and the longest period of the terms changes. */
  @ParameterizedTest
  @ValueSource(strings = {"H24", "DAILY 2200-0300", "MON-WED H24", "04 0000-0200"})
  void everyActiveHourOfTheNextWeekIsDeclaredOnceAndNoOther(String schedule) {
    Predicate<LocalDateTime> isActive = SCHEDULES.getOrDefault(schedule, _ -> false);
    var random = new Random(schedule.hashCode());
    long endHour = FIRST_HOUR + 24 * 120 + 1;
    var continuation =
        new NoticeRequest.Continuation(
            Instant.ofEpochSecond(3_600 * endHour), false, schedule, List.of("47 N 8 E"));
    var request = NoticeRequest.Declare.builder("transit").continuation(continuation).build();
    List<TimeInterval> declared = new ArrayList<>(List.of(hour(FIRST_HOUR)));

    for (long now = FIRST_HOUR; now < endHour + 48; now += 1 + random.nextInt(250)) {
      long nowUs = now * HOUR_US;
      long longestUs = (4 + random.nextInt(45)) * HOUR_US;
      while (true) {
        var series = new AreaSeries(request, declared);
        var next = series.nextPeriod(nowUs, longestUs).filter(it -> series.isDue(it, nowUs));
        if (next.isEmpty()) {
          break;
        }
        assertThat(next.get().endUs() - next.get().startUs()).isLessThanOrEqualTo(longestUs);
        declared.add(next.get());
      }
      for (long each = now; each < now + 7 * 24; each++) {
        var at = LocalDateTime.ofEpochSecond(3_600 * each, 0, ZoneOffset.UTC);
        assertThat(declared.stream().filter(hour(each)::overlaps).count())
            .as("the periods at %s", at)
            .isEqualTo(each < endHour && isActive.test(at) ? 1 : 0);
      }
    }
  }

  private static TimeInterval hour(long number) {
    return new TimeInterval(number * HOUR_US, (number + 1) * HOUR_US);
  }
}
