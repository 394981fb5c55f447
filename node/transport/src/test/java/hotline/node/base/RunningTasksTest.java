package hotline.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ProgressApi.RunningTask;
import hotline.api.query.ProgressApi.TaskKind;
import hotline.text.Sentence;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RunningTasksTest {
  private long nowNs;
  private int changeCount;
  private final RunningTasks tasks = new RunningTasks(() -> nowNs, () -> changeCount++);

  private static RunningTask declaring(int done) {
    return new RunningTask(TaskKind.DECLARING, Sentence.of("progress.declaring", done, 9), done, 9);
  }

  @Test
  void taskIsListedFromTwoSecondsUntilItEnds() {
    RunningTasks.Reporter reporter = tasks.newReporter();
    reporter.report(declaring(0));
    nowNs += Duration.ofMillis(1_900).toNanos();
    reporter.report(declaring(4));
    assertThat(tasks.runningTasks()).isEmpty();
    assertThat(changeCount).isZero();

    nowNs += Duration.ofMillis(200).toNanos();
    reporter.report(declaring(5));
    assertThat(tasks.runningTasks()).containsExactly(declaring(5));

    reporter.close();
    assertThat(tasks.runningTasks()).isEmpty();
    assertThat(changeCount).isEqualTo(2);

    reporter.report(declaring(0));
    assertThat(tasks.runningTasks()).isEmpty();
  }
}
