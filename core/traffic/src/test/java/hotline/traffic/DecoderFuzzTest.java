package hotline.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import hotline.traffic.asterix.Asterix;
import hotline.traffic.csv.SingleRow;
import hotline.traffic.modes.BeastStream;
import hotline.traffic.modes.ModeS;
import hotline.traffic.modes.ModeSReports;
import hotline.traffic.pcap.Capture;
import hotline.traffic.readsb.AircraftJson;
import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import hotline.traffic.sbs.SbsStream;
import hotline.traffic.track.Tracks;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Checks that every decoder accepts arbitrary bytes without throwing, and that its reports can be
 * tracked. The first byte selects the format, so that one fuzzer reaches all decoders. The build
 * replays the stored corpus, and the long suite fuzzes briefly. {@code core/traffic/pom.xml} has
 * the command for a longer search.
 */
class DecoderFuzzTest {
  private static final long NOW_US = 1_700_000_000_000_000L;

  @FuzzTest(maxDuration = "20s")
  void everyFormatIsTotal(byte[] bytes) {
    if (bytes.length == 0) {
      return;
    }
    byte[] rest = Arrays.copyOfRange(bytes, 1, bytes.length);
    switch (Math.floorMod(bytes[0], 8)) {
      case 0 -> decodeSbs(rest);
      case 1 -> decodeBeast(rest);
      case 2 -> decodeModeS(rest, new ModeSReports());
      case 3 -> assertReportsCanBeTracked(Asterix.decode(rest, NOW_US, 62).reports());
      case 4 -> assertReportsCanBeTracked(Asterix.decode(rest, NOW_US, 21).reports());
      case 5 -> assertReportsCanBeTracked(AircraftJson.decode(rest, NOW_US).reports());
      case 6 -> decodeCapture(rest);
      default ->
          assertReportsCanBeTracked(
              SingleRow.read(new String(rest, StandardCharsets.UTF_8)).stream().toList());
    }
  }

  private static void decodeSbs(byte[] bytes) {
    for (String line : new SbsStream().add(bytes, bytes.length)) {
      if (SbsLine.parse(line) instanceof SbsLine.Message(TargetReport report)) {
        assertReportsCanBeTracked(List.of(report));
      }
    }
  }

  private static void decodeBeast(byte[] bytes) {
    ModeSReports reports = new ModeSReports();
    for (BeastStream.Frame frame : new BeastStream().add(bytes)) {
      decodeModeS(frame.bytes(), reports);
    }
  }

  private static void decodeModeS(byte[] frame, ModeSReports reports) {
    if (ModeS.read(frame) instanceof ModeS.Read(ModeS message)) {
      reports
          .report(message, NOW_US)
          .ifPresent(report -> assertReportsCanBeTracked(List.of(report)));
    }
  }

  private static void decodeCapture(byte[] bytes) {
    for (Capture.Datagram datagram : Capture.read(bytes).datagrams()) {
      assertReportsCanBeTracked(Asterix.decode(datagram.payload(), datagram.timeUs(), 0).reports());
    }
  }

  private static void assertReportsCanBeTracked(List<TargetReport> reports) {
    Tracks tracks = new Tracks();
    for (TargetReport each : reports) {
      tracks.hear("fuzz", each);
    }
    assertThat(tracks.at(NOW_US).size()).isLessThanOrEqualTo(reports.size());
  }
}
