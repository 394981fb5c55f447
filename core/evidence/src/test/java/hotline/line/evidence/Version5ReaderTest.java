package hotline.line.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.evidence.track.TrackReader;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Keeps what a bundle of version 5 shows of a track as released, including its wrong signs. */
class Version5ReaderTest {
  private static final String HEADINGS =
      "Lat%s;Lon%s|Lat (S)%s;Lon (°W)%s|Lat S%s;LonW%s|South lat%s;West lon%s|Lat (-S)%s;Lon (+W)%s"
          + "|Enlem (G)%s;Boylam B%s|Широта, ю.ш.%s;Долгота, з.д.%s|Position (S, W)%s;x%s";
  private static final String SUFFIXES =
      "| W84| - WGS 84| (DDMMSS.S)| (DD MM SS.S)| (D.D)| (D M S)| N/S| gate";
  private static final String CELLS =
      "47.5;8.3|-47.5;-8.3|47.5 N;8.3 E|473000.0;0082000.0|47 30 00;8 20 00|47.5 8.3;";

  private static List<byte[]> files() {
    List<byte[]> files = new ArrayList<>(Version4ReaderTest.files().subList(0, 350));
    for (String headings : HEADINGS.split("\\|", -1)) {
      for (String suffix : SUFFIXES.split("\\|", -1)) {
        for (String cells : CELLS.split("\\|", -1)) {
          files.add(
              "time;%s\n2026-11-22T14:02:00Z;%s\n2026-11-22T14:02:10Z;%<s\n"
                  .formatted(headings.replace("%s", suffix), cells)
                  .getBytes(UTF_8));
        }
      }
    }
    return files;
  }

  /** The checksum was computed with the reader of release 0.11.0. Never change it. */
  @GateTest
  @Test
  void filesYieldTheTracksOfTheRelease() {
    var checksum = new CRC32();
    checksum.update(
        files().stream()
            .map(
                file -> Version4ReaderTest.describe(TrackReader.read(file, /* isVersion5= */ true)))
            .collect(Collectors.joining("\n"))
            .getBytes(UTF_8));

    assertThat(Long.toHexString(checksum.getValue())).isEqualTo("8b325fd2");
  }
}
