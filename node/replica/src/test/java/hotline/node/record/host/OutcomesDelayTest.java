package hotline.node.record.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OutcomesDelayTest {
  private final OutcomesDelay delay = new OutcomesDelay();
  private long nowNs = -5_000_000_000L;

  private Duration delayAfterRequestOf(long millis) {
    long startNs = nowNs;
    nowNs += Duration.ofMillis(millis).toNanos();
    delay.onRecordCosigned(startNs, nowNs);
    return delay.poll(nowNs);
  }

  @Test
  void quietLineWaitsForHalfARequest() {
    assertThat(delay.poll(nowNs)).isZero();
    assertThat(delayAfterRequestOf(600)).hasMillis(300);
    assertThat(delay.poll(nowNs + 100_000_000)).hasMillis(200);
    assertThat(delay.poll(nowNs + 300_000_000)).isZero();
    assertThat(delayAfterRequestOf(99)).isZero();
  }

  @Test
  void growingRecordCannotPostponeTheOutcomesForEver() {
    StringBuilder requests = new StringBuilder();
    for (int i = 0; i < 10; i++) {
      requests.append(delayAfterRequestOf(600).isZero() ? "RO" : "R");
    }
    assertThat(requests).hasToString("RRRRRORRRRRO");
  }

  @Test
  void slowRequestsDoNotExtendTheLimits() {
    assertThat(delayAfterRequestOf(10_000)).hasMillis(500);
    assertThat(delayAfterRequestOf(3_000)).isZero();
  }
}
