package hotline.node.service.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.node.base.Warnings;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the warning about another node's clock offset. */
class PeerClocksTest {
  private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

  private Instant now = NOON;
  private Warnings warnings;
  private PeerClocks peerClocks;

  @BeforeEach
  void setUp() {
    warnings = new Warnings(() -> now, () -> {});
    peerClocks = new PeerClocks(() -> now, warnings);
  }

  private void receiveCallWithClockOffset(Duration offset) {
    peerClocks.recordPeerTime("SOUTH", now.plus(offset));
    now = now.plusSeconds(3);
  }

  @Test
  void persistentOffsetWarnsUntilItIsCorrected() {
    for (int i = 0; i < 4; i++) {
      receiveCallWithClockOffset(Duration.ofSeconds(-3_675));
    }
    assertThat(warnings.activeWarnings())
        .extracting(Views.Trouble::code)
        .containsExactly("clock-south");
    assertThat(warnings.activeWarnings().getFirst().sentence())
        .startsWith("The clock of SOUTH's node is about 1 h 1 min behind ours.");
    assertThat(peerClocks.clockOffsetOf("SOUTH")).isEqualTo(Duration.ofSeconds(-3_675));
    receiveCallWithClockOffset(Duration.ofSeconds(-1));
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  /**
   * An extreme clock offset must not make the other node's call fail, because that call may carry a
   * STOP.
   */
  @Test
  void offsetOfCenturiesIsHandled() {
    for (int i = 0; i < 4; i++) {
      receiveCallWithClockOffset(Duration.ofDays(400 * 365));
    }
    assertThat(warnings.activeWarnings()).hasSize(1);
  }

  @Test
  void offsetSoundsOnlyAboveAMinuteAndStaysOneAlarm() {
    for (int i = 0; i < 4; i++) {
      receiveCallWithClockOffset(Duration.ofSeconds(60));
    }
    Views.Trouble silent = warnings.activeWarnings().getFirst();
    assertThat(silent.alarm()).isFalse();
    for (int seconds : new int[] {61, 58, 62, 3_600}) {
      receiveCallWithClockOffset(Duration.ofSeconds(seconds));
      assertThat(warnings.activeWarnings().getFirst().alarm()).isTrue();
      assertThat(warnings.activeWarnings().getFirst().since()).isEqualTo(silent.since());
    }
    receiveCallWithClockOffset(Duration.ofSeconds(30));
    assertThat(warnings.activeWarnings().getFirst().alarm()).isFalse();
  }

  @Test
  void singleDelayedCallRaisesNoWarning() {
    receiveCallWithClockOffset(Duration.ofMinutes(-2));
    receiveCallWithClockOffset(Duration.ZERO);
    receiveCallWithClockOffset(Duration.ofMinutes(-2));
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  @Test
  void partyThatNeverCalledHasNoOffset() {
    assertThat(peerClocks.clockOffsetOf("SOUTH")).isEqualTo(Duration.ZERO);
  }
}
