package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the sizes of one speaker's audio batches on a simulated network link. */
class BatchPacerTest {
  private static final int SPEECH_BYTES_PER_SECOND = 3_600;
  private static final int OVERHEAD_BYTES = 650;

  @ParameterizedTest(name = "{0} kbit/s, round trip {1} ms, backlog {2} s")
  @CsvSource({
    "10, 40, 0, true",
    "32, 40, 0, true",
    "64, 40, 0, false",
    "64, 40, 20, false",
    "128, 100, 20, false",
    "512, 600, 0, false",
    "512, 600, 20, false",
    "10000, 2, 50, false"
  })
  void batchesCauseLittleQueueDelayAndOnlySlowLinksAreReportedAsTooSlow(
      int kilobitsPerSecond, int roundTripMs, int initialBacklogS, boolean expectedTooSlow) {
    BatchPacer pacer = new BatchPacer();
    double bytesPerSecond = kilobitsPerSecond * 125.0;
    double backlogBytes = 68 + initialBacklogS * SPEECH_BYTES_PER_SECOND;
    boolean tooSlow = false;
    for (double timeS = 0; timeS < 120 && !tooSlow; ) {
      int bytes = (int) Math.min(backlogBytes, pacer.batchBytes());
      assertThat((bytes - BatchPacer.BATCH_BYTES_MIN * 3 / 2) / bytesPerSecond)
          .as("the time in the link's queue beyond that of a small batch")
          .isLessThan(0.1);
      double elapsedS = roundTripMs / 1_000.0 + (bytes + OVERHEAD_BYTES) / bytesPerSecond;
      timeS += elapsedS;
      backlogBytes += elapsedS * SPEECH_BYTES_PER_SECOND - bytes;
      tooSlow =
          pacer.recordExchangeAndCheckTooSlow(
              bytes, seconds(elapsedS), seconds(backlogBytes / SPEECH_BYTES_PER_SECOND));
    }
    assertThat(tooSlow).isEqualTo(expectedTooSlow);
    if (!tooSlow) {
      assertThat(backlogBytes).as("the backlog has cleared").isLessThan(SPEECH_BYTES_PER_SECOND);
    }
  }

  private static Duration seconds(double seconds) {
    return Duration.ofNanos((long) (seconds * 1e9));
  }
}
