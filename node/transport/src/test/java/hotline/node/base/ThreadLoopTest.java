package hotline.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

@GateTest
class ThreadLoopTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void failingIterationRaisesWarningAndIsRetried() {
    Warnings warnings = new Warnings(InstantSource.system(), () -> {});
    AtomicBoolean fails = new AtomicBoolean(true);
    Loop.IterationTask round =
        () -> {
          if (fails.get()) {
            throw new IllegalStateException("on purpose");
          }
          return Duration.ofHours(1);
        };
    try (Loop loop =
        Threads.system()
            .withLoopFailureWarnings(warnings)
            .newUrgentLoop("urgent to south", round)) {
      loop.start();
      Await.atMost(TIMEOUT)
          .until(() -> !warnings.activeWarnings().isEmpty(), "a warning is raised");
      assertThat(warnings.activeWarnings())
          .extracting(Views.Trouble::code)
          .containsExactly("part-urgent-to-south");
      fails.set(false);
      Await.atMost(TIMEOUT)
          .until(() -> warnings.activeWarnings().isEmpty(), "the warning is cleared");
    }
  }
}
