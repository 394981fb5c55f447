package hotline.node.record.follower;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.node.base.Heartbeats;
import hotline.node.base.Warnings;
import java.time.Duration;
import java.time.Instant;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class CatchUpProgressTest {
  private long nowNs;
  private final Warnings warnings =
      new Warnings(() -> Instant.EPOCH, () -> {}, new Heartbeats(() -> nowNs));
  private final CatchUpProgress progress =
      new CatchUpProgress(warnings, () -> Instant.EPOCH, () -> nowNs);

  /** Lets the host record one entry a second, and returns the second of the first alarm, or -1. */
  private int firstAlarm(IntUnaryOperator localSizeAtSecond) {
    for (int second = 0; second <= 300; second += 2) {
      nowNs = Duration.ofSeconds(second).toNanos();
      progress.onCheckpoint(100 + second);
      progress.updateWarning(localSizeAtSecond.applyAsInt(second));
      if (warnings.activeWarnings().stream().anyMatch(Views.Trouble::alarm)) {
        return second;
      }
    }
    return -1;
  }

  @Test
  void copyThatKeepsUpWithAShortDelayWarnsSilently() {
    assertThat(firstAlarm(second -> 100 + second - 20)).isEqualTo(-1);
    assertThat(warnings.activeWarnings()).hasSize(1);
  }

  @Test
  void copyThatStopsSoundsWithinAMinute() {
    assertThat(firstAlarm(_ -> 99)).isEqualTo(44);
  }

  @Test
  void copyThatFallsFurtherAndFurtherBehindSoundsDespiteItsProgress() {
    // The entry that the host has at second 46 is the first one to be missing for 44 s.
    assertThat(firstAlarm(second -> 100 + second / 2)).isEqualTo(90);
  }
}
