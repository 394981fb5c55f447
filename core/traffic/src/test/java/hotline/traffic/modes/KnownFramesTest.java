package hotline.traffic.modes;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks published example frames and tables, from the Beast stream to the target report. */
class KnownFramesTest {
  private static final int BEAST_ESCAPE_BYTE = 0x1a;

  /**
   * The latitudes at which the number of longitude zones decreases by one, starting from 59 (the NL
   * table of DO-260B).
   */
  private static final double[] ZONE_TRANSITION_LATITUDES = {
    10.47047130, 14.82817437, 18.18626357, 21.02939493, 23.54504487, 25.82924707, 27.93898710,
    29.91135686, 31.77209708, 33.53993436, 35.22899598, 36.85025108, 38.41241892, 39.92256684,
    41.38651832, 42.80914012, 44.19454951, 45.54626723, 46.86733252, 48.16039128, 49.42776439,
    50.67150166, 51.89342469, 53.09516153, 54.27817472, 55.44378444, 56.59318756, 57.72747354,
    58.84763776, 59.95459277, 61.04917774, 62.13216659, 63.20427479, 64.26616523, 65.31845310,
    66.36171008, 67.39646774, 68.42322022, 69.44242631, 70.45451075, 71.45986473, 72.45884545,
    73.45177442, 74.43893416, 75.42056257, 76.39684391, 77.36789461, 78.33374083, 79.29428225,
    80.24923213, 81.19801349, 82.13956981, 83.07199445, 83.99173563, 84.89166191, 85.75541621,
    86.53536998, 87
  };

  /** Encodes a frame as a receiver sends it. The counter contains a byte that must be escaped. */
  private static byte[] encodeBeastFrame(String frame) {
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    stream.write(BEAST_ESCAPE_BYTE);
    stream.write('3');
    for (byte each : HexFormat.of().parseHex("00001a000001" + "1a" + frame)) {
      stream.write(each);
      if (each == BEAST_ESCAPE_BYTE) {
        stream.write(each);
      }
    }
    return stream.toByteArray();
  }

  private static List<TargetReport> decodeReports(String... frames) {
    BeastStream stream = new BeastStream();
    ModeSReports reports = new ModeSReports();
    List<TargetReport> all = new ArrayList<>();
    for (String each : frames) {
      for (BeastStream.Frame frame : stream.add(encodeBeastFrame(each))) {
        assertThat(frame.counter()).isEqualTo(0x1a00_0001L);
        ModeS message = ((ModeS.Read) ModeS.read(frame.bytes())).message();
        reports.report(message, frame.timeUs()).ifPresent(all::add);
      }
    }
    return all;
  }

  /** The examples of “The 1090 Megahertz Riddle” (J. Sun), chapters 4 to 6. */
  @Test
  void textbookExamplesDecodeToPublishedValues() {
    assertThat(decodeReports("8d4840d6202cc371c32ce0576098").getFirst().callsign())
        .isEqualTo("KLM1023");
    TargetReport place =
        decodeReports("8d40621d58c386435cc412692ad6", "8d40621d58c382d690c8ac2863a7").getLast();
    assertThat(place.aircraft()).isEqualTo("40621d");
    assertThat(place.place()).isEqualTo(new Place(52_257_202_148L, 3_919_372_559L));
    assertThat(place.pressureFt()).isEqualTo(38_000);
    TargetReport motion = decodeReports("8d485020994409940838175b284f").getFirst();
    assertThat(motion.speedMilliknots()).isEqualTo(159_201);
    assertThat(motion.trackMillidegrees()).isEqualTo(182_880);
    assertThat(motion.climbFpm()).isEqualTo(-832);
    // Airspeed and heading must not be reported as ground speed and track.
    assertThat(decodeReports("8da05f219b06b6af189400cbc33f").getFirst())
        .isEqualTo(
            new TargetReport.Builder(36_350_634).aircraft(0xa05f21).climbFpm(-2_304).build());
  }

  @Test
  void longitudeZonesChangeAtStandardLatitudes() {
    for (int i = 0; i < ZONE_TRANSITION_LATITUDES.length; i++) {
      assertThat(CompactPosition.longitudeZoneCount(ZONE_TRANSITION_LATITUDES[i] - 1e-7))
          .isEqualTo(59 - i);
      assertThat(CompactPosition.longitudeZoneCount(-ZONE_TRANSITION_LATITUDES[i] - 1e-7))
          .isEqualTo(58 - i);
    }
  }
}
