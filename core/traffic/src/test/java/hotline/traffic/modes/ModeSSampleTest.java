package hotline.traffic.modes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.Samples;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks decoded frames field by field against pyModeS and rs1090, and tests corrupted input. */
class ModeSSampleTest {
  /** Each segment of the scale ends where the next one begins (DO-260B table 2-20). */
  @Test
  void groundMovementCodesMatchStandardTable() {
    assertThat(VelocityDecoder.decodeGroundSpeedKnots(0)).isNaN();
    assertThat(VelocityDecoder.decodeGroundSpeedKnots(125)).isNaN();
    assertThat(
            IntStream.of(1, 2, 8, 9, 12, 13, 38, 39, 93, 94, 108, 109, 123, 124)
                .mapToDouble(VelocityDecoder::decodeGroundSpeedKnots)
                .toArray())
        .containsExactly(0, .125, .875, 1, 1.75, 2, 14.5, 15, 69, 70, 98, 100, 170, 175);
  }

  /**
   * Compares a Beast stream with the frames found by an independent program and the fields decoded
   * by pyModeS.
   */
  @Test
  void beastSampleMatchesReferenceDecoders() {
    BeastStream stream = new BeastStream();
    List<BeastStream.Frame> frames = stream.add(Samples.readBytes("beast_sample.bin"));
    List<List<String>> rows = Samples.readCsvRows("beast_sample_frames.csv");
    assertThat(frames).hasSize(239).hasSameSizeAs(rows);
    assertThat(stream.skipped()).isZero();
    for (int i = 0; i < rows.size(); i++) {
      List<String> row = rows.get(i);
      BeastStream.Frame frame = frames.get(i);
      assertThat(frame.type()).isEqualTo(row.get(0).charAt(0));
      assertThat(frame.counter()).isEqualTo(Long.parseLong(row.get(1)));
      assertThat(frame.signal()).isEqualTo(Integer.parseInt(row.get(2)));
      assertThat(HexFormat.of().formatHex(frame.bytes())).isEqualTo(row.get(3));
      ModeS message = decodeValidFrame(frame.bytes());
      assertThat(message.format()).isEqualTo(Integer.parseInt(row.get(4)));
      assertThat(TargetReport.hex(message.aircraft())).isEqualTo(row.get(5));
      if (!row.get(6).isEmpty()) {
        assertThat(message.typeCode()).isEqualTo(Integer.parseInt(row.get(6)));
      }
      ExpectedFormatFields fields = ExpectedFormatFields.of(message.content());
      assertThat(fields.height()).as(row.toString()).isEqualTo(row.get(7));
      String callsign =
          message.answer() instanceof ModeS.Identification(String decodedCallsign)
              ? decodedCallsign
              : fields.callsign();
      assertThat(callsign).as(row.toString()).isEqualTo(row.get(8));
      // pyModeS truncates the speed to whole knots. For Comm-B replies it gives the speed of the
      // turn report.
      double knots =
          message.answer() instanceof TurnReport turn ? turn.knots() : Math.floor(fields.knots());
      assertCloseOrAbsent(knots, row.get(9), 0);
      assertCloseOrAbsent(fields.trackDegrees(), row.get(10), 1e-9);
      assertThat(fields.verticalRateFpm()).isEqualTo(row.get(11));
      // The frame would have been rejected if its parity check had failed.
      assertThat(row.get(12)).isIn("", "True");
    }
  }

  /**
   * Decodes a flight as received from the apron onwards. rs1090 was given the airport's position,
   * so it decodes positions earlier.
   */
  @GateTest
  @Test
  void recordedFlightMatchesReferenceDecoder() {
    CompactPosition position = new CompactPosition();
    int matchedPositions = 0;
    int undecodedPositions = 0;
    for (List<String> row : Samples.readCsvRows("modes_flight.csv.gz")) {
      byte[] frame = HexFormat.of().parseHex(row.get(1));
      if (Integer.parseInt(row.get(2)) < 16) {
        frame = Arrays.copyOf(frame, 7); // The recorder padded short frames to 14 bytes.
      }
      ModeS message = decodeValidFrame(frame);
      String description = row.toString();
      assertThat(message.format()).isEqualTo(Integer.parseInt(row.get(2)));
      assertThat(TargetReport.hex(message.aircraft())).as(description).isEqualTo("393322");
      ExpectedFormatFields fields = ExpectedFormatFields.of(message.content());
      // One frame has a metric altitude, a reserved format that rs1090 decodes and we do not.
      boolean metres = message.format() != 17 && (frame[3] & 0x40) != 0;
      if (!metres && (!row.get(3).isEmpty() || message.format() != 17)) {
        assertThat(fields.height()).as(description).isEqualTo(row.get(3));
      }
      if (message.format() == 17) {
        assertThat(fields.callsign()).as(description).isEqualTo(row.get(4));
        if (!(message.content() instanceof ModeS.Surface)) {
          assertCloseOrAbsent(fields.knots(), row.get(7), 1e-9);
          assertCloseOrAbsent(fields.trackDegrees(), row.get(8), 1e-9);
        }
        assertThat(fields.verticalRateFpm()).as(description).isEqualTo(row.get(9));
        // rs1090 reports no value if the difference is 0 ft.
        assertThat(fields.geometricDifferenceFt())
            .as(description)
            .isEqualTo(
                row.get(11).isEmpty() && "0".equals(fields.geometricDifferenceFt())
                    ? "0"
                    : row.get(11));
      } else if (!row.get(10).isEmpty()) {
        assertThat(fields.squawk()).as(description).isEqualTo(row.get(10));
      }
      long timeUs = new BigDecimal(row.get(0)).movePointRight(6).longValue();
      Place place =
          switch (message.content()) {
            case ModeS.Airborne air -> position.airborne(air.position(), timeUs);
            case ModeS.Surface ground -> position.surface(ground.position(), timeUs);
            default -> null;
          };
      if (place != null && !row.get(5).isEmpty()) {
        matchedPositions++;
        assertThat(place.latNanodegrees() / 1e9)
            .as(description)
            .isCloseTo(Double.parseDouble(row.get(5)), within(2e-9));
        assertThat(place.lngNanodegrees() / 1e9)
            .as(description)
            .isCloseTo(Double.parseDouble(row.get(6)), within(2e-9));
      } else if (!row.get(5).isEmpty()) {
        undecodedPositions++;
      }
    }
    assertThat(matchedPositions).isGreaterThan(5_000);
    assertThat(undecodedPositions).isLessThan(3_000);
  }

  private static void assertCloseOrAbsent(double found, String expected, double bound) {
    if (expected.isEmpty()) {
      assertThat(found).isNaN();
    } else {
      assertThat(found).isCloseTo(Double.parseDouble(expected), within(bound));
    }
  }

  /** The fields of a message, formatted as in the reference tables. */
  private record ExpectedFormatFields(
      String height,
      String callsign,
      double knots,
      double trackDegrees,
      String verticalRateFpm,
      String squawk,
      String geometricDifferenceFt) {
    static ExpectedFormatFields of(ModeS.Content content) {
      ExpectedFormatFields none =
          new ExpectedFormatFields("", "", Double.NaN, Double.NaN, "", "", "");
      return switch (content) {
        case ModeS.Height(@Nullable Integer feet) ->
            new ExpectedFormatFields(formatOrEmpty(feet), "", Double.NaN, Double.NaN, "", "", "");
        case ModeS.Airborne air ->
            new ExpectedFormatFields(
                formatOrEmpty(air.heightFt()), "", Double.NaN, Double.NaN, "", "", "");
        case ModeS.Identification(String callsign) ->
            new ExpectedFormatFields("", callsign, Double.NaN, Double.NaN, "", "", "");
        case ModeS.Squawk(int code) ->
            new ExpectedFormatFields(
                "", "", Double.NaN, Double.NaN, "", TargetReport.octal(code), "");
        case ModeS.Velocity v ->
            new ExpectedFormatFields(
                "",
                "",
                v.knots(),
                v.trackDegrees(),
                formatOrEmpty(v.climbFpm()),
                "",
                formatOrEmpty(v.geometricAboveFt()));
        case ModeS.Surface _, ModeS.Other _, TurnReport _ -> none;
      };
    }

    private static String formatOrEmpty(@Nullable Integer value) {
      return value == null ? "" : value.toString();
    }
  }

  private static ModeS decodeValidFrame(byte[] frame) {
    ModeS.Result result = ModeS.read(frame);
    assertThat(result).isInstanceOf(ModeS.Read.class);
    return ((ModeS.Read) result).message();
  }

  @Test
  void streamMayArriveInArbitraryChunks() {
    byte[] all = Samples.readBytes("beast_sample.bin");
    BeastStream stream = new BeastStream();
    List<String> pieces = new ArrayList<>();
    for (byte each : all) {
      stream.add(new byte[] {each}).forEach(frame -> pieces.add(frameAsHex(frame)));
    }
    assertThat(pieces)
        .isEqualTo(new BeastStream().add(all).stream().map(ModeSSampleTest::frameAsHex).toList());
  }

  @Test
  void singleBitErrorFailsParityCheck() {
    byte[] good = HexFormat.of().parseHex("8d48520a58c38118524b549e1b08");
    for (int bit = 5; bit < 112; bit++) {
      byte[] bad = good.clone();
      bad[bit / 8] ^= (byte) (0x80 >> bit % 8);
      assertThat(ModeS.read(bad))
          .as("bit %d", bit)
          .isEqualTo(new ModeS.Rejected(ModeS.Reject.PARITY));
    }
  }

  /** Checks every height of the Gillham code for range, step size and the Gray code property. */
  @Test
  void gillhamCodeIsGrayCodeInStepsOf100Ft() {
    int seen = 0;
    for (int code = 1; code < 1 << 13; code++) {
      boolean gillham = (code & 0x50) == 0;
      Integer feet = AltitudeCode.decode13Bit(code);
      if (gillham && feet != null) {
        assertThat(feet % 100).isZero();
        assertThat(feet).isBetween(-1_200, 126_700);
        seen++;
      }
    }
    // The code has 256 steps of 500 ft, each divided into five steps of 100 ft.
    assertThat(seen).isEqualTo(1_280);
    // In a Gray code, adjacent values differ in exactly one bit.
    List<Integer> byHeight = new ArrayList<>();
    for (int feet = -1_200; feet <= 126_700; feet += 100) {
      byHeight.add(gillhamCodeOf(feet));
    }
    for (int i = 1; i < byHeight.size(); i++) {
      assertThat(Integer.bitCount(byHeight.get(i) ^ byHeight.get(i - 1))).as("step %d", i).isOne();
    }
  }

  private static int gillhamCodeOf(int feet) {
    for (int code = 1; code < 1 << 13; code++) {
      Integer found = (code & 0x50) == 0 ? AltitudeCode.decode13Bit(code) : null;
      if (found != null && found == feet) {
        return code;
      }
    }
    throw new AssertionError("no code for " + feet + " ft");
  }

  /**
   * Encodes random positions with the standard's formula, and checks that they decode correctly.
   */
  @Test
  void evenAndOddPairDecodesPositionAnywhere() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          double lat = chance.between(-86_000, 86_000) / 1000.0;
          double lng = chance.between(-180_000, 179_999) / 1000.0;
          CompactPosition position = new CompactPosition();
          Place first = position.airborne(encodeCpr(lat, lng, false), 0);
          assertThat(first).isNull();
          Place place = position.airborne(encodeCpr(lat, lng, true), 1_000_000);
          // The result is null if the even and the odd report have different numbers of zones.
          if (place != null) {
            assertThat(place.latNanodegrees() / 1e9).isCloseTo(lat, within(5e-5));
            double off = place.lngNanodegrees() / 1e9 - lng;
            assertThat(Math.abs(Math.IEEEremainder(off, 360)) * Math.cos(Math.toRadians(lat)))
                .isLessThan(5e-5);
          }
        });
  }

  private static CompactPosition.Half encodeCpr(double lat, double lng, boolean odd) {
    double zoneLat = 360.0 / (odd ? 59 : 60);
    int y = (int) Math.floor((1 << 17) * fractionalPart(lat / zoneLat) + 0.5);
    double shown = zoneLat * (y / (double) (1 << 17) + Math.floor(lat / zoneLat));
    double zoneLng = 360.0 / Math.max(1, CompactPosition.longitudeZoneCount(shown) - (odd ? 1 : 0));
    int x = (int) Math.floor((1 << 17) * fractionalPart(lng / zoneLng) + 0.5);
    return new CompactPosition.Half(odd, y & 0x1ffff, x & 0x1ffff);
  }

  private static double fractionalPart(double value) {
    return value - Math.floor(value);
  }

  @Test
  void decoderNeverThrowsOnCorruptedStream() {
    byte[] good = Samples.readBytes("beast_sample.bin");
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          byte[] bytes = chance.oneIn(4) ? chance.bytes(4_000) : Arrays.copyOf(good, good.length);
          for (long i = chance.between(0, 200); i > 0; i--) {
            bytes[(int) chance.between(0, bytes.length - 1)] = (byte) chance.between(0, 255);
          }
          BeastStream stream = new BeastStream();
          ModeSReports reports = new ModeSReports();
          long used = 0;
          for (BeastStream.Frame frame : stream.add(bytes)) {
            used += 9 + frame.bytes().length;
            // Repair the parity, so that the decoding behind the parity check also sees arbitrary
            // bits.
            byte[] message = frame.bytes().clone();
            if (message.length == 14) {
              message[0] = (byte) (17 << 3);
              int overlay = Parity.overlaidValue(message);
              message[11] ^= (byte) (overlay >> 16);
              message[12] ^= (byte) (overlay >> 8);
              message[13] ^= (byte) overlay;
            }
            if (ModeS.read(message) instanceof ModeS.Read(ModeS read)) {
              assertThat(reports.report(read, frame.timeUs())).isNotNull();
            }
            assertThat(ModeS.read(frame.bytes())).isNotNull();
          }
          assertThat(used + stream.skipped()).isLessThanOrEqualTo(bytes.length);
        });
  }

  private static String frameAsHex(BeastStream.Frame frame) {
    return Objects.requireNonNull(HexFormat.of().formatHex(frame.bytes()));
  }
}
