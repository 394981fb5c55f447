package hotline.node.service.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.typed.InputReader;
import hotline.line.body.EventTime;
import hotline.node.base.Micros;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * Tests that a time of day without a date is interpreted consistently, whatever the current time.
 */
class InputParserTest {
  private static final Instant MIDNIGHT = Instant.parse("2026-11-24T00:00:00Z");
  private static final long MINUTE_US = 60_000_000;
  private static final long DAY_US = 1_440 * MINUTE_US;

  private static long durationUs(EventTime time) {
    return time.toUs() - time.fromUs();
  }

  @Test
  void endTimeIsResolvedRelativeToTheStartTime() throws Exception {
    for (int minute = 0; minute < 1_440; minute++) {
      Instant now = MIDNIGHT.plus(Duration.ofMinutes(minute)).plusMillis(267);
      InputReader input = InputReader.at(Micros.fromInstant(now));
      assertThat(durationUs(InputParser.parseEventTime(input.eventUs("1200Z"), "1210Z", input)))
          .isEqualTo(10 * MINUTE_US);
      assertThat(durationUs(InputParser.parseEventTime(input.eventUs("2350Z"), "00:10Z", input)))
          .isEqualTo(20 * MINUTE_US);
      assertThat(
              durationUs(
                  InputParser.parseEventTime(input.eventUs("2026-11-02T12:00Z"), "1210Z", input)))
          .isEqualTo(10 * MINUTE_US);
      assertThatThrownBy(() -> InputParser.parseEventTime(input.eventUs("1210Z"), "1200Z", input))
          .hasMessageContaining("before the start");
    }
  }

  @Test
  void futureTimeIsNeverResolvedToThePast() throws Exception {
    for (int minute = 0; minute < 1_440; minute++) {
      Instant now = MIDNIGHT.plus(Duration.ofMinutes(minute));
      long nowUs = now.getEpochSecond() * 1_000_000;
      assertThat(InputReader.at(nowUs).futureUs("2300Z")).isBetween(nowUs, nowUs + DAY_US - 1);
    }
    InputReader input = InputReader.at(Micros.fromInstant(MIDNIGHT));
    assertThat(input.futureUs("2030-11-02T12:00Z"))
        .isEqualTo(Instant.parse("2030-11-02T12:00:00Z").getEpochSecond() * 1_000_000);
    assertThatThrownBy(() -> input.futureUs("2020-11-02T12:00Z"))
        .hasMessageContaining("future time");
  }
}
