package hotline.traffic.modes;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.readsb.AircraftJson;
import hotline.traffic.report.AircraftStatus;
import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.sbs.SbsLine;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the emergencies and resolution advisories in the formats of Mode S receivers. */
class StatusMessagesTest {
  private static final int ADDRESS = 0x4b3000;
  private static final long POSITION = 0x58c382d690c8acL;
  private static final long PERMANENT_ALERT = POSITION | 1L << 49;

  private final ModeSReports reports = new ModeSReports();

  private AircraftStatus receive(int format, long field) {
    String head = format == 17 ? "8d%06x".formatted(ADDRESS) : "%02x000e38".formatted(format << 3);
    String body = head + "%014x".formatted(field);
    int parity = Parity.overlaidValue(HexFormat.of().parseHex(body + "000000"));
    byte[] frame =
        HexFormat.of().parseHex(body + "%06x".formatted(format == 17 ? parity : parity ^ ADDRESS));
    return reports
        .report(((ModeS.Read) ModeS.read(frame)).message(), 1_000_000)
        .map(each -> each.quality().status())
        .orElse(AircraftStatus.UNKNOWN);
  }

  private static AircraftStatus statusInJson(String fields) {
    String json = "{\"now\":9,\"aircraft\":[{\"hex\":\"a1b2\",\"seen\":0,%s}]}".formatted(fields);
    return AircraftJson.decode(json.getBytes(StandardCharsets.UTF_8), 0)
        .reports()
        .getFirst()
        .quality()
        .status();
  }

  @ParameterizedTest
  @CsvSource({
    "9 10 15, true",
    "28, true",
    "9 10 15 27, false",
    "10, false",
    "9 13 22, true",
    "9 13 19 20 22, true",
    "9 13 22 29 30, true",
    "9 13 22 27, false",
    "19 22, false"
  })
  void advisoryIsReadInEveryLayoutAndCarrier(String bits, boolean isActive) {
    long register = 0;
    for (String each : bits.split(" ", -1)) {
      register |= 1L << (56 - Integer.parseInt(each));
    }
    long ageUs = isActive ? 0 : AircraftStatus.ADVISORY_VALID_US;
    assertThat(receive(17, 0xe2L << 48 | register).advisoryAgeUs()).isEqualTo(ageUs);
    for (int format : new int[] {16, 20, 21}) {
      assertThat(receive(format, 0x30L << 48 | register).advisoryAgeUs()).isEqualTo(ageUs);
    }
  }

  @Test
  void advisoryInJsonNeedsItsFirstBit() {
    String fields = "\"acas_ra\":{\"unix_timestamp\":9,\"ARA\":\"%s\",\"RAT\":\"0\",\"MTE\":\"0\"}";
    assertThat(statusInJson(fields.formatted("1100001")).advisoryAgeUs()).isZero();
    assertThat(statusInJson(fields.formatted("0100000")).advisoryAgeUs())
        .isEqualTo(AircraftStatus.ADVISORY_VALID_US);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 2, lifeguard, MEDICAL",
    "2, 6, downed, DOWNED",
    "2, 7, reserved,",
    "3, 2, lifeguard, LOST_LINK",
    "3, 4, nordo, RADIO_FAILURE",
    "3, 6, downed, GENERAL",
    "3, 7, reserved, GENERAL"
  })
  void emergencyCodeDependsOnTheVersion(int version, long code, String name, Emergency expected) {
    receive(17, 31L << 51 | (long) version << 13);
    // A target state message must not make a later version look like version 2.
    receive(17, 29L << 51 | 1L << 49);
    assertThat(receive(17, 0xe1L << 48 | code << 45).emergency()).isEqualTo(expected);
    assertThat(
            statusInJson("\"emergency\":\"%s\",\"version\":%d".formatted(name, version))
                .emergency())
        .isEqualTo(expected);
  }

  @Test
  void permanentAlertIsAnEmergencyUnlessAStatusNamesIt() {
    assertThat(receive(17, POSITION).emergency()).isNull();
    assertThat(receive(17, POSITION | 2L << 49).emergency()).isNull();
    assertThat(receive(17, PERMANENT_ALERT).emergency()).isEqualTo(Emergency.GENERAL);
    assertThat(receive(17, 0xe1L << 48 | 4L << 45).emergency()).isEqualTo(Emergency.RADIO_FAILURE);
    assertThat(receive(17, PERMANENT_ALERT).emergency()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"0,-1 | GENERAL", "0,0 |", "5,1 |", "5,-1 |"})
  void emergencyFlagOfBaseStationIsNotConfusedWithAnError(String columns, Emergency expected) {
    var line = (SbsLine.Message) SbsLine.parse("MSG,6,,,A1B2,,,,,,,,,,,,,1000," + columns + ",0,0");
    assertThat(line.report().aircraft()).isEqualTo("00a1b2");
    assertThat(line.report().quality().status().emergency()).isEqualTo(expected);
  }
}
