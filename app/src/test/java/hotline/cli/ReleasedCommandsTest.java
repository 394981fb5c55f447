package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/**
 * Checks that every command, flag, exit code and JSON field of the latest release still exists,
 * apart from the intended removals.
 */
@GateTest
class ReleasedCommandsTest {
  /**
   * All commands of the current build. They take long to register, and the tests only read them.
   */
  private static final CommandLine CURRENT = Main.commandLine();

  @TempDir private Path temp;

  @Test
  void everyReleasedCommandAndFlagIsStillAccepted() throws IOException {
    // Each help text is preceded by the command line that produced it.
    List<HelpText> released =
        Arrays.stream(Released.latest().readText("cli.txt").split("(?m)^\\$ .*\n"))
            .filter(text -> !text.isEmpty())
            .map(HelpText::parse)
            .toList();
    assertThat(released).hasSize(317);
    assertThat(released.stream().flatMap(each -> each.findIncompatibilities(CURRENT).stream()))
        .hasSameElementsAs(Released.intendedRemovals("command"));
  }

  @Test
  void exitCodesAreUnchanged() {
    assertThat(Cli.run("--version").code()).isZero();
    assertThat(Cli.run("up --disclosure exact --party north --data", temp).code())
        .as("the party has not joined a line yet")
        .isEqualTo(1);
    assertThat(Cli.run("notice shout").code()).isEqualTo(2);
    assertThat(Cli.run("status show --node http://127.0.0.1:1").code()).isEqualTo(3);
  }

  /**
   * Covers the JSON that the command line itself produces. The node's responses are covered by the
   * OpenAPI document.
   */
  @Test
  void releasedJsonFieldsStillExist() throws IOException {
    Released.V0_1_0.unpackZip("folders.zip", temp);
    Path north = temp.resolve("north");
    Path bundle = temp.resolve("near-pass.zip");
    assertHasJsonFields(
        runSuccessfully("line show --json --data", north), "name", "id", "origin", "parties");
    assertHasJsonFields(
        runSuccessfully("party list --json --data", north),
        "party",
        "own",
        "fingerprint",
        "posts",
        "urls",
        "secured");
    assertHasJsonFields(runSuccessfully("key new --json --data", north), "id", "key");
    assertHasJsonFields(
        runSuccessfully(
            "terms draft --json --category patrol --data", north, "--out", temp.resolve("terms")),
        "hash",
        "number",
        "clauses");
    assertHasJsonFields(
        runSuccessfully("record verify --json", north),
        "place",
        "lineId",
        "name",
        "entries",
        "refused",
        "outcomes",
        "root",
        "cosigned",
        "open",
        "fault");
    assertHasJsonFields(
        runSuccessfully("proof verify --json --data", north, bundle), "held", "open", "fault");
  }

  private static void assertHasJsonFields(Cli.CommandResult result, String... names) {
    JsonNode answer = result.outputAsJson();
    assertThat((answer.isArray() ? answer.get(0) : answer).propertyNames()).contains(names);
  }

  @Test
  void incompatibleChangesAreReported() {
    HelpText other =
        HelpText.parse(
            """
            Usage: hotline notice report [-hV] [--gone] [--json=TEXT] [--node]
                                         [--data=DIR]... NOTICE [STATE] [WORD]
            Says it.
                  NOTICE
                  [STATE]
                  [WORD]
                  --data=DIR    The node's data folder: its address and token are
                                  read there.
                  --gone
              -x, --help
                  --json=TEXT
                  --node
            """);
    assertThat(other.findIncompatibilities(CURRENT))
        .containsExactly(
            "hotline notice report: --data cannot be repeated",
            "hotline notice report: --gone is gone",
            "hotline notice report: -x is gone",
            "hotline notice report: --json takes no value",
            "hotline notice report: --node wants a value",
            "hotline notice report: takes Range[min=2, max=2] values, not Range[min=1, max=3]");
    assertThat(HelpText.parse("Usage: hotline up [-hV]\nRuns it.\n").findIncompatibilities(CURRENT))
        .containsExactly("hotline up: --data is newly required");
    assertThat(
            HelpText.parse("Usage: hotline watch leave [-hV]\nEnds it.\n")
                .findIncompatibilities(CURRENT))
        .containsExactly("hotline watch leave is gone");
  }
}
