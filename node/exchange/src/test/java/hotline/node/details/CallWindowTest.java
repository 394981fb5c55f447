package hotline.node.details;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CallWindowTest {
  private static final Duration SATELLITE = Duration.ofMillis(600);

  private final CallWindow window = new CallWindow();
  private long nowNs;

  /** Sends ten full windows over a link on which each answer takes the given time to transmit. */
  private int sizeAfterUse(Duration roundTrip, int millisPerAnswer) {
    for (int i = 0; i < 10; i++) {
      int calls = window.size(nowNs);
      Duration elapsed = roundTrip.plusMillis((long) calls * millisPerAnswer);
      nowNs += elapsed.toNanos();
      window.onAnswered(calls, elapsed, roundTrip, nowNs);
    }
    return window.size(nowNs);
  }

  @Test
  void longFastLinkGetsTheLargestWindow() {
    assertThat(sizeAfterUse(SATELLITE, 5)).isEqualTo(CallWindow.SIZE_MAX);
  }

  @Test
  void shortLinkGetsNoMoreThanItCanUse() {
    assertThat(sizeAfterUse(Duration.ofMillis(1), 5)).isEqualTo(2);
  }

  @Test
  void answersOnALinkWithALowRateQueueForNoMoreThanASecond() {
    assertThat(sizeAfterUse(SATELLITE, 600)).isEqualTo(1);
    assertThat(sizeAfterUse(SATELLITE, 200)).isEqualTo(4);
  }

  @Test
  void windowShrinksWhenTheLinkBecomesSlow() {
    assertThat(sizeAfterUse(SATELLITE, 5)).isGreaterThan(1);
    assertThat(sizeAfterUse(SATELLITE, 600)).isEqualTo(1);
  }

  @Test
  void failureAndIdlenessResetTheWindow() {
    assertThat(sizeAfterUse(SATELLITE, 5)).isGreaterThan(1);
    window.onFailed();
    assertThat(window.size(nowNs)).isEqualTo(1);
    assertThat(sizeAfterUse(SATELLITE, 5)).isGreaterThan(1);
    assertThat(window.size(nowNs + Duration.ofSeconds(11).toNanos())).isEqualTo(1);
  }
}
