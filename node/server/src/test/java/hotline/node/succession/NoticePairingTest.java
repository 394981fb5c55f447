package hotline.node.succession;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the flights of a formation never share or exchange their new notices. */
class NoticePairingTest {
  private static final List<String> FORMATION = List.of("lead", "wing");

  @TempDir private Path data;

  @Test
  void pairIsRetainedWhenALaterNoticeIsListedFirst() throws IOException {
    assertThat(pairAfterRestart(FORMATION, "n2")).isEqualTo(Map.of("lead", "n2"));
    assertThat(pairAfterRestart(FORMATION, "n1", "n2"))
        .isEqualTo(Map.of("lead", "n2", "wing", "n1"));
  }

  @Test
  void noticeOfAFinishedFlightIsNotGivenToAnother() throws IOException {
    assertThat(pairAfterRestart(List.of("lead"), "n1")).isEqualTo(Map.of("lead", "n1"));
    assertThat(pairAfterRestart(List.of("wing"), "n1")).doesNotContainKey("wing");
  }

  @Test
  void finishedFlightWhoseNoticeWasAmendedDoesNotTakeAnother() throws IOException {
    assertThat(pairAfterRestart(List.of("lead"), "n1")).isEqualTo(Map.of("lead", "n1"));
    assertThat(pairAfterRestart(List.of("wing"), "n2")).isEqualTo(Map.of("wing", "n2"));
  }

  private Map<String, String> pairAfterRestart(List<String> pendingFlights, String... notices)
      throws IOException {
    Files.createDirectories(data.resolve(CarryOverFolder.FOLDER_NAME));
    var progress = new CarryOverProgress(new CarryOverFolder(data));
    progress.refresh();
    return NoticePairing.pair(FORMATION, pendingFlights, List.of(notices), progress);
  }
}
