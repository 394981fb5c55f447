package hotline.demo.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.GateTest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the demo's waits on a clock that advances by one minute with each poll. */
class PollingTest {
  private long minutes;

  private String awaitMinute(long wantedMinute, Supplier<Object> progress) {
    return new Polling(progress, () -> Duration.ofMinutes(minutes).toNanos())
        .until("the plan", () -> ++minutes < wantedMinute ? Optional.empty() : Optional.of("done"));
  }

  @GateTest
  @Test
  void waitContinuesWhileWorkProgresses() {
    assertThat(awaitMinute(20, () -> minutes)).isEqualTo("done");
  }

  @Test
  void waitEndsSoonAfterWorkStandsStill() {
    assertThatThrownBy(() -> awaitMinute(20, () -> Math.min(minutes, 10)))
        .isInstanceOf(DemoTimeoutException.class)
        .hasMessage("Nothing has progressed for 90 s while waiting for: the plan.");
    assertThat(minutes).isEqualTo(12);
  }

  @GateTest
  @Test
  void waitIsBoundedIfWorkNeverFinishes() {
    assertThatThrownBy(() -> awaitMinute(Long.MAX_VALUE, () -> minutes))
        .isInstanceOf(DemoTimeoutException.class)
        .hasMessage("Gave up after 30 minutes of waiting for: the plan.");
  }
}
