package hotline.airspace.typed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.TimeInterval;
import java.time.Instant;
import java.time.LocalTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the date is inferred for an interval that is given as two times of day. */
class TimeSpanTest {
  private static final long MINUTE_US = 60_000_000;

  private static long epochUs(String dayAndClock) {
    return Instant.parse("2026-12-" + dayAndClock + ":00Z").toEpochMilli() * 1_000;
  }

  @ParameterizedTest
  @CsvSource({
    "22T16:33, 16:25, 17:30, 22T16:25, 22T17:30",
    "22T16:33, 16:00, for 1 h, 22T16:00, 22T17:00",
    "22T16:33, 16:00, in 2 hours, 22T16:00, 22T18:33",
    "22T16:33, 16:00, tomorrow 02:00, 22T16:00, 23T02:00",
    "22T16:33, 08:00, for 24 h, 22T08:00, 23T08:00",
    "22T23:55, 23:30, 01:00, 22T23:30, 23T01:00",
    "23T00:10, 23:30, 01:00, 22T23:30, 23T01:00",
    "22T16:33, 14:00, 15:00, 23T14:00, 23T15:00",
    "22T16:33, 16:00, 16:33, 23T16:00, 23T16:33",
    "22T16:33, 17:00, for 24 h, 22T17:00, 23T17:00",
    "22T16:33, 17:00, in 2 hours, 22T17:00, 22T18:33",
    "22T16:33, 17:00, tomorrow 10:00, 22T17:00, 23T10:00",
    "22T16:33, tomorrow 16:25, 17:30, 23T16:25, 23T17:30"
  })
  void undatedIntervalIsNextOccurrenceUnlessInProgress(
      String now, String start, String end, String from, String to) {
    assertThat(InputReader.at(epochUs(now)).interval(start, end))
        .isEqualTo(new TimeInterval(epochUs(from), epochUs(to)));
  }

  @Test
  void undatedIntervalAroundCurrentTimeIsReadAsInProgress() {
    for (int now = 0; now < 1_440; now += 173) {
      long nowUs = epochUs("22T00:00") + now * MINUTE_US;
      LocalTime clock = LocalTime.MIDNIGHT.plusMinutes(now);
      for (int before = 0; before < 1_380; before += 59) {
        for (int after = 1; before + after < 1_380; after += 97) {
          String start = clock.minusMinutes(before).toString();
          String end = clock.plusMinutes(after).toString();
          assertThat(InputReader.at(nowUs).interval(start, end))
              .as("%s-%s at %s", start, end, clock)
              .isEqualTo(new TimeInterval(nowUs - before * MINUTE_US, nowUs + after * MINUTE_US));
        }
      }
    }
  }

  @Test
  void pastIntervalUsesMostRecentOccurrence() {
    assertThat(InputReader.at(epochUs("22T16:33")).pastInterval("14:00", "15:00"))
        .isEqualTo(new TimeInterval(epochUs("22T14:00"), epochUs("22T15:00")));
  }
}
