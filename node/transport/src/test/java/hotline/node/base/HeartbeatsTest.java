package hotline.node.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import hotline.api.alarm.CheckName;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {
  private final StepThreads threads = new StepThreads(Instant.EPOCH);
  private final Heartbeats heartbeats = new Heartbeats(threads::nanoTime);

  @Test
  void heartbeatAgeIsTrackedPerSubject() {
    heartbeats.recordSuccess(CheckName.PEER, "south");
    threads.advance(Duration.ofSeconds(7));
    assertThat(heartbeats.timeSinceLastSuccess(CheckName.PEER, "south"))
        .contains(Duration.ofSeconds(7));
    assertThat(heartbeats.timeSinceLastSuccess(CheckName.PEER, "east")).isEmpty();
    assertThat(heartbeats.timeSinceLastSuccess(CheckName.CLOCK, "south")).isEmpty();
  }

  @Test
  void loopIsOverdueOnlyWhenItMissesItsOwnSchedule() {
    try (Loop loop =
        heartbeats.withLoopMonitoring(threads).newLoop("hourly", () -> Duration.ofHours(1))) {
      loop.start();
      threads.advance(Duration.ofMinutes(30));
      assertThat(heartbeats.loopStatuses().getFirst().overdue()).isFalse();

      loop.wake();
      threads.advanceWithoutRunningLoops(Duration.ofSeconds(16));
      assertThat(heartbeats.loopStatuses().getFirst().overdue()).isTrue();

      threads.advance(Duration.ofSeconds(1));
      assertThat(heartbeats.loopStatuses().getFirst().overdue()).isFalse();
    }
    assertThat(heartbeats.loopStatuses()).isEmpty();
  }

  @Test
  void onlyLoopCreatedAsLongRunningHasWarningCodeForLongIterations() {
    Threads monitored = heartbeats.withLoopMonitoring(threads);
    try (Loop plain = monitored.newLoop("plain", () -> Duration.ofHours(1));
        Loop copy =
            monitored.newLongRunningLoop("copy", "catching-up", () -> Duration.ofHours(1))) {
      plain.start();
      copy.start();
      assertThat(heartbeats.loopStatuses())
          .extracting(each -> each.name() + " " + each.longRoundWarning())
          .containsExactlyInAnyOrder("plain null", "copy catching-up");
    }
  }

  @Test
  void loopIsReportedAsFailingUntilIterationSucceeds() {
    AtomicBoolean broken = new AtomicBoolean(true);
    Loop.IterationTask round =
        () -> {
          if (broken.get()) {
            throw new IllegalStateException("broken");
          }
          return Duration.ofSeconds(1);
        };
    try (Loop loop = heartbeats.withLoopMonitoring(threads).newPeerCallLoop("caller", round)) {
      loop.start();
      assertThatIllegalStateException().isThrownBy(() -> threads.advance(Duration.ofSeconds(1)));
      assertThat(heartbeats.loopStatuses().getFirst().failing()).isTrue();

      broken.set(false);
      threads.advance(Duration.ofSeconds(1));
      assertThat(heartbeats.loopStatuses().getFirst().failing()).isFalse();
    }
  }
}
