package hotline.casebook;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioListener;
import hotline.casebook.play.ScenarioResult;
import hotline.casebook.play.ScenarioRun;
import hotline.casebook.play.Variation;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the cases that belong to the running suite. All times are simulated. */
@Isolated("sets the level of the root logger")
class CasebookTest {
  private static final Path CASEBOOK_GUIDE_PATH = ProjectRoot.resolve("docs/guide/casebook.md");
  private static final boolean IS_LONG_SUITE = Suite.isLong();

  static IntStream caseNumbers() {
    List<Integer> all = IntStream.rangeClosed(1, Casebook.CASE_COUNT).boxed().toList();
    return Suite.selectCases(all, 1, 3).stream().mapToInt(Integer::intValue);
  }

  @GateTest
  @ParameterizedTest
  @MethodSource("caseNumbers")
  void casePassesUnderEveryVariationAndMatchesTheDocumentedTable(int number) throws IOException {
    Casebook.Result result = Casebook.playAllVariations(number, Casebook.DOCUMENTED_SEED);
    if ("write".equals(System.getProperty("hotline.golden"))) {
      String old = "(?m)^\\| " + number + " \\|.*$";
      Files.writeString(
          CASEBOOK_GUIDE_PATH,
          Files.readString(CASEBOOK_GUIDE_PATH)
              .replaceFirst(old, Matcher.quoteReplacement(formatTableRow(result))));
    }
    assertAllVariationsPassed(result);
    assertThat(Files.readAllLines(CASEBOOK_GUIDE_PATH))
        .as("to regenerate the table: -Dhotline.suite=long -Dhotline.golden=write")
        .contains(formatTableRow(result));
    if (IS_LONG_SUITE) {
      assertAllVariationsPassed(Casebook.playAllVariations(number, Long.getLong("seed", 2)));
    }
  }

  static IntStream drillCaseNumbers() {
    return caseNumbers().filter(number -> Casebook.scenario(number).hasDrill());
  }

  @GateTest
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("drillCaseNumbers")
  void drillHasAtLeastOneTaskAndCompletesInExerciseMode(int number) {
    List<OfficerTask> tasks = new ArrayList<>();
    ScenarioListener trainer =
        new ScenarioListener() {
          @Override
          public boolean isExercise() {
            return true;
          }

          @Override
          public boolean performTask(OfficerTask task) {
            assertThat(task.isDone().getAsBoolean()).as(task.instruction()).isFalse();
            tasks.add(task);
            return false;
          }
        };
    ScenarioResult outcome = Casebook.play(number, trainer).outcomes().getFirst();
    assertThat(outcome.measured()).as("%s", outcome.failed()).isNotEmpty();
    assertThat(tasks).isNotEmpty();
  }

  private static void assertAllVariationsPassed(Casebook.Result result) {
    assertThat(result.outcomes())
        .extracting(ScenarioResult::variation)
        .containsExactly(Variation.values());
    assertThat(result.outcomes())
        .allSatisfy(outcome -> {
          assertThat(outcome.failed()).as(outcome.variation().description()).isEmpty();
          assertThat(outcome.checks()).isGreaterThan(1);
        });
  }

  private static String formatTableRow(Casebook.Result result) {
    CaseDescription story = result.story();
    return "| %d | %s (%s) | %s | **%s**%s |"
        .formatted(
            result.number(),
            story.then(),
            story.sources().stream()
                .map(CasebookTest::toMarkdownLink)
                .collect(Collectors.joining("; ")),
            result.outcomes().getFirst().measured(),
            result.verdict().label(),
            story.beyondSoftware() ? ". " + story.remains() : "");
  }

  private static String toMarkdownLink(String source) {
    return source.replaceFirst("^https?://(?:www\\.)?([^/]+)/.*", "[$1]($0)");
  }

  @Test
  void failedCheckIsReportedInTheResult() {
    ScenarioResult outcome = runScenario(Variation.NONE, play -> play.check("Pigs fly.", false));
    assertThat(outcome.failed()).containsExactly("Pigs fly.");
  }

  @Test
  void scenarioAbortsWhenMessageNeverArrives() {
    ScenarioResult outcome =
        runScenario(
            Variation.NONE,
            play -> {
              play.cutLine();
              var stop = MessageRequest.Send.toAll(MessageKind.STOP, null, null);
              play.south().acknowledge(play.north().submit(stop));
            });
    assertThat(outcome.measured()).isEmpty();
    assertThat(outcome.failed()).singleElement().asString().contains("a message reached South");
  }

  @Test
  void caseFailsWhenItsFaultIsNeverInjected() {
    assertThat(runScenario(Variation.NODE_DOWN, _ -> {}).failed())
        .containsExactly("The case never injected this fault: a node down.");
  }

  private static ScenarioResult runScenario(Variation variation, Consumer<ScenarioRun> scenario) {
    Scenario testScenario =
        new Scenario() {
          @Override
          public CaseDescription description() {
            return Casebook.scenario(1).description();
          }

          @Override
          public String runAndSummarise(ScenarioRun play) {
            scenario.accept(play);
            return "played";
          }
        };
    return ScenarioRun.runScenario(testScenario, variation, 1, ScenarioListener.NO_OP);
  }
}
