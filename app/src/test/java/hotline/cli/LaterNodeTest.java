package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.Cli.CommandResult;
import hotline.cli.client.LineClient;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParseResult;

/** Runs the commands against a node that sends values and members that they do not know. */
@LongTest
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LaterNodeTest {
  private final LaterNode node;

  LaterNodeTest() throws IOException {
    node = new LaterNode();
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  @Test
  void newFeedKindIsShownAndPassedThrough() {
    assertThat(Cli.runSuccessfully("feed list --node", node.url()).out()).contains("new-value");
    assertThat(Cli.runSuccessfully("feed list --json --node", node.url()).outputAsJson())
        .isEqualTo(node.lastResponse)
        .allMatch(feed -> feed.has("newMember"));
  }

  @Test
  void stopSucceedsIfItsReplyHasANewState() {
    assertThat(Cli.runSuccessfully("stop --json --node", node.url()).outputAsJson())
        .isEqualTo(node.lastResponse);
  }

  @Test
  void newValueEqualsNoKnownConstant() {
    try (LineClient client = LineClient.create(URI.create(node.url()), Optional.empty())) {
      var state = client.line().record().sequencer();
      assertThat(state.name()).isEqualTo(LaterNode.NEW_VALUE);
      assertThat(state.getDeclaringClass().getEnumConstants()).doesNotContain(state);
    }
  }

  @Test
  @GateTest
  void noResponseHasATypeWithSubtypes() {
    assertThat(LaterNode.QUERIES).map(Method::getGenericReturnType).map(node::sample).isNotEmpty();
  }

  /**
   * Runs the example of every command that needs only a node, first with known values and then with
   * new ones. The new values must not make it fail, and JSON that it passed on must still be whole.
   */
  @Test
  void everyCommandAcceptsNewValuesAndMembers() {
    var softly = new SoftAssertions();
    int succeeded = 0;
    int passedThrough = 0;
    CommandLine parser = Main.commandLine();
    for (CommandLine command : leavesOf(parser).toList()) {
      for (List<String> arguments : exampleAsTextAndJson(parser, command)) {
        CommandResult known = run(arguments, false);
        boolean isPassedThrough = isLastResponse(known, arguments);
        CommandResult later = run(arguments, true);
        if (known.code() == 0) {
          succeeded++;
          softly.assertThat(later.code()).as("%s: %s", arguments, later.err()).isZero();
        }
        softly.assertThat(later.err()).as("%s", arguments).doesNotContain("\tat ");
        if (isPassedThrough) {
          passedThrough++;
          softly.assertThat(isLastResponse(later, arguments)).as("%s", arguments).isTrue();
        }
      }
    }
    softly.assertAll();
    assertThat(succeeded).isGreaterThan(200);
    assertThat(passedThrough).isGreaterThan(100);
  }

  private CommandResult run(List<String> arguments, boolean isLater) {
    node.isLater = isLater;
    return Cli.run(arguments.stream().map(Cli::singleArgument).toArray());
  }

  private boolean isLastResponse(CommandResult result, List<String> arguments) {
    return result.code() == 0
        && arguments.contains("--json")
        && result.outputAsJson().equals(node.lastResponse);
  }

  /**
   * Returns the example from a command's help, directed at the test's node. Returns nothing if the
   * example uses a file or another address.
   */
  private List<List<String>> exampleAsTextAndJson(CommandLine parser, CommandLine command) {
    String example = String.join(" ", command.getCommandSpec().usageMessage().footer());
    if (command.getCommandSpec().findOption("--node") == null
        || !example.contains("--data ")
        || example.matches(".*(://|\\d\\.\\d+\\.\\d).*")) {
      return List.of();
    }
    String[] arguments =
        Cli.splitCommandLine(
            example
                .replaceFirst("hotline ", "")
                .replaceFirst("--data \\S+", "--node " + node.url()));
    ParseResult parsed = parser.parseArgs(arguments);
    while (parsed.hasSubcommand()) {
      parsed = parsed.subcommand();
    }
    if (parsed.matchedArgs().stream().anyMatch(LaterNodeTest::namesAFile)) {
      return List.of();
    }
    node.text =
        parsed.matchedPositionals().stream()
            .flatMap(each -> each.originalStringValues().stream())
            .findFirst()
            .orElse("ab".repeat(32));
    List<String> withJson = new ArrayList<>(List.of(arguments));
    withJson.add(withJson.indexOf("--node"), "--json");
    return List.of(List.of(arguments), withJson);
  }

  private static boolean namesAFile(ArgSpec argument) {
    return List.of(argument.auxiliaryTypes()).contains(Path.class);
  }

  private static Stream<CommandLine> leavesOf(CommandLine line) {
    return line.getSubcommands().isEmpty()
        ? Stream.of(line)
        : line.getSubcommands().values().stream().flatMap(LaterNodeTest::leavesOf);
  }
}
