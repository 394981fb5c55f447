package hotline.cli.record;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.DisclosureViews;
import hotline.api.view.FlightViews;
import hotline.api.view.SignedBy;
import hotline.api.view.Views;
import hotline.cli.check.LineCheck;
import hotline.cli.check.PartyFiles;
import hotline.cli.check.PublicCopy;
import hotline.cli.check.RecordResult;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.ItemIds;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.record.statement.LineId;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline record} commands, which show, verify and export the record. */
@Command(
    name = "record",
    description = "Shows, verifies and exports the record, which holds all statements in order.")
public final class RecordCommand {
  @Command(
      footer = "hotline record show --data north --from 40 --limit 10",
      description = "Lists entries of the record, with the outcome of each.")
  int show(
      @Mixin NodeOptions node,
      @Option(names = "--from", defaultValue = "0", paramLabel = "INDEX") long from,
      @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit) {
    return node.queryAndPrint(
        line -> line.record().entries(from, limit), RecordCommand::printEntries);
  }

  private static void printEntries(Output output, List<Views.Entry> entries) {
    Instant now = Instant.now();
    Table.of(entries)
        .column("ENTRY", entry -> Long.toString(entry.index()))
        .column("SIGNED", entry -> QuantityText.formatTime(entry.signed(), now))
        .column("PARTY", entry -> entry.party() + formatOfficerSuffix(entry.by()))
        .column("KIND", entry -> entry.kind())
        .column("LANE", entry -> QuantityText.toLowerCaseWords(entry.lane()))
        .column("SEQ", entry -> Long.toString(entry.sequence()))
        .column("VERDICT", entry -> formatVerdict(entry))
        .column("CONFIRMED", entry -> entry.confirmed() ? "yes" : "no")
        .column("ID", entry -> QuantityText.shortId(entry.id()))
        .print(output, "No entries.");
  }

  /**
   * Returns the name of the officer who validly signed a statement, in parentheses, or an empty
   * string.
   */
  public static String formatOfficerSuffix(@Nullable SignedBy signer) {
    return signer == null || signer.officer() == null
        ? ""
        : " (" + QuantityText.textOrDash(signer.officer()) + ")";
  }

  /** Returns an entry's verdict, followed by the code if it was refused. */
  public static String formatVerdict(Views.Entry entry) {
    return QuantityText.toLowerCaseWords(entry.verdict())
        + ("ok".equals(entry.code()) ? "" : " (" + entry.code() + ")");
  }

  @Command(
      description =
          "Lists the exact volumes that were disclosed to and by other parties, newest first.",
      footer = "hotline record disclosures --data north")
  int disclosures(
      @Mixin NodeOptions node,
      @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit) {
    return node.withClient(line -> {
      node.print(
          line.disclosures().disclosures(limit),
          (output, all) -> {
            Instant gapUntil = line.disclosures().disclosureGap().incompleteUntil();
            if (gapUntil != null) {
              output.printLine(Sentence.of("disclosures.gap", gapUntil).toString());
            }
            try {
              printTotals(output, line.disclosures().disclosureTotals());
            } catch (RefusedException e) {
              // The log can be listed while the node is still indexing it.
              output.printLine(e.reply().sentence().toString());
            }
            printDisclosures(output, all);
          });
      return ExitCode.SUCCESS;
    });
  }

  private static void printTotals(Output output, List<DisclosureViews.DisclosureTotal> totals) {
    Instant now = Instant.now();
    output.printLine("Given to other parties in the last " + DisclosureViews.TOTAL_DAYS + " days:");
    Table.of(totals)
        .column("PARTY", each -> each.party())
        .column("BASIS", each -> QuantityText.toLowerCaseWords(each.basis()))
        .column("OUR FLIGHTS", each -> Integer.toString(each.flights()))
        .column("VOLUMES", each -> Long.toString(each.volumes()))
        .column("LAST", each -> QuantityText.formatTime(each.last(), now))
        .print(output, "Nothing.");
    output.printLine("");
  }

  private static void printDisclosures(Output output, List<FlightViews.Disclosure> all) {
    Instant now = Instant.now();
    Table.of(all)
        .column("AT", each -> QuantityText.formatTime(each.at(), now))
        .column("DIRECTION", each -> QuantityText.toLowerCaseWords(each.direction()))
        .column("PEER", each -> each.peer())
        .column("FOR", each -> QuantityText.textOrDash(each.onBehalfOf()))
        .column("DISCLOSED", each -> Integer.toString(each.opened()))
        .column("WITHHELD", each -> Integer.toString(each.withheld()))
        .column("EXCHANGE", each -> QuantityText.shortId(each.requestDigest()))
        .print(output, "No volumes have been disclosed.");
  }

  @Command(
      footer = "hotline record verify http://127.0.0.1:8401",
      description = {
        "Verifies a whole record: every file, signature, chain, authorisation and outcome.",
        "It needs no node and trusts none, and it identifies any faulty entry.",
        "To read from a node's https:// peer address, give --data DIR, whose client certificate is"
            + " then used."
      })
  int verify(
      @Mixin NodeOptions node,
      @Parameters(
              paramLabel = "DIR|URL",
              description =
                  "A party's data folder or record folder, or the URL of a node or a file server.")
          String location,
      @Option(
              names = "--line",
              paramLabel = "ID",
              description = "The id of the expected line, as compared by voice.")
          @Nullable String line) {
    return verifyAndPrint(node, location, line == null ? null : parseLineId(node, line));
  }

  private static int verifyAndPrint(NodeOptions node, String location, @Nullable LineId expected) {
    RecordResult result;
    try {
      result =
          new LineCheck(
                  PartyFiles.locate(
                      node.resolveRecordLocation(location), node.peerTlsContext(location)),
                  expected)
              .run();
    } catch (IOException e) {
      throw new FileException(e);
    }
    node.print(result, RecordCommand::printVerification);
    return result.fault() == null ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  @Command(
      footer = "hotline record export --data south --out record-copy",
      description = {
        "Copies the record for a third-party verifier: both logs and their public keys, but no"
            + " secrets.",
        "The copy is then checked as by \"verify\". The node may be running."
      })
  int export(
      @Mixin NodeOptions node,
      @Option(
              names = "--out",
              required = true,
              paramLabel = "DIR",
              description = "A folder that does not exist yet.")
          Path out) {
    Path data = node.dataFolder();
    if (Files.exists(out)) {
      throw node.usageError(out + " exists: give a new folder.");
    }
    try {
      PublicCopy.copyPublicFiles(data, out);
    } catch (IOException e) {
      throw new FileException("Cannot copy the record: " + e.getMessage());
    }
    return verifyAndPrint(node, out.toString(), null);
  }

  private static LineId parseLineId(NodeOptions node, String hex) {
    try {
      return LineId.of(HexFormat.of().parseHex(hex.replace(" ", "")));
    } catch (IllegalArgumentException e) {
      throw node.usageError("--line expects the id of a line, which has 64 hexadecimal digits.");
    }
  }

  private static void printVerification(Output output, RecordResult result) {
    RecordResult.Fault fault = result.fault();
    if (result.name() != null) {
      output.printLine("line      " + result.name() + ", id " + result.lineId());
    }
    if (fault != null) {
      output.printLine("FAILS     " + fault.sentence(), Tone.BAD);
      if (fault.file() != null) {
        output.printLine("file      " + fault.file());
      }
      output.printLine(
          "before it " + QuantityText.formatCount(result.entries(), "entries hold", "entry holds"));
      return;
    }
    output.printLine(
        "holds     %s (files, signatures, chains, authorisation); %s refused by a rule"
            .formatted(
                QuantityText.formatCount(result.entries(), "entries", "entry"),
                QuantityText.formatCount(
                    result.refused().values().stream().mapToLong(Long::longValue).sum())),
        Tone.GOOD);
    output.printLine(
        "outcomes  " + QuantityText.formatCount(result.outcomes()) + " compared", Tone.GOOD);
    output.printLine("root      " + result.root());
    output.printLine("cosigned  " + QuantityText.formatList(result.cosigned()));
    result.open().forEach(each -> output.printLine("open      " + each, Tone.CARE));
  }

  @Command(
      footer = "hotline record prove --data north --out it.proof 45",
      description = "Writes a proof, which anyone can verify, that a statement is in the record.")
  int prove(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "ID", description = "The statement's id or entry number.") String id,
      @Option(
              names = "--out",
              paramLabel = "FILE",
              description = "Write the proof to this file instead of printing it.")
          @Nullable Path out) {
    return node.withClient(line -> {
      String proof =
          line.record()
              .inclusionProof(ItemIds.resolveId(line, id))
              .orElseThrow(() ->
                  new RefusedException(
                      RefusalCodes.NOT_FOUND,
                      "No statement " + id + " is in the record of this node."));
      if (out != null) {
        return node.writeNewFile(out, proof.getBytes(StandardCharsets.UTF_8));
      }
      node.print(proof, (output, text) -> text.lines().forEach(output::printLine));
      return ExitCode.SUCCESS;
    });
  }
}
