package hotline.airspace.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Circle;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.text.BadInput;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InputReaderTest {
  private static final Position ZURICH = Position.ofDegrees(47.46, 8.55);
  private static final InputReader INPUT_READER =
      new InputReader(epochUs("2026-12-22T23:30"), List.of(Map.entry("Zürich", ZURICH)), 2_000);

  private static long epochUs(String minute) {
    return Instant.parse(minute + ":00Z").toEpochMilli() * 1_000;
  }

  @Test
  void ambiguousNumberIsRejectedWithBothReadings() {
    assertThatThrownBy(() -> INPUT_READER.band("10.000 ft STD", "12.000 ft STD"))
        .hasMessageContaining("Type 10000 or 10.");
    assertThatThrownBy(() -> INPUT_READER.height("10.000 ft")).hasMessageContaining("10000 or 10");
    assertThatThrownBy(() -> TypedDistance.mm("1,234 km")).hasMessageContaining("1234 or 1.2340");
    assertThatThrownBy(() -> TypedDistance.mm("0,926 km")).hasMessageContaining("926 or 0.926");
    assertThat(TypedDistance.mm("0.926 km")).isEqualTo(926_000);
    assertThat(TypedDistance.mm("٥٫٥ كم")).isEqualTo(5_500_000);
    for (String text : List.of("1,2,3", "1 00", "1.000.0", "1,000,5", "--1", "1e3", "5²", "")) {
      assertThatThrownBy(() -> TypedNumber.read(text), "%s", text).isInstanceOf(BadInput.class);
    }
    assertThatThrownBy(() -> TypedDistance.mm("5 m" + " ".repeat(200) + "iles"))
        .hasMessageContaining("200");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          512850.02N 0002620.96W | 51.480561111 | -0.439155556
          46,5 6,5 | 46.5 | 6.5
          46,500; −6,500 | 46.5 | -6.5
          (46.5, 6.5) | 46.5 | 6.5
          46,5° с.ш. 6,5° в.д. | 46.5 | 6.5
          46.5 north 6.5 west | 46.5 | -6.5
          lon: 6.5, lat: 46.5 | 46.5 | 6.5
          +4630-00630/ | 46.5 | -6.5
          463000N - 0063000E | 46.5 | 6.5
          https://maps.example/?q=46.5,6.5&z=3 | 46.5 | 6.5
          32T 449791 5260945 | 47.5 | 8.33333
          463000N-0063000E | 46.5 | 6.5
          N4630-W00630 | 46.5 | -6.5
          463000С 0063000В | 46.5 | 6.5
          46°30′ ю. ш. 6°30′ з. д. | -46.5 | -6.5
          ( 6d30' 0.00"E, 46d30' 0.00"N) | 46.5 | 6.5
          46 deg 30' 0.00" N, 6 deg 30' 0.00" E | 46.5 | 6.5
          46-30-00.0000N / 006-30-00.0000W | 46.5 | -6.5
          N46°30.00' E6°30.00' | 46.5 | 6.5
          46 30 00 N 006 30 00 E | 46.5 | 6.5
          46°30'00'' N , 006°30'00'' E | 46.5 | 6.5
          4630.000,N,00630.000,E | 46.5 | 6.5
          zurich | 47.46 | 8.55
          """)
  void parsesPositionFormats(String text, double lat, double lng) {
    assertThat(INPUT_READER.position(text).distanceMm(Position.ofDegrees(lat, lng)))
        .isLessThan(text.startsWith("32T") ? 2_000 : 2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "46,5",
        "46,5,6",
        "47.5,8,400",
        "-47 S 8 E",
        "47 N -8 E",
        "N -47 E 8",
        "47 N 8 N",
        "47° 30.5",
        "47°30\"N 8°E",
        "[8.2, 47.5]",
        "600000 2000000",
        "37S 400000 3900000",
        "124,5 NM from Zurich",
        "Bern",
        "473000N 12030E",
        "47N-8E",
        "32С MT 49791 60945",
        "geo:47,8;crs=moon"
      })
  void rejectsInvalidOrAmbiguousPositions(String text) {
    assertThatThrownBy(() -> INPUT_READER.position(text)).isInstanceOf(BadInput.class);
  }

  @Test
  void fourDigitsAfterMonthAreParsedAsTimeUnlessPlausibleAsYear() {
    assertThat(INPUT_READER.startUs("23 DEC 1400")).isEqualTo(epochUs("2026-12-23T14:00"));
    assertThatThrownBy(() -> INPUT_READER.startUs("23 DEC 2026")).isInstanceOf(BadInput.class);
  }

  @Test
  void parsesCirclesAndOutlines() {
    assertThat(INPUT_READER.footprint(List.of("10 nm around Zurich"), ""))
        .isEqualTo(new Circle(ZURICH, 18_520_000));
    assertThatThrownBy(() -> INPUT_READER.footprint(List.of("10 NM around Zurich"), "5 NM"))
        .hasMessageContaining("two different");
    assertThat(INPUT_READER.footprint(List.of("47N 8E", "47N 9E", "Zurich", "47N 8E"), null))
        .isEqualTo(
            new Outline(List.of(Position.ofDegrees(47, 8), Position.ofDegrees(47, 9), ZURICH)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          +20 | for 1 h | 22T23:50 | 23T00:50
          in 20 min | +1h30 | 22T23:50 | 23T01:20
          now | in 2 hours | 22T23:30 | 23T01:30
          14:02 | 03:00 | 22T14:02 | 23T03:00
          14:02 | 15:00 | 23T14:02 | 23T15:00
          2328 | 24:00Z | 22T23:28 | 23T00:00
          tomorrow 03:00 | 4:00 pm tomorrow | 23T03:00 | 23T16:00
          Wed 23 Dec 14:02Z | 23/12/2026 24:00 | 23T14:02 | 24T00:00
          23 Dec 1402Z | 18:00 UTC+3 | 23T14:02 | 23T15:00
          """)
  void parsesStartAndEndTimes(String start, String end, String from, String to) {
    assertThat(INPUT_READER.interval(start, end))
        .isEqualTo(new TimeInterval(epochUs("2026-12-" + from), epochUs("2026-12-" + to)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "01/02/2027 10:00",
        "10:00-11:00",
        "221402Z",
        "24:01",
        "14:02 CET",
        "14:02L",
        "Thu 23 Dec 14:02",
        "2026-12-23",
        "23 Dec 2026",
        "1801011200",
        "+0100",
        "in 20",
        "10:00 +15",
        "+999999999 days",
        "23.12"
      })
  void rejectsInvalidOrAmbiguousTimes(String text) {
    assertThatThrownBy(() -> INPUT_READER.startUs(text)).isInstanceOf(BadInput.class);
  }

  @Test
  void dateIsInferredDifferentlyForPastAndFutureTimes() {
    assertThat(INPUT_READER.pastUs("23:31")).isEqualTo(epochUs("2026-12-21T23:31"));
    assertThat(INPUT_READER.pastUs("yesterday 14:02")).isEqualTo(epochUs("2026-12-21T14:02"));
    assertThat(INPUT_READER.futureUs("23:29")).isEqualTo(epochUs("2026-12-23T23:29"));
    assertThatThrownBy(() -> INPUT_READER.interval("10:10", "10:00"))
        .hasMessageContaining("not after the start");
    assertThat(INPUT_READER.pathPoint("2026-12-23 10:00 Zurich FL100", 0).point())
        .isEqualTo(new PathPoint(epochUs("2026-12-23T10:00"), ZURICH, 10_000));
  }

  @ParameterizedTest
  @CsvSource({
    "GND, UNL, -6000, 500000",
    "sfc, F095, -6000, 9500",
    "2500 ft AMSL, 4500FT MSL, 100, 6900",
    "5000 ft AGL, FL100, 1100, 10000",
    "1000 m STD, 2000 m STD, 3280, 6562",
    "100 m W84, 1000 m AMSL, 100000, 1731520"
  })
  void heightBandsAreRoundedOutwards(String floor, String ceiling, long low, long high) {
    assertThat(INPUT_READER.band(floor, ceiling))
        .extracting(HeightBand::floor, HeightBand::ceiling)
        .containsExactly(low, high);
  }

  @ParameterizedTest
  @CsvSource({
    "GND, 500 ft AGL, terrain",
    "3000 ft AMSL, 2500 ft AMSL, not above",
    "UNL, FL100, not above",
    "GND, GND, not above",
    "GND, 300MSL, unit",
    "FL100, 9000 m W84, both heights in the same way"
  })
  void rejectsInvalidBands(String floor, String ceiling, String reason) {
    assertThatThrownBy(() -> INPUT_READER.band(floor, ceiling)).hasMessageContaining(reason);
  }

  @Test
  void seaLevelHeightIsRejectedWithoutMarginOrInExactBand() {
    assertThatThrownBy(() -> InputReader.at(0).band("GND", "2500 ft AMSL"))
        .hasMessageContaining("datum-margin");
    assertThatThrownBy(() -> TypedHeight.exactBand("GND", "2500 ft AMSL"))
        .hasMessageContaining("exact");
  }

  @Test
  void parsesTurkishHemispheresAndMetricLevels() {
    InputReader reader = new InputReader(0, List.of(), 1_000);
    assertThat(reader.position("41°30′K 28°15′D")).isEqualTo(Position.ofDegrees(41.5, 28.25));
    assertThat(reader.position("41,5° G, 28,25° B")).isEqualTo(Position.ofDegrees(-41.5, -28.25));
    assertThat(reader.band("M0840", "S1130")).isEqualTo(reader.band("8400 m AMSL", "11300 m STD"));
  }
}
