package hotline.cli.keys;

import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.line.disclosure.PartyFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline party} commands, which exchange the party files on which all trust in the line
 * is based.
 */
@Command(
    name = "party",
    description = {
      "Manages party files, which are exchanged in person and whose fingerprints are compared by"
          + " voice.",
      "These commands work on the data folder, so the node need not be running."
    })
public final class PartyCommand {
  @Command(
      footer = {
        "hotline party export --data north --party north --listen 127.0.0.1:8401",
        "--disclosure broad --out north.party"
      },
      description =
          "Writes this party's file for the other parties, and creates its keys if there are none.")
  int export(
      @Mixin NodeOptions node,
      @Mixin NodeSettings settings,
      @Option(names = "--out", required = true, paramLabel = "FILE") Path out,
      @Option(
              names = "--url",
              paramLabel = "URL",
              description =
                  "An address at which other parties reach this node, if it differs from --listen."
                      + " May be repeated.")
          List<String> urls,
      @Option(
              names = "--telephone",
              paramLabel = "NUMBER",
              description = "The number that other parties see next to \"Call now\".")
          Optional<String> telephone) {
    return node.runOnFolder(
        settings,
        folder -> {
          PartyFolder.ExportedPartyFile exported =
              folder.export(urls == null ? List.of() : urls, telephone);
          node.writeFile(out, exported.file());
          folder.saveOwnFile(exported.file());
          return exported.known();
        },
        (output, own) -> {
          output.printLine("wrote " + out);
          printParties(output, List.of(own));
          if (own.urls().isEmpty()) {
            output.printLine(
                "It names no address, so the others cannot reach this node: give --listen with a"
                    + " port, or --url.",
                Tone.CARE);
          }
        });
  }

  @Command(
      footer = "hotline party add --data south north.party",
      description = "Imports another party's file. Compare its fingerprint by voice first.")
  int add(
      @Mixin NodeOptions node,
      @Mixin NodeSettings settings,
      @Parameters(paramLabel = "FILE") Path file) {
    return node.runOnFolder(
        settings,
        folder -> {
          PartyFile added = folder.addPartyFile(node.readFile(file));
          return folder.knownParties().stream()
              .filter(each -> each.party().equals(added.party()))
              .toList();
        },
        (output, added) -> {
          printParties(output, added);
          output.printLine(
              "Compare this fingerprint by voice. If it differs, remove the file and do not"
                  + " continue.",
              Tone.CARE);
        });
  }

  @Command(
      footer = "hotline party list --data south",
      description = "Lists the parties whose files are in the data folder.")
  int list(@Mixin NodeOptions node, @Mixin NodeSettings settings) {
    return node.runOnFolder(settings, PartyFolder::knownParties, PartyCommand::printParties);
  }

  private static void printParties(Output output, List<PartyFolder.PartySummary> parties) {
    for (PartyFolder.PartySummary party : parties) {
      output.printLine(
          party.party()
              + (party.own() ? " (own)" : "")
              + ": posts "
              + QuantityText.formatList(party.posts())
              + (party.urls().isEmpty() ? "" : ", at " + QuantityText.formatList(party.urls())),
          Tone.HEADING);
      output.printLine("  fingerprint " + party.fingerprint());
      if (party.telephone() != null) {
        output.printLine("  telephone " + party.telephone());
      }
      if (!party.secured()) {
        output.printLine("  no TLS authority: it can be reached on this machine only", Tone.CARE);
      }
    }
  }
}
