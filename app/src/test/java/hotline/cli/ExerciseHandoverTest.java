package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.WatchRequest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that in exercise mode, only the open items of the exercise's own handover must be read.
 */
@LongTest
@RealTime
class ExerciseHandoverTest {
  @TempDir private Path temp;

  @Test
  void takingTheWatchChecksTheHandoverOfTheNodesMode() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      handOver(line.southData, "Ann", "Bea");
      line.stopNode(line.southData);
      Path settings = line.southData.resolve("hotline.toml");
      Files.writeString(settings, "mode = 'exercise'\n" + Files.readString(settings));
      LineApi exercise = line.startNode(line.southData).api();

      handOver(line.southData, "Trainer", "Trainee");
      assertThat(exercise.submit(new WatchRequest.Take("duty", "Trainee", false)).code())
          .isEqualTo("open-items-not-read");
      assertThat(exercise.submit(new WatchRequest.Take("duty", "Trainee")).code()).isEqualTo("ok");
    }
  }

  private static void handOver(Path data, String from, String to) {
    runSuccessfully("watch take duty", from, "--data", data);
    runSuccessfully("watch handover duty", to, "--data", data);
    awaitJson(data, "watch show", posts -> hasElementWithField(posts, "handingTo", to));
  }
}
