package hotline.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.traffic.csv.SingleRow;
import hotline.traffic.readsb.AircraftJson;
import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that an unreadable field of a text format costs only itself. The expected report is that of
 * the same record without the field.
 */
class UnreadableFieldsTest {
  private static final String JSON =
      """
      {"aircraft":[{"hex":"4b1805","flight":"SWR12","squawk":"1054","alt_baro":35000,\
      "alt_geom":35600,"gs":450,"track":90,"baro_rate":-64,"nav_altitude_mcp":36000,\
      "emergency":"general","type":"adsb_icao","rssi":-12,"lat":47,"lon":8,"nic":8,"rc":186,\
      "nac_p":9,"version":2,"gpsOkBefore":null,"seen":0.1,"seen_pos":0.5}]}\
      """;
  private static final String SBS =
      "MSG,3,1,1,4B1805,1,2026/12/01,10:15:00,,,SWR12,35000,450,90,47.1,8.1,-64,1054,0,0,0,0";
  private static final String CSV = "1633608001,398564,AFR9455,48.3,1.4,20250,385,16,-2560,0,1054";

  /** Returns bytes as ISO 8859-1 that are no valid value, and that leave the framing intact. */
  private static String garbage(Chance chance) {
    var text = new StringBuilder();
    for (long i = chance.between(1, 20); i > 0; i--) {
      text.append((char) chance.between(0, 255));
    }
    return text.toString().replaceAll("[\",\\\\\r\n]", "") + "?";
  }

  private static String jsonGarbage(Chance chance) {
    return chance.oneIn(2)
        ? '"' + garbage(chance) + '"'
        : chance.pick(
            List.of(
                "nan", "-nan", "-inf", "NaN", "1e999", "true", "[1]", "{\"a\":[]}", "\"\\x?\""));
  }

  private static TargetReport fromJson(String name, String value) {
    String json =
        JSON.replaceFirst('"' + name + "\":[^,}]*", '"' + name + "\":VALUE")
            .replace("VALUE", value);
    AircraftJson decoded = AircraftJson.decode(json.getBytes(StandardCharsets.ISO_8859_1), 0);
    assertThat(decoded.reports()).as(json).hasSize(1);
    return decoded.reports().getFirst();
  }

  private static String withColumn(String line, int column, String value) {
    String[] values = line.split(",", -1);
    values[column] = value;
    return String.join(",", values);
  }

  private static TargetReport fromSbs(int column, String value) {
    return ((SbsLine.Message) SbsLine.parse(withColumn(SBS, column, value))).report();
  }

  private static TargetReport suspect(TargetReport report) {
    assertThat(report.quality().suspect()).isFalse();
    return report.withQuality(report.quality().withFlags(true, report.quality().status()));
  }

  private static void assertAlways(Function<Chance, Object> decoded, Object expected) {
    Chance.seeds()
        .limit(40)
        .forEach(seed ->
            assertThat(decoded.apply(Chance.of(seed))).as("seed %d", seed).isEqualTo(expected));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "flight",
        "squawk",
        "alt_baro",
        "alt_geom",
        "gs",
        "track",
        "baro_rate",
        "nav_altitude_mcp",
        "emergency",
        "type",
        "rssi"
      })
  void descriptiveMemberCostsOnlyItself(String name) {
    assertAlways(chance -> fromJson(name, jsonGarbage(chance)), fromJson(name, "null"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"seen", "seen_pos", "nic", "rc", "nac_p", "version", "gpsOkBefore"})
  void ageOrIntegrityMakesThePositionSuspect(String name) {
    assertAlways(chance -> fromJson(name, jsonGarbage(chance)), suspect(fromJson(name, "null")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"ABC12\\u0000\\u0000\"", "\"ABC12\0\"", "\"ABC12\t\""})
  void paddedCallSignIsRead(String value) {
    assertThat(fromJson("flight", value).callsign()).isEqualTo("ABC12");
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 11, 12, 13, 16, 17, 18, 19, 20, 21})
  void descriptiveColumnOfBaseStationCostsOnlyItself(int column) {
    assertAlways(chance -> fromSbs(column, garbage(chance)), fromSbs(column, ""));
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void timeOfBaseStationMakesThePositionSuspect(int column) {
    TargetReport expected = suspect(fromSbs(column, ""));
    assertAlways(chance -> fromSbs(column, garbage(chance)), expected);
    assertThat(fromSbs(column, column == 6 ? "2026/02/30" : "25:00:00")).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6, 7, 8, 9, 10})
  void optionalCellOfATableCostsOnlyItself(int column) {
    TargetReport expected = SingleRow.read(withColumn(CSV, column, "")).orElseThrow();
    assertAlways(
        chance -> SingleRow.read(withColumn(CSV, column, garbage(chance))).orElseThrow(), expected);
  }
}
