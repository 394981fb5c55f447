package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks the help texts, and the message and exit code of commands that cannot run. */
class UsageTest {
  @TempDir private Path temp;

  @GateTest
  @Test
  void usageErrorExitsWithCodeTwo() {
    for (List<String> args :
        List.of(
            List.<String>of(),
            List.of("notice"),
            List.of("no-such-word"),
            List.of("notice", "shift", "N-1", "--node", "http://127.0.0.1:1"),
            List.of("notice", "shift", "N-1", "--feet", "500", "--find"),
            List.of("conflict", "resolve", "--only", "N-1", "--node", "http://127.0.0.1:1"),
            List.of("conflict", "lock", "N-1", "--node", "http://127.0.0.1:1"),
            List.of("notice", "list"),
            List.of("notice", "list", "--node", "gopher://x"),
            List.of("notice", "declare", "--category", "x", "--node", "http://127.0.0.1:1"),
            List.of("status", "offer", "words", "--only", "x", "--node", "http://127.0.0.1:1"),
            List.of("status", "refuse", "0123", "--node", "http://127.0.0.1:1"),
            List.of("record", "verify", "/", "--line", "zz"),
            List.of("up"))) {
      Cli.CommandResult result = Cli.run(args.stream().map(Cli::singleArgument).toArray());
      assertThat(result.code()).as("%s: %s", args, result.err()).isEqualTo(ExitCode.USAGE);
      assertThat(result.err()).as("%s", args).doesNotContain("Exception", "null").isNotBlank();
      assertThat(result.out()).isEmpty();
    }
  }

  @Test
  void invalidNumberIsExplained() {
    for (String args : List.of("message list --limit", "record show --from", "simulate --only")) {
      assertThat(Cli.run(args, "ten").err()).as(args).contains("expected a whole number, not ten.");
    }
  }

  @GateTest
  @Test
  void unreachableNodeOrFileExitsWithCodeThree() throws IOException {
    Path file = Files.writeString(temp.resolve("file"), "no folder");
    for (List<String> args :
        List.of(
            List.of("status", "show", "--node", "http://127.0.0.1:1"),
            List.of("stop", "--node", "http://127.0.0.1:1"),
            List.of("status", "show", "--data", temp.toString()),
            List.of("record", "verify", temp.toString()),
            List.of("record", "verify", "http://127.0.0.1:1"),
            List.of("proof", "verify", temp.resolve("none").toString(), "--data", temp.toString()),
            List.of("demo", "--keep", file.toString()),
            List.of("demo", "--keep", file.resolve("new").toString()),
            List.of("up", "--data", temp.resolve("new").toString()))) {
      Cli.CommandResult result = Cli.run(args.stream().map(Cli::singleArgument).toArray());
      assertThat(result.code()).as("%s: %s", args, result.err()).isEqualTo(ExitCode.UNREACHABLE);
      assertThat(result.err().lines()).as("%s", args).hasSize(1);
      assertThat(result.err()).startsWith("hotline: ").doesNotContain("Exception", "null");
      assertThat(result.out()).isEmpty();
    }
    for (String command : List.of("up --data", "up --disclosure exact --party north --data")) {
      assertThat(Cli.run(command, file).err()).contains(file + " is a file: give a folder");
    }
  }

  @GateTest
  @Test
  void everyCommandHasADescriptionAndAJsonOption() {
    List<CommandLine> leaves = new ArrayList<>();
    collectLeafCommands(Main.commandLine(), leaves);
    assertThat(leaves).hasSizeGreaterThan(40);
    for (CommandLine leaf : leaves) {
      String name = leaf.getCommandSpec().qualifiedName();
      assertThat(leaf.getCommandSpec().usageMessage().description()[0])
          .as("%s, in the list of commands", name)
          .endsWith(".");
      assertThat(leaf.getUsageMessage()).as(name).startsWith("Usage: " + name).endsWith("\n");
      if (!List.of(
              "hotline demo", "hotline up", "hotline trial", "hotline witness", "hotline rehearse")
          .contains(name)) {
        assertThat(leaf.getCommandSpec().findOption("--json")).as(name).isNotNull();
      }
    }
  }

  @GateTest
  @Test
  void everyExampleInAHelpTextParses() {
    List<CommandLine> leaves = new ArrayList<>();
    collectLeafCommands(Main.commandLine(), leaves);
    CommandLine line = Main.commandLine();
    for (CommandLine leaf : leaves) {
      String name = leaf.getCommandSpec().qualifiedName();
      String help = leaf.getUsageMessage();
      int example = help.indexOf("Example:");
      assertThat(example >= 0 || leaf.getCommandSpec().usageMessage().hidden()).as(name).isTrue();
      if (example >= 0) {
        String typed = help.substring(example).replaceFirst("Example:\\s*", "").strip();
        assertThat(typed).as(name).startsWith(name + " ");
        CommandLine.ParseResult parsed = line.parseArgs(Cli.splitCommandLine(typed.substring(8)));
        while (parsed.hasSubcommand()) {
          parsed = parsed.subcommand();
        }
        assertThat(parsed.commandSpec().qualifiedName()).as(typed).isEqualTo(name);
      }
    }
  }

  private static void collectLeafCommands(CommandLine line, List<CommandLine> leaves) {
    if (line.getSubcommands().isEmpty()) {
      leaves.add(line);
    }
    line.getSubcommands().values().forEach(subcommand -> collectLeafCommands(subcommand, leaves));
  }
}
