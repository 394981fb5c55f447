package hotline.cli.record;

import hotline.cli.command.NodeOptions;
import hotline.cli.founding.ContinueCommand;
import hotline.cli.founding.DismissCommand;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.NodeSettings;
import hotline.line.party.Genesis;
import hotline.node.setup.NextLineFolder;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline line} commands, which found, join, renew and show a line. */
@Command(
    name = "line",
    subcommands = {ContinueCommand.class, DismissCommand.class},
    description = {
      "Founds, joins or shows a line. One party founds it, and the others join it.",
      "These commands work on the data folder, so the node need not be running."
    })
public final class LineCommand {
  /** The printed and JSON form of a line's genesis. */
  record GenesisView(String name, String id, String origin, List<String> parties, int rules) {
    static GenesisView of(Genesis genesis) {
      return new GenesisView(
          genesis.name(),
          genesis.lineId().toString(),
          genesis.recordLogOrigin(),
          genesis.parties(),
          genesis.rules().number());
    }
  }

  @Command(
      footer = "hotline line found --data north --out line.genesis \"North-South\"",
      description = "Founds a line between this party and all parties whose files have been added.")
  int found(
      @Mixin NodeOptions node,
      @Mixin NodeSettings settings,
      @Option(
              names = "--out",
              paramLabel = "FILE",
              description =
                  "The file to which the genesis is written. The other parties need it to join.")
          @Nullable Path out,
      @Parameters(
              paramLabel = "NAME",
              description = "The line's display name, up to 64 characters.")
          String name) {
    return node.runOnFolder(
        settings,
        folder -> {
          Genesis genesis = folder.foundLine(name);
          if (out != null) {
            node.writeFile(out, genesis.encoded().encode());
          }
          return GenesisView.of(genesis);
        },
        LineCommand::printGenesis);
  }

  @Command(
      footer = "hotline line join --data south line.genesis",
      description = "Joins a line, given its genesis file. Compare the line's id by voice.")
  int join(
      @Mixin NodeOptions node,
      @Mixin NodeSettings settings,
      @Option(
              names = "--guest",
              description =
                  "Join as an observer (hotline up) or a witness (hotline witness), rather than as"
                      + " a party.")
          boolean guest,
      @Parameters(paramLabel = "FILE", description = "The genesis file from the founding party.")
          Path file) {
    byte[] genesis = node.readFile(file);
    return node.runOnFolder(
        settings,
        folder -> GenesisView.of(guest ? folder.joinAsGuest(genesis) : folder.joinLine(genesis)),
        LineCommand::printGenesis);
  }

  @Command(
      footer = "hotline line renew --data north north-2",
      description = {
        "Creates a data folder with which this party can continue in a new line, when the current"
            + " line must end.",
        "It has the same root key, settings and accounts, but all other keys are new. The current"
            + " folder remains."
      })
  int renew(
      @Mixin NodeOptions node,
      @Mixin NodeSettings settings,
      @Parameters(paramLabel = "DIR", description = "The new folder.") Path newFolder) {
    return node.runOnConfig(
        settings,
        config -> {
          NextLineFolder.create(config.data(), newFolder, new SecureRandom());
          return new NodeOptions.WrittenFile(newFolder.toString(), 0);
        },
        (output, made) -> {
          output.printLine("made " + made.file());
          output.printLine(
              "Export its party file, and add the other parties' new files. The root keys are"
                  + " unchanged, and so are the fingerprints.",
              Tone.CARE);
        });
  }

  @Command(
      footer = "hotline line show --data south",
      description = "Shows the line of a data folder.")
  int show(@Mixin NodeOptions node, @Mixin NodeSettings settings) {
    return node.runOnFolder(
        settings,
        folder -> folder.genesis().map(GenesisView::of),
        (output, shown) -> printLineIfPresent(output, shown));
  }

  private static void printLineIfPresent(Output output, Optional<GenesisView> shown) {
    if (shown.isEmpty()) {
      output.printLine("This folder has no line yet: found one or join one.");
    } else {
      printGenesis(output, shown.get());
    }
  }

  private static void printGenesis(Output output, GenesisView shown) {
    output.printLine("line     " + shown.name());
    output.printLine("parties  " + QuantityText.formatList(shown.parties()));
    output.printLine("id       " + shown.id() + "  (compare by voice)");
    output.printLine("log      " + shown.origin());
    output.printLine("rules    " + shown.rules() + " initially");
  }
}
