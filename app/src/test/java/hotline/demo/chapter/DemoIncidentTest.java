package hotline.demo.chapter;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the file and table formats of the demo's incident chapters, without nodes. */
class DemoIncidentTest {
  @Test
  void trackIsWrittenWithFullPrecision() {
    RecordedTrack track =
        new RecordedTrack(
            "4b1800",
            "TEST1",
            List.of(
                new TrackPoint(1_800_000_000_000_000L, 47_000_000_001L, -8_500_000_000L, 35_000),
                new TrackPoint(1_800_000_010_500_000L, -1L, 179_999_999_999L, -50)));
    byte[] csv = TrackFile.toCsv(track);
    assertThat(new String(csv, StandardCharsets.UTF_8))
        .isEqualTo(
            """
            time,lat,lng,height_ft_std,callsign
            2027-01-15T08:00:00Z,47.000000001,-8.500000000,35000,TEST1
            2027-01-15T08:00:10.500Z,-0.000000001,179.999999999,-50,TEST1
            """);
    byte[] changed = csv.clone();
    changed[TrackFile.digitOffset(csv)] ^= 1;
    assertThat((char) changed[TrackFile.digitOffset(csv)]).isBetween('0', '9');
    assertThat(TrackFile.sha256Hex(changed)).hasSize(64).isNotEqualTo(TrackFile.sha256Hex(csv));
  }

  @Test
  void accountsAreWrappedInSeparateColumns() {
    String longer = "They came so close that nobody on board could have missed it";
    assertThat(
            SideBySide.twoColumnTable("North", List.of(longer), "South", List.of("No.", "Never."))
                .formatLines())
        .containsExactly(
            "North                                          South",
            "They came so close that nobody on board could  No.",
            "have missed it                                 Never.");
  }
}
