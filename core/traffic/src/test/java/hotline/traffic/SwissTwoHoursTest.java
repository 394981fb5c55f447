package hotline.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Tests the loss search on the demo's two hours of real traffic, superimposed on each other. */
@GateTest
class SwissTwoHoursTest {
  private static final Path RECORDING_FILE =
      ProjectRoot.resolve(
          "evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
  private static final long HOUR_US = 3_600_000_000L;
  private static final long NINE_O_CLOCK_US = 1_533_114_000_000_000L;
  private static final long ELEVEN_O_CLOCK_US = NINE_O_CLOCK_US + 2 * HOUR_US;
  private static final Minima FIVE_NM_MINIMA = new Minima(9_260_000, 1_000);

  @Test
  void sixtyPairsLoseSeparationAtRecordedInstants() throws IOException {
    RecordedTraffic traffic = readRecording();
    assertThat(traffic.rejects()).isEmpty();
    List<RecordedTrack> north = traffic.during(NINE_O_CLOCK_US, NINE_O_CLOCK_US + HOUR_US);
    List<RecordedTrack> south =
        traffic.during(ELEVEN_O_CLOCK_US, ELEVEN_O_CLOCK_US + HOUR_US).stream()
            .map(track -> track.moved(NINE_O_CLOCK_US - ELEVEN_O_CLOCK_US, 0))
            .toList();
    assertThat(countPoints(north) + countPoints(south)).isEqualTo(24_393);
    assertThat(north).hasSize(128).doesNotHaveDuplicates();
    assertThat(south).hasSize(142);

    Set<String> instants = pairKeys(LossSearch.atInstants(north, south, FIVE_NM_MINIMA));
    Set<String> continuous = pairKeys(LossSearch.continuous(north, south, FIVE_NM_MINIMA));
    assertThat(instants).hasSize(60);
    assertThat(continuous).containsAll(instants);
    Set<String> between = new HashSet<>(continuous);
    between.removeAll(instants);
    assertThat(between).hasSizeLessThan(10);
  }

  private static Set<String> pairKeys(List<Loss> losses) {
    return losses.stream()
        .map(loss -> loss.first() + "-" + loss.second())
        .collect(Collectors.toSet());
  }

  private static long countPoints(List<RecordedTrack> tracks) {
    return tracks.stream().mapToLong(track -> track.points().size()).sum();
  }

  private static RecordedTraffic readRecording() throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(RECORDING_FILE))) {
      return RecordedTraffic.read(new String(in.readAllBytes(), StandardCharsets.US_ASCII));
    }
  }
}
