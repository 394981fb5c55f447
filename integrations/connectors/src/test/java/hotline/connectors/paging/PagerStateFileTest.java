package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.connectors.paging.PageSchedule.Unfinished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PagerStateFileTest {
  @TempDir Path folder;

  @Test
  void latestContentsSurviveARestart() throws InterruptedException {
    PagedAlarm stop = SampleAlarms.alarm("s", PagedKind.STOP, "south", START_TIME);
    List<Unfinished> contents =
        List.of(
            new Unfinished(stop.toGroupSummary(7), null),
            new Unfinished(stop, AlarmOutcome.acknowledged("Ann", START_TIME)));
    Path file = folder.resolve("connectors/pager.json");
    PagerStateFile state = new PagerStateFile(file);
    state.save(contents.subList(0, 1));
    state.save(contents);
    state.close(Duration.ofSeconds(30));
    assertThat(new PagerStateFile(file).read()).isEqualTo(contents);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "{}",
        "[]",
        "{\"unfinished\":[{\"alarm\":",
        "{\"unfinished\":[null]}",
        "{\"unfinished\":[{}]}",
        "{\"unfinished\":[{\"alarm\":{\"count\":1}}]}"
      })
  void damagedFileIsIgnored(String contents) throws IOException {
    Path file = Files.writeString(folder.resolve("pager.json"), contents);
    assertThat(new PagerStateFile(file).read()).isEmpty();
  }
}
