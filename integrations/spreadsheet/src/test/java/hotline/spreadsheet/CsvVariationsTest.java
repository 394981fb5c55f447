package hotline.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.nio.charset.Charset;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that each variation of a valid CSV file either yields the same flights, or is reported with
 * a message that gives the cause.
 */
@GateTest
class CsvVariationsTest {
  private static final String VALID =
      """
      Ref,Call sign,Date,Start (UTC),End (UTC),Where,Radius,Floor,Ceiling,Remark
      1,MÉD21,2027-03-04,06:30,07:20,6.2N 31.55E,3 NM,GND,8500 ft AMSL,none
      2,RLF22,2027-03-04,23:30,00:40,6.4N 31.6E,5 NM,FL080,FL100,none
      """;

  private static final LocalDate DAY = LocalDate.of(2027, 3, 4);
  private static final List<FlightRow> FLIGHTS =
      List.of(
          new FlightRow(
              "1",
              DAY,
              "MÉD21",
              "transit",
              List.of("6.2N 31.55E"),
              false,
              "3 NM",
              "GND",
              "8500 ft AMSL",
              Instant.parse("2027-03-04T06:30:00Z"),
              Instant.parse("2027-03-04T07:20:00Z")),
          new FlightRow(
              "2",
              DAY,
              "RLF22",
              "transit",
              List.of("6.4N 31.6E"),
              false,
              "5 NM",
              "FL080",
              "FL100",
              Instant.parse("2027-03-04T23:30:00Z"),
              Instant.parse("2027-03-05T00:40:00Z")));

  private static List<FlightRow> flights(String text) {
    return Reviews.flights(text.getBytes(UTF_8), Map.of("remarks", "accept"));
  }

  private static List<RowDecision> decide(String text) {
    return Reviews.decide(text.getBytes(UTF_8), Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {",", ";", "\t", "|", " , "})
  void allSeparatorsAndLineEndingsYieldTheSameFlights(String separator) {
    for (String lineEnd : List.of("\n", "\r\n", "\r", "\r\n\r\n", ",,\n")) {
      assertThat(flights(VALID.replace("\n", lineEnd).replace(",", separator))).isEqualTo(FLIGHTS);
    }
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-8, false"})
  void allEncodingsYieldTheSameFlights(String charset, boolean hasByteOrderMark) {
    byte[] file = ((hasByteOrderMark ? "\uFEFF" : "") + VALID).getBytes(Charset.forName(charset));
    assertThat(Reviews.flights(file, Map.of())).isEqualTo(FLIGHTS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sep=,\n", "Day plan\n\n", "Date,2027-03-04,Status,final,Ref,12\n"})
  void titleAndTotalRowsAreIgnored(String title) {
    assertThat(flights(title + VALID + "Total: 2\n")).isEqualTo(FLIGHTS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2027-03-04   | 04.03.2027
          2027-03-04   | 4 Mar 2027
          2027-03-04   | 04-Mar-27
          2027-03-04   | 2027/03/04
          2027-03-04   | 2027-03-04 00:00:00
          06:30        | 0630
          06:30        | 630
          06:30        | 6:30:00
          06:30        | 06:30+00:00
          23:30        | 11:30 PM
          none         | "two, ""quoted"" words"
          """)
  void alternativeSpellingsYieldTheSameFlights(String clean, String variant) {
    assertThat(flights(VALID.replace(clean, variant))).isEqualTo(FLIGHTS);
  }

  @Test
  void lineBreakInAQuotedCellDoesNotEndTheRow() {
    assertThat(flights(VALID.replace("none", "\"two\nlines\""))).isEqualTo(FLIGHTS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC-5", "UTC - 5", "UTC−5", "GMT-05:00"})
  void utcOffsetInAHeadingAppliesToItsTimes(String zone) {
    assertThat(flights(VALID.replace("UTC", zone)).getFirst().start())
        .hasToString("2027-03-04T11:30:00Z");
  }

  @Test
  void settingsResolveAmbiguousDatesAndTimeZones() {
    byte[] file = VALID.replace("2027-03-04", "03/04/2027").replace(" (UTC)", "").getBytes(UTF_8);
    assertThat(Reviews.flights(file, Map.of("date-order", "MDY", "zone", "UTC")))
        .isEqualTo(FLIGHTS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2027-03-04   | 04/03/2027 | C2 | order
          2027-03-04   | 46450      | C2 | date format
          2027-03-04   | tomorrow   | C2 | Give a date
          2027-03-04   | ''         | C2 | missing
          2027-03-04   | 4-6 Mar 2027 | C2 | Give a date
          2027-03-04   | 2027-03-04 to 2027-03-06 | C2 | Give a date
          07:20        | 07:20+1    | E2 | time of day
          07:20        | 07:20 / 18:00 | E2 | time of day
          3 NM         | 3-5 NM     | G2 | 3-5 NM
          8500 ft AMSL | FL085/FL120 | I2 | FL085/FL120
          (UTC)        | (local)    | D2 | time zone
          (UTC)        | (UTC+5.5)  | D2 | time zone
          06:30        | 6.5        | D2 | time of day
          06:30        | 0630-0700  | D2 | time of day
          07:20        | 06:30      | E2 | start
          3 NM         | 3          | G2 | unit
          3 NM         | 1.852 km   | G2 | decimal mark
          8500 ft AMSL | 8500 ft    | I2 | reference
          Remark       | Latitude   | F2 | both a place and coordinates
          2,RLF22      | 1,RLF22    | A3 | same flight
          """)
  void errorForAnAmbiguousValueGivesItsCellAndCause(
      String clean, String variant, String cell, String cause) {
    assertThat(decide(VALID.replace(clean, variant)).getFirst().faults.toString())
        .contains(cell, cause);
  }

  @Test
  void rowWithOnlyACallSignAndADateIsNotSkipped() {
    assertThat(decide(VALID + "3,RLF23,2027-03-04\n").getLast().faults.toString()).contains("D4");
  }

  @Test
  void rowWithALevelAboveItsCeilingIsNotPreselected() {
    assertThat(decide(VALID.replace("Remark", "Level").replace("none", "FL090")))
        .extracting(RowDecision::isPreselected)
        .containsExactly(false, true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"End date", "Date to", "To date", "Until date", "Last day", "Valid to"})
  void endDateIsReadUnderEveryRecognisedHeading(String heading) {
    String text = VALID.replace("Remark", heading).replace("none", "2027-03-05");
    assertThat(flights(text).getFirst().end()).hasToString("2027-03-05T07:20:00Z");
  }

  @ParameterizedTest
  @CsvSource({"End 2, 18:00", "Ceiling 2 (ft), 9500", "Repeat, daily", "Return time, 16:00"})
  void rowIsNotPreselectedIfAnUnmappedCellMayExtendTheFlight(String heading, String value) {
    String text = VALID.replace("Remark", heading).replaceFirst("none", value).replace("none", "");
    assertThat(decide(text)).extracting(RowDecision::isPreselected).containsExactly(false, true);
    assertThat(decide(text).getFirst().warnings.toString()).contains("J2").doesNotContain(value);
  }

  @Test
  void rowRepeatedUnderAnotherRefIsNotPreselected() {
    assertThat(decide(VALID + "3" + VALID.lines().toList().getLast().substring(1)))
        .extracting(RowDecision::isPreselected)
        .containsExactly(true, true, false);
  }

  @Test
  void unclosedQuoteIsRefusedInsteadOfHidingLaterRows() {
    assertThatThrownBy(() -> decide(VALID.replaceFirst("none", "\"none")))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("Row 2");
  }

  @Test
  void commentOfAnOpenAirFileIsNotAHeadingRow() {
    byte[] file = "* name, floor, ceiling, radius\nAC R\nAN Range\n".getBytes(UTF_8);
    assertThat(Spreadsheet.read(file, 1 << 20)).isEmpty();
  }
}
