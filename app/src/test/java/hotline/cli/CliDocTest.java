package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Checks that {@code docs/reference/cli.md} has an example for each group of commands, that {@code
 * --help} lists every flag, and that every command line in the manual can be parsed.
 */
@GateTest
class CliDocTest {
  private static final Pattern EXAMPLE_COMMAND_PATTERN =
      Pattern.compile("(?m)^ {4,}(?:\\w*\\$ +)?(?:\\./)?hotline (\\S.*?)(?: {3,}.*)?$");

  private final List<CommandLine> commands = findLeafCommands();

  @Test
  void everyGroupHasAnExample() {
    List<String> groups =
        Arrays.stream(DocsTest.readPage("docs/reference/cli.md").split("\n### ")).skip(1).toList();
    assertThat(groups)
        .hasSizeGreaterThan(10)
        .allMatch(group -> EXAMPLE_COMMAND_PATTERN.matcher(group).find());
  }

  @Test
  void helpListsEveryFlagAndHasAnExample() {
    for (CommandLine command : commands) {
      String name = command.getCommandSpec().qualifiedName();
      String help = command.getUsageMessage();
      String flags = help.substring(0, Math.max(0, help.indexOf("\nExample:\n")));
      assertThat(flags).as("an example of " + name).isNotEmpty();
      for (OptionSpec option : command.getCommandSpec().options()) {
        if (!option.hidden()) {
          assertThat(flags)
              .as(name)
              .containsPattern("(?m)^ +(-\\w, )?" + option.longestName() + "\\b");
        }
      }
    }
  }

  @Test
  void everyCommandLineInTheManualParses() {
    CommandLine line = Main.commandLine();
    int count = 0;
    for (String page : DocsTest.listManualPages()) {
      if (page.equals("spec/format.md")) {
        continue; // Its indented lines show file contents, not commands.
      }
      Matcher shown = EXAMPLE_COMMAND_PATTERN.matcher(DocsTest.readPage(page));
      while (shown.find()) {
        CommandLine.ParseResult parsed = line.parseArgs(Cli.splitCommandLine(shown.group(1)));
        while (parsed.hasSubcommand()) {
          parsed = parsed.subcommand();
        }
        assertThat(parsed.commandSpec().subcommands()).as("%s: %s", page, shown.group(1)).isEmpty();
        count++;
      }
    }
    assertThat(count).isGreaterThan(50);
  }

  private static List<CommandLine> findLeafCommands() {
    List<CommandLine> leaves = new ArrayList<>();
    collectLeafCommands(Main.commandLine(), leaves);
    return leaves;
  }

  private static void collectLeafCommands(CommandLine line, List<CommandLine> leaves) {
    if (line.getSubcommands().isEmpty() && !line.getCommandSpec().usageMessage().hidden()) {
      leaves.add(line);
    }
    line.getSubcommands().values().forEach(subcommand -> collectLeafCommands(subcommand, leaves));
  }
}
