package hotline.traffic.asterix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.Samples;
import hotline.traffic.pcap.Capture;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks both categories field by field against data from an independent encoder, and against
 * corrupted input.
 */
class AsterixSampleTest {
  @Test
  void cat062SampleMatchesExpectedRows() {
    // The tolerances follow from the fields' resolutions: 180/2^25 degree, 0.25 m/s per component,
    // and 6.25 ft/min.
    assertSampleMatchesExpectedRows("swiss_10min_cat062.pcap", 62, 2_700, 0.5, 0.06);
  }

  @Test
  void cat021SampleMatchesExpectedRows() {
    // The tolerances follow from the fields' resolutions: 180/2^30 degree, 2^-14 NM/s, and 6.25
    // ft/min.
    assertSampleMatchesExpectedRows("swiss_10min_cat021.pcap", 21, 84, 0.111, 0.0033);
  }

  private static void assertSampleMatchesExpectedRows(
      String sample, int category, long placeNanodegrees, double knots, double degrees) {
    Capture capture = Capture.read(Samples.readBytes(sample));
    assertThat(capture.rejects()).isEmpty();
    assertThat(capture.datagrams()).hasSize(91);
    List<TargetReport> reports = new ArrayList<>();
    for (Capture.Datagram datagram : capture.datagrams()) {
      Asterix decoded = Asterix.decode(datagram.payload(), datagram.timeUs(), category);
      assertThat(decoded.rejects()).isEmpty();
      reports.addAll(decoded.reports());
    }
    List<List<String>> rows = Samples.readCsvRows("swiss_10min_expected.csv.gz");
    assertThat(reports).hasSize(1_244).hasSameSizeAs(rows);
    for (int i = 0; i < rows.size(); i++) {
      List<String> row = rows.get(i);
      TargetReport report = reports.get(i);
      if (category == 62) {
        assertThat(report.trackNumber()).isEqualTo(Integer.valueOf(row.get(0)));
      }
      assertThat(report.timeUs()).isEqualTo(Long.parseLong(row.get(1)) * 1_000_000);
      assertThat(report.aircraft()).isEqualTo(row.get(2));
      assertThat(report.callsign()).isEqualTo(row.get(3));
      Place place = Objects.requireNonNull(report.place());
      assertThat(place.latNanodegrees())
          .isCloseTo(Math.round(Double.parseDouble(row.get(4)) * 1e9), within(placeNanodegrees));
      assertThat(place.lngNanodegrees())
          .isCloseTo(Math.round(Double.parseDouble(row.get(5)) * 1e9), within(placeNanodegrees));
      assertThat(report.pressureFt()).isEqualTo(Integer.valueOf(row.get(6)));
      assertThat(requireNumber(report.speedMilliknots()) / 1000)
          .isCloseTo(Double.parseDouble(row.get(7)), within(knots));
      double off =
          requireNumber(report.trackMillidegrees()) / 1000 - Double.parseDouble(row.get(8));
      assertThat(Math.abs(Math.IEEEremainder(off, 360))).isLessThan(degrees);
      assertThat(requireNumber(report.climbFpm()))
          .isCloseTo(Double.parseDouble(row.get(9)), within(3.5));
      assertThat(report.geometricFt()).isNull();
      assertThat(report.squawk()).isNull();
    }
  }

  private static double requireNumber(@Nullable Integer value) {
    return Objects.requireNonNull(value);
  }

  /** Uses hand-encoded records for the items that the sample does not contain. */
  @Test
  void itemsMissingFromSampleAreDecoded() {
    // The record has time 1 s, squawk 7700, a geometric height of 1,600 × 6.25 ft, and cleared
    // level FL350.
    Asterix decoded = Asterix.decode(parseHex("3e00111141120000800fc0064001200578"), 0, 0);
    assertThat(decoded.rejects()).isEmpty();
    TargetReport report = decoded.reports().getFirst();
    assertThat(report.timeUs()).isEqualTo(1_000_000);
    assertThat(report.squawk()).isEqualTo("7700");
    assertThat(report.geometricFt()).isEqualTo(10_000);
    assertThat(report.clearedFt()).isEqualTo(35_000);
    assertThat(report.pressureFt()).isNull();
    // An ADS-B report that is on the ground, and one that is not.
    for (boolean ground : new boolean[] {true, false}) {
      Asterix adsB =
          Asterix.decode(parseHex("15000a4108" + "01" + (ground ? "40" : "00") + "000080"), 0, 0);
      assertThat(adsB.reports().getFirst().onGround()).isEqualTo(ground);
    }
  }

  /** The data after an item can be found only if the length of each of its parts is correct. */
  @Test
  void recordsWithEveryItemAreDecoded() {
    List<String> blocks =
        new String(Samples.readBytes("asterix_every_item.txt"), StandardCharsets.US_ASCII)
            .lines()
            .toList();
    Asterix tracks = Asterix.decode(parseHex(blocks.get(0)), 0, 62);
    assertThat(tracks.rejects()).isEmpty();
    assertThat(tracks.reports()).hasSize(2);
    assertThat(tracks.reports().getFirst().aircraft()).isEqualTo("a93f32");
    assertThat(tracks.reports().getFirst().onGround()).isTrue();
    assertThat(tracks.reports().getLast().timeUs()).isEqualTo(17_333_070_313L);
    assertThat(tracks.reports().getLast().pressureFt()).isEqualTo(353_025);
    Asterix adsB = Asterix.decode(parseHex(blocks.get(1)), 0, 21);
    assertThat(adsB.rejects()).isEmpty();
    assertThat(adsB.reports()).hasSize(2);
    assertThat(adsB.reports().getLast().timeUs()).isEqualTo(50_229_867_188L);
    assertThat(adsB.reports().getLast().aircraft()).isEqualTo("2a7c18");
    assertThat(adsB.reports().getLast().pressureFt()).isEqualTo(-105_200);
  }

  /** An altitude that the tracker has corrected to QNH is not a pressure altitude. */
  @Test
  void trackerAltitudeIsUsedUnlessQnhCorrected() {
    assertThat(decodePressureFt("0578")).isEqualTo(35_000);
    assertThat(decodePressureFt("8578")).isNull();
  }

  private static @Nullable Integer decodePressureFt(String item) {
    return Asterix.decode(parseHex("3e000b" + "110108" + "000080" + item), 0, 62)
        .reports()
        .getFirst()
        .pressureFt();
  }

  @Test
  void brokenBlocksAreCounted() {
    assertThat(Asterix.decode(parseHex("3e0002"), 0, 0).rejects())
        .containsOnlyKeys(Asterix.Reject.BAD_LENGTH);
    assertThat(Asterix.decode(parseHex("300004ff"), 0, 0).rejects())
        .containsOnlyKeys(Asterix.Reject.OTHER_CATEGORY);
    assertThat(Asterix.decode(parseHex("3e000410"), 0, 21).rejects())
        .containsOnlyKeys(Asterix.Reject.OTHER_CATEGORY);
    assertThat(Asterix.decode(parseHex("3e000410"), 0, 0).rejects())
        .containsOnlyKeys(Asterix.Reject.BROKEN_RECORD);
    // A spare item is flagged as present.
    assertThat(Asterix.decode(parseHex("3e00064000" + "00"), 0, 0).rejects())
        .containsOnlyKeys(Asterix.Reject.BROKEN_RECORD);
    // The next three blocks have no time, a time of day beyond 24 hours, and a latitude beyond the
    // pole.
    assertThat(Asterix.decode(parseHex("3e0006" + "80" + "1964"), 0, 0).rejects())
        .containsOnlyKeys(Asterix.Reject.NO_TIME);
    assertThat(Asterix.decode(parseHex("3e0007" + "10" + "ffffff"), 0, 0).rejects())
        .containsOnlyKeys(Asterix.Reject.IMPOSSIBLE);
    assertThat(
            Asterix.decode(parseHex("3e000f" + "18" + "000080" + "7000000000000000"), 0, 0)
                .rejects())
        .containsOnlyKeys(Asterix.Reject.IMPOSSIBLE);
  }

  @Test
  void timeOfDayIsAssignedToNearestDay() {
    long midnightUs = 1_533_168_000_000_000L;
    byte[] lastSecond = parseHex("3e0007" + "10" + "a8bf80"); // The time of day is 86,399 s.
    byte[] firstSecond = parseHex("3e0007" + "10" + "000080");
    assertThat(decodeTimeUs(lastSecond, midnightUs + 500_000)).isEqualTo(midnightUs - 1_000_000);
    assertThat(decodeTimeUs(firstSecond, midnightUs - 500_000)).isEqualTo(midnightUs + 1_000_000);
    assertThat(decodeTimeUs(firstSecond, midnightUs + 2_000_000)).isEqualTo(midnightUs + 1_000_000);
  }

  private static long decodeTimeUs(byte[] block, long receivedUs) {
    return Asterix.decode(block, receivedUs, 0).reports().getFirst().timeUs();
  }

  /**
   * Truncated, corrupted and random input never causes an exception, or more reports than it has
   * bytes.
   */
  @GateTest
  @Test
  void decoderNeverThrowsOnCorruptedInput() {
    List<byte[]> validDatagrams = new ArrayList<>();
    for (String sample : List.of("swiss_10min_cat062.pcap", "swiss_10min_cat021.pcap")) {
      Capture.read(Samples.readBytes(sample))
          .datagrams()
          .forEach(datagram -> validDatagrams.add(datagram.payload()));
    }
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          for (int round = 0; round < 50; round++) {
            byte[] bytes = chance.pick(validDatagrams).clone();
            for (long i = chance.between(0, 12); i > 0; i--) {
              bytes[(int) chance.between(0, bytes.length - 1)] = (byte) chance.between(0, 255);
            }
            if (chance.oneIn(3)) {
              bytes = Arrays.copyOf(bytes, (int) chance.between(0, bytes.length));
            }
            if (chance.oneIn(10)) {
              bytes = chance.bytes((int) chance.between(0, 100));
              if (bytes.length > 2) {
                bytes[0] = (byte) (chance.oneIn(2) ? 62 : 21);
                bytes[1] = 0;
                bytes[2] = (byte) bytes.length;
              }
            }
            Asterix decoded = Asterix.decode(bytes, chance.between(0, 2_000_000_000_000_000L), 0);
            assertThat(decoded.reports().size()).isLessThanOrEqualTo(bytes.length);
          }
        });
  }

  private static byte[] parseHex(String hex) {
    return HexFormat.of().parseHex(hex);
  }
}
