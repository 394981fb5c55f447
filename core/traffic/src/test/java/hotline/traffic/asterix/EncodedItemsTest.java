package hotline.traffic.asterix;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Encodes each data item by hand according to the specifications, and checks how it is decoded. */
class EncodedItemsTest {
  private static final HexFormat HEX = HexFormat.of();

  /** Decodes a system track whose items are given in hexadecimal, by field reference number. */
  private static TargetReport decodeSystemTrack(Map<Integer, String> items) {
    return decodeValidReport(62, 4, items);
  }

  /** Decodes an ADS-B report whose items are given in hexadecimal, by field reference number. */
  private static TargetReport decodeAdsBReport(Map<Integer, String> items) {
    return decodeValidReport(21, 12, items);
  }

  private static TargetReport decodeValidReport(
      int category, int timeFieldNumber, Map<Integer, String> items) {
    Asterix decoded = encodeAndDecode(category, timeFieldNumber, items);
    assertThat(decoded.rejects()).isEmpty();
    return decoded.reports().getFirst();
  }

  private static Asterix encodeAndDecode(
      int category, int timeFieldNumber, Map<Integer, String> items) {
    TreeMap<Integer, String> all = new TreeMap<>(items);
    all.put(timeFieldNumber, "000080"); // The time of day is 1 s.
    StringBuilder record =
        new StringBuilder(HEX.formatHex(encodeFieldSpecification(all.lastKey(), all)));
    all.values().forEach(record::append);
    byte[] bytes = HEX.parseHex("%02x%04x%s".formatted(category, 3 + record.length() / 2, record));
    return Asterix.decode(bytes, 0, category);
  }

  /**
   * Returns the field specification: seven presence bits per byte, and a last bit that indicates
   * another byte.
   */
  private static byte[] encodeFieldSpecification(int last, Map<Integer, String> items) {
    byte[] bits = new byte[(last + 6) / 7];
    items.keySet().forEach(each -> bits[(each - 1) / 7] |= (byte) (0x80 >> (each - 1) % 7));
    for (int i = 0; i < bits.length - 1; i++) {
      bits[i] |= 1;
    }
    return bits;
  }

  private static String encodeSixBitCallsign(String callsign) {
    long bits = 0;
    for (char each : "%-8s".formatted(callsign).toCharArray()) {
      bits = bits << 6 | (each & 63);
    }
    return "%012x".formatted(bits);
  }

  private static String encodeFlightPlanItem(String callsign) {
    byte[] text = "%-7s".formatted(callsign).getBytes(StandardCharsets.US_ASCII);
    return "40" + HEX.formatHex(text);
  }

  /**
   * I062/245 is deprecated. A track without a call sign from its transponder uses that of the
   * flight plan.
   */
  @Test
  void aircraftCallSignTakesPrecedenceOverFlightPlan() {
    String item = "40" + encodeSixBitCallsign("SWR1");
    assertThat(decodeSystemTrack(Map.of(21, encodeFlightPlanItem("SWR3"))).callsign())
        .isEqualTo("SWR3");
    assertThat(
            decodeSystemTrack(
                    Map.of(
                        10, "00" + encodeSixBitCallsign("SWR2"), 21, encodeFlightPlanItem("SWR3")))
                .callsign())
        .isEqualTo("SWR2");
    assertThat(decodeSystemTrack(Map.of(10, "c0" + encodeSixBitCallsign("SWR2"))).callsign())
        .isNull();
    assertThat(
            decodeSystemTrack(
                    Map.of(
                        10,
                        "00" + encodeSixBitCallsign("SWR2"),
                        11,
                        item,
                        21,
                        encodeFlightPlanItem("SWR3")))
                .callsign())
        .isEqualTo("SWR1");
    assertThat(
            decodeSystemTrack(Map.of(11, "40" + "000000000000", 21, encodeFlightPlanItem("SWR3")))
                .callsign())
        .isEqualTo("SWR3");
  }

  @Test
  void transponderGroundStatusTakesPrecedence() {
    String surface = "010101010110";
    assertThat(decodeSystemTrack(Map.of(13, "010101010100")).onGround()).isNull();
    assertThat(decodeSystemTrack(Map.of(13, surface)).onGround()).isTrue();
    assertThat(decodeSystemTrack(Map.of(11, "0110" + "0000")).onGround()).isNull();
    assertThat(decodeSystemTrack(Map.of(11, "0110" + "0200")).onGround()).isTrue();
    assertThat(decodeSystemTrack(Map.of(11, "0130" + "0000" + "0200", 13, surface)).onGround())
        .isFalse();
    assertThat(decodeSystemTrack(Map.of(11, "0120" + "0400")).onGround()).isTrue();
    assertThat(decodeSystemTrack(Map.of(11, "0120" + "1c00", 13, surface)).onGround()).isTrue();
  }

  /** Simulated targets and fixed test transponders must never raise an alarm. */
  @Test
  void simulatedAndTestTargetsAreRejected() {
    Map<Asterix.Reject, Long> noAircraft = Map.of(Asterix.Reject.NO_AIRCRAFT, 1L);
    assertThat(encodeAndDecode(62, 4, Map.of(13, "0180")).rejects()).isEqualTo(noAircraft);
    assertThat(encodeAndDecode(62, 4, Map.of(13, "80")).reports()).hasSize(1);
    for (String item : new String[] {"02", "0120", "0110"}) {
      assertThat(encodeAndDecode(21, 12, Map.of(2, item)).rejects()).as(item).isEqualTo(noAircraft);
    }
    assertThat(encodeAndDecode(21, 12, Map.of(2, "01cc")).reports()).hasSize(1);
  }

  @Test
  void systemTrackItemsUseCorrectResolution() {
    TargetReport report =
        decodeSystemTrack(
            Map.ofEntries(
                Map.entry(5, "00800000" + "ff800000"), // The position is 45° N, 45° W.
                Map.entry(7, "0320" + "0000"), // The velocity is 800 × 0.25 m/s eastward.
                Map.entry(9, "0fc0"),
                Map.entry(11, "80" + "4b1805"),
                Map.entry(12, "0007"),
                Map.entry(17, "0578"), // The pressure altitude is 1,400 × 25 ft.
                Map.entry(18, "1600"), // The geometric height is 5,632 × 6.25 ft.
                Map.entry(20, "ff60"))); // The vertical rate is −160 × 6.25 ft/min.
    assertThat(report)
        .isEqualTo(
            new TargetReport.Builder(1_000_000)
                .trackNumber(7)
                .aircraft(0x4b1805)
                .squawk(07700)
                .place(new Place(45_000_000_000L, -45_000_000_000L))
                .pressureFt(35_000)
                .geometricFt(35_200)
                .motion(200 * 3600 / 1852.0, 90)
                .climbFpm(-1_000)
                .build());
  }

  @Test
  void adsBItemsUseCorrectResolution() {
    TargetReport report =
        decodeAdsBReport(
            Map.ofEntries(
                Map.entry(2, "01" + "00"),
                Map.entry(3, "0007"),
                Map.entry(6, "200000" + "e00000"), // The position is 45° N, 45° W.
                Map.entry(11, "4b1805"),
                Map.entry(16, "1600"), // The geometric height is 5,632 × 6.25 ft.
                Map.entry(19, "0fc0"),
                Map.entry(21, "0578"), // The pressure altitude is 1,400 × 25 ft.
                Map.entry(24, "7f60"), // The vertical rate is −160 × 6.25 ft/min.
                Map.entry(26, "0800" + "4000"), // The speed is 2,048 × 2⁻¹⁴ NM/s, on track 90°.
                Map.entry(29, encodeSixBitCallsign("SWR1")),
                Map.entry(32, "0640"))); // The selected altitude is 1,600 × 25 ft.
    assertThat(report)
        .isEqualTo(
            new TargetReport.Builder(1_000_000)
                .trackNumber(7)
                .aircraft(0x4b1805)
                .callsign("SWR1")
                .squawk(07700)
                .place(new Place(45_000_000_000L, -45_000_000_000L))
                .pressureFt(35_000)
                .geometricFt(35_200)
                .clearedFt(40_000)
                .motion(450, 90)
                .climbFpm(-1_000)
                .onGround(false)
                .build());
  }

  @Test
  void preferredItemWinsAndOutOfRangeValuesAreDropped() {
    TargetReport both =
        decodeAdsBReport(
            Map.of(
                6, "000000" + "000000",
                7, "10000000" + "f0000000",
                24, "00a0",
                25, "0140",
                32, "0640",
                33, "0578"));
    assertThat(both.place()).isEqualTo(new Place(45_000_000_000L, -45_000_000_000L));
    assertThat(both.climbFpm()).isEqualTo(1_000);
    assertThat(both.clearedFt()).isEqualTo(35_000);
    TargetReport beyond = decodeAdsBReport(Map.of(16, "7fff", 24, "80a0", 26, "8800" + "4000"));
    assertThat(beyond).isEqualTo(new TargetReport.Builder(1_000_000).trackDegrees(90).build());
  }

  @Test
  void addressTypeMarksAnonymousAddressesAndSurfaceVehicles() {
    assertThat(decodeAdsBReport(Map.of(2, "60", 11, "4b1805")).aircraft()).isEqualTo("~4b1805");
    assertThat(decodeAdsBReport(Map.of(2, "40", 11, "4b1805")).onGround()).isTrue();
  }

  @Test
  void cartesianOnlyPositionIsRejected() {
    assertThat(encodeAndDecode(62, 4, Map.of(6, "000100000100")).rejects())
        .containsOnlyKeys(Asterix.Reject.NO_WGS84_PLACE);
  }
}
