package hotline.console.notice;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the splitting of a range typed in one field. An empty second end causes the form to refuse
 * it.
 */
class TypedRangeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FL100-200|FL100|FL200
          fl 100 to FL200|fl 100|FL200
          FL100 FL200|FL100|FL200
          GND/FL95|GND|FL95
          1000-2500 ft AMSL|1000 ft AMSL|2500 ft AMSL
          -100 m W84 - -20 m W84|-100 m W84|-20 m W84
          FL100-20000|FL100|20000
          10-20.000 ft|10|20.000 ft
          FL100-200-300|FL100-200-300|''
          """)
  void splitsHeightRanges(String typed, String from, String to) {
    assertThat(TypedRange.splitLevels(typed)).isEqualTo(new TypedRange(from, to));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          +20 for 1h|+20|for 1h
          from 14:20 until 15:00|14:20|15:00
          14:20Z-15:00Z|14:20Z|15:00Z
          1420/1500|1420|1500
          tomorrow 03:00–04:00|tomorrow 03:00|04:00
          2030-08-01 10:00-11:00|2030-08-01 10:00|11:00
          2030-08-01T10:00-05:00 for 1 h|2030-08-01T10:00-05:00|for 1 h
          2030-08-01T10:00-05:00|2030-08-01T10:00-05:00|''
          14:20 +02:00|14:20 +02:00|''
          +20 +60|+20|+60
          14:00-15:00 UTC|14:00|15:00 UTC
          23:00 to tomorrow 02:00|23:00|tomorrow 02:00
          03:00 tomorrow to 04:00|03:00 tomorrow|04:00
          14:00 to 27.12.2030 10:00|14:00|27.12.2030 10:00
          14:00 to 2030-12-27 10:00|14:00|2030-12-27 10:00
          2:00 PM to 4:00 PM|2:00 PM|4:00 PM
          14:00+02:00 to 16:00+02:00|14:00+02:00|16:00+02:00
          2030-08-01|2030-08-01|''
          """)
  void splitsTimeRanges(String typed, String from, String to) {
    assertThat(TypedRange.splitTimes(typed)).isEqualTo(new TypedRange(from, to));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2:00 to 4:00 PM",
        "2:00 pm - 4:00",
        "14:00-18:00 +02:00",
        "1400-1800 UTC+2",
        "2030-08-01T10:00-05:00 to 16:00",
        "14:00-15:00 tomorrow",
        "1400Z-1500Z 27 Dec"
      })
  void rangeWithAmbiguousZoneOrDayIsNotSplit(String typed) {
    assertThat(TypedRange.isAmbiguous(typed)).isTrue();
    assertThat(TypedRange.splitTimes(typed).to()).isEmpty();
  }
}
