package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Tests the lists in the help. */
class CommandOverviewTest {
  @Test
  void helpListsEveryCommandOnceAndBeginsWithTheDemo() {
    String help = Cli.runSuccessfully("--help").out();
    List<String> visible =
        Main.commandLine().getSubcommands().values().stream()
            .filter(each -> !each.getCommandSpec().usageMessage().hidden())
            .map(CommandLine::getCommandName)
            .toList();

    assertThat(
            Pattern.compile("(?m)^  ([a-z][a-z-]*) ")
                .matcher(help)
                .results()
                .map(each -> each.group(1)))
        .startsWith("demo", "trial")
        .containsExactlyInAnyOrderElementsOf(visible);
    assertThat(help.lines()).allMatch(each -> each.length() <= 80);
    assertThat(Cli.runSuccessfully("feed --help").out())
        .contains("Commands:")
        .doesNotContain("Try it");
    assertThat(Cli.runSuccessfully("demo --help").out()).contains("crossing", "cheating");
  }
}
