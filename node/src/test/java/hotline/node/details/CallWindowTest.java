package hotline.node.details;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.details.CallWindow.Exchange;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CallWindowTest {
  private static final Duration SATELLITE = Duration.ofMillis(600);

  private final CallWindow window = new CallWindow();
  private long nowNs;

  /** Sends ten full windows over a link on which each answer takes the given time to transmit. */
  private int sizeAfterUse(Duration roundTrip, int millisPerAnswer) {
    for (int i = 0; i < 10; i++) {
      List<Exchange> exchanges =
          LongStream.rangeClosed(1, window.size(nowNs))
              .mapToObj(n -> new Exchange(2_000, roundTrip.plusMillis(n * millisPerAnswer)))
              .toList();
      nowNs += exchanges.getLast().elapsed().toNanos();
      window.onAnswered(exchanges, roundTrip, nowNs);
    }
    return window.size(nowNs);
  }

  private int sizeAfter(Exchange... exchanges) {
    window.onAnswered(List.of(exchanges), SATELLITE, nowNs);
    return window.size(nowNs);
  }

  @Test
  void callThatWaitsForAConnectionDoesNotStopTheGrowth() {
    Exchange prompt = new Exchange(2_000, SATELLITE.plusMillis(20));
    Exchange late = new Exchange(2_000, SATELLITE.multipliedBy(3));
    assertThat(sizeAfter(prompt)).isEqualTo(4);
    assertThat(sizeAfter(late, prompt, prompt, prompt)).isEqualTo(CallWindow.SIZE_MAX);
  }

  @Test
  void smallPromptAnswerDoesNotHideASlowLink() {
    Exchange small = new Exchange(450, SATELLITE);
    assertThat(sizeAfter(small)).isEqualTo(4);
    assertThat(sizeAfter(small, new Exchange(6_000, Duration.ofSeconds(6)))).isEqualTo(1);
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
