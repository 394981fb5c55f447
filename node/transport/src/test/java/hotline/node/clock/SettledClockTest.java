package hotline.node.clock;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@RealTime
class SettledClockTest implements Threads {
  @TempDir private Path folder;
  private Instant trueTime = Instant.parse("2027-01-04T12:00:00Z");
  private Duration error = Duration.ZERO;
  private long nanoTime;
  private Loop.@Nullable IterationTask task;
  private SettledClock settled;

  @BeforeEach
  void restart() {
    nanoTime = trueTime.getEpochSecond() % 1_000 * 1_000_000_000;
    settled = new SettledClock(folder, () -> trueTime.plus(error), this);
  }

  private void elapse(Duration time) {
    trueTime = trueTime.plus(time);
    nanoTime += time.toNanos();
    Duration _ = Objects.requireNonNull(task).run();
  }

  private void run(int minutes) {
    for (int i = 0; i < minutes; i++) {
      elapse(Duration.ofMinutes(1));
    }
  }

  @Test
  void nothingExpiresInTheFirstHour() {
    run(60);
    assertThat(settled.instant()).isEqualTo(Instant.EPOCH);
    run(1);
    assertThat(settled.instant()).isEqualTo(trueTime);
    assertThat(settled.isCurrent()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, false", "365, false", "1, true", "365, true"})
  void jumpThatReturnsWithinAnHourIsIgnored(int days, boolean isAtStart) {
    run(61);
    error = Duration.ofDays(days);
    for (int minute = 0; minute < 60; minute++) {
      if (isAtStart) {
        restart();
      }
      run(1);
      assertThat(settled.instant()).isEqualTo(trueTime);
      assertThat(settled.isCurrent()).isFalse();
    }
    error = Duration.ZERO;
    run(1);
    assertThat(settled.instant()).isEqualTo(trueTime);
  }

  @Test
  void stepForwardCountsAfterAnHourAndStepBackAtOnce() {
    run(61);
    error = Duration.ofDays(1);
    run(61);
    assertThat(settled.instant()).isEqualTo(trueTime.plus(error));
    error = Duration.ofDays(-1);
    assertThat(settled.instant()).isEqualTo(trueTime.plus(error));
  }

  @Test
  void nodeThatRunsTenMinutesADayIsAWeekBehind() {
    for (int day = 0; day < 20; day++) {
      trueTime = trueTime.plus(Duration.ofDays(1).minusMinutes(10));
      restart();
      run(10);
    }
    assertThat(Duration.between(settled.instant(), trueTime).toDays()).isBetween(5L, 6L);
  }

  @Test
  void neitherAPauseNorManyStartsReplaceTheHour() {
    run(61);
    error = Duration.ofDays(365);
    elapse(Duration.ofHours(2));
    for (int i = 0; i < 100; i++) {
      restart();
      elapse(Duration.ofSeconds(1));
    }
    assertThat(settled.instant()).isBeforeOrEqualTo(trueTime);
  }

  @Test
  void damagedFileBeginsTheHourAgain() throws IOException {
    run(61);
    Files.writeString(folder.resolve("clock.json"), "{}");
    restart();
    assertThat(settled.instant()).isEqualTo(Instant.EPOCH);
    run(61);
    assertThat(settled.instant()).isEqualTo(trueTime);
  }

  @Override
  public Loop newLoop(String name, Duration batchDelay, Loop.IterationTask iteration) {
    task = iteration;
    return Threads.system().newLoop(name, batchDelay, iteration);
  }

  @Override
  public Loop newDiskWriterLoop(String name, Duration batchDelay, Loop.IterationTask iteration) {
    return newLoop(name, batchDelay, iteration);
  }

  @Override
  public long nanoTime() {
    return nanoTime;
  }

  @Override
  public Duration allowedBlockingTime(Duration requestedTimeout) {
    return requestedTimeout;
  }
}
