package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class CasebookCommandsTest {
  @GateTest
  @Test
  void singleCaseIsNarratedFromSourceToRemainingRisk() {
    assertThat(Cli.runSuccessfully("casebook 11 --fast").out())
        .containsSubsequence(
            "What happened then: A NOTAM near MH17",
            "Source: Dutch Safety Board",
            "What is simulated: ",
            "What the line did:",
            "held: The import warns, and names both ceilings.",
            "Measured: ",
            "What would still go wrong: ")
        .doesNotContain("NOT HELD", "http://127.0.0.1");
  }

  @GateTest
  @Test
  void seedOptionRunsEveryVariation() {
    JsonNode result = Cli.runSuccessfully("casebook 5 --seed 7 --json").outputAsJson().get(0);
    assertThat(result.get("verdict").asString()).isEqualTo("RECORDED_ONLY");
    assertThat(result.get("outcomes").findValuesAsString("variation"))
        .containsExactly("NONE", "MESSAGE_LOST", "OFFICER_ASLEEP", "NODE_DOWN", "CLOCK_WRONG");
  }

  @Test
  void unplayableCaseIsAUsageError() {
    for (String command : List.of("casebook 0", "casebook 19", "casebook four", "drill 99")) {
      Cli.CommandResult result = Cli.run(command);
      assertThat(result.code()).as(command).isEqualTo(ExitCode.USAGE);
      assertThat(result.err()).as(command).contains("Give a number from 1 to 18.");
    }
    assertThat(Cli.run("drill 16").err()).startsWith("Case 16 needs a live node");
  }
}
