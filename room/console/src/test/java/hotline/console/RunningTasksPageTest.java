package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ProgressApi.RunningTask;
import hotline.api.query.ProgressApi.TaskKind;
import hotline.text.Sentence;
import org.junit.jupiter.api.Test;

class RunningTasksPageTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void longTaskIsShownOnEveryPageButThePlanIsNotShownTwice() {
    assertThat(screen.fetchHtml("/flights")).contains("id=\"running-tasks\" data-live hidden");

    line.runningTasks.add(
        new RunningTask(TaskKind.PLANNING, Sentence.of("plan.applying", 17, 41), 17, 41));

    assertThat(screen.fetchHtml("/flights"))
        .contains("Applying the moves", "<progress value=\"17\" max=\"41\">")
        .doesNotContain("id=\"running-tasks\" data-live hidden");
    assertThat(screen.fetchHtml("/plan")).doesNotContain("max=\"41\"");
  }
}
