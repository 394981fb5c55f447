package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.input.DailyTimes;
import hotline.text.BadInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DailyTimesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "22:00-6:30",
        "2200 to 0630 UTC",
        "22h00 – 06h30",
        "22.00Z/06.30Z",
        "10:00 pm-6:30 am",
        "٢٢:٠٠-٠٦:٣٠"
      })
  void commonClockTimeFormatsAreParsed(String inputText) {
    assertThat(DailyTimes.parse(inputText)).isEqualTo(new DailyTimes(79_200, 23_400));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "22:00",
        "22:00-22:00",
        "24:00-06:00",
        "22:00-06:61",
        "22:00-06:00 UTC+2",
        "9:00-11:00 PM"
      })
  void ambiguousOrInvalidTimesAreRejected(String inputText) {
    assertThatThrownBy(() -> DailyTimes.parse(inputText))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("22:00-06:00");
  }

  @Test
  void formattedTimesRoundTrip() {
    for (int from = 0; from < 86_400; from += 97) {
      DailyTimes times = new DailyTimes(from, 86_400 - from);
      assertThat(DailyTimes.parse(times.format())).isEqualTo(times);
    }
  }
}
