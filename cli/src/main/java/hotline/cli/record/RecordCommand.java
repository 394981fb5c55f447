package hotline.cli.record;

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
import hotline.node.api.RefusedException;
import hotline.node.api.SignedBy;
import hotline.node.api.Views;
import hotline.record.statement.LineId;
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

/** {@code hotline record …}: all statements, in their final order. */
@Command(
    name = "record",
    description = "The record: all statements in their order, and their proofs.")
public final class RecordCommand {
  @Command(
      footer = "hotline record show --data north --from 40 --limit 10",
      description = "Shows entries of the record, explained.")
  int show(
      @Mixin NodeOptions node,
      @Option(names = "--from", defaultValue = "0", paramLabel = "INDEX") long from,
      @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit) {
    return node.show(line -> line.record().entries(from, limit), RecordCommand::print);
  }

  private static void print(Output output, List<Views.Entry> entries) {
    Instant now = Instant.now();
    Table.of(entries)
        .column("ENTRY", entry -> Long.toString(entry.index()))
        .column("SIGNED", entry -> QuantityText.time(entry.signed(), now))
        .column("PARTY", entry -> entry.party() + by(entry.by()))
        .column("KIND", entry -> entry.kind())
        .column("LANE", entry -> QuantityText.words(entry.lane()))
        .column("SEQ", entry -> Long.toString(entry.sequence()))
        .column("VERDICT", entry -> verdict(entry))
        .column("CONFIRMED", entry -> entry.confirmed() ? "yes" : "no")
        .column("ID", entry -> QuantityText.shortId(entry.id()))
        .print(output, "No entries.");
  }

  /** The officer who signed it, if one did and it counts. */
  public static String by(@Nullable SignedBy by) {
    return by == null || by.officer() == null ? "" : " (" + QuantityText.text(by.officer()) + ")";
  }

  /** An entry's verdict, with the code of a refusal. */
  public static String verdict(Views.Entry entry) {
    return QuantityText.words(entry.verdict())
        + ("ok".equals(entry.code()) ? "" : " (" + entry.code() + ")");
  }

  @Command(
      description =
          "Lists which exact volumes were opened to whom, and by whom to us, newest first.",
      footer = "hotline record disclosures --data north")
  int disclosures(
      @Mixin NodeOptions node,
      @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit) {
    return node.show(
        line -> line.disclosures().disclosures(limit), RecordCommand::printDisclosures);
  }

  private static void printDisclosures(Output output, List<Views.Disclosure> all) {
    Instant now = Instant.now();
    Table.of(all)
        .column("AT", each -> QuantityText.time(each.at(), now))
        .column("DIRECTION", each -> QuantityText.words(each.direction()))
        .column("PEER", each -> each.peer())
        .column("FOR", each -> QuantityText.text(each.onBehalfOf()))
        .column("OPENED", each -> Integer.toString(each.opened()))
        .column("WITHHELD", each -> Integer.toString(each.withheld()))
        .print(output, "Nothing was opened to anyone.");
  }

  @Command(
      footer = "hotline record verify http://127.0.0.1:8401",
      description = {
        "Checks a whole record: every file, signature, chain, right to speak and outcome.",
        "Needs no node and believes none; names the entry at fault. A node's https:// address, where",
        "the others' nodes come in, is asked as the node of --data DIR."
      })
  int verify(
      @Mixin NodeOptions node,
      @Parameters(
              paramLabel = "DIR|URL",
              description = "A party's data or record folder, a node, or any file server.")
          String place,
      @Option(
              names = "--line",
              paramLabel = "ID",
              description = "The line's id, as it was compared by voice.")
          @Nullable String line) {
    return check(node, place, line == null ? null : lineId(node, line));
  }

  private static int check(NodeOptions node, String place, @Nullable LineId expected) {
    RecordResult result;
    try {
      result =
          new LineCheck(PartyFiles.at(node.recordAt(place), node.peerTls(place)), expected).run();
    } catch (IOException unreadable) {
      throw new FileException(unreadable);
    }
    node.print(result, RecordCommand::print);
    return result.fault() == null ? ExitCode.DONE : ExitCode.REFUSED;
  }

  @Command(
      footer = "hotline record export --data south --out for-a-stranger",
      description = {
        "Copies a party's record for a stranger: both logs and the keys to check them, no secret.",
        "Then checks the copy as \"verify\" does. The node may run."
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
      throw node.usage(out + " exists: give a new folder.");
    }
    try {
      PublicCopy.make(data, out);
    } catch (IOException failed) {
      throw new FileException("Cannot copy the record: " + failed.getMessage());
    }
    return check(node, out.toString(), null);
  }

  private static LineId lineId(NodeOptions node, String hex) {
    try {
      return LineId.of(HexFormat.of().parseHex(hex.replace(" ", "")));
    } catch (IllegalArgumentException wrong) {
      throw node.usage("--line wants the id of a line, 64 hexadecimal digits.");
    }
  }

  private static void print(Output output, RecordResult result) {
    RecordResult.Fault fault = result.fault();
    if (result.name() != null) {
      output.line("line      " + result.name() + ", id " + result.lineId());
    }
    if (fault != null) {
      output.line("FAILS     " + fault.sentence(), Tone.BAD);
      if (fault.file() != null) {
        output.line("file      " + fault.file());
      }
      output.line(
          "before it " + QuantityText.count(result.entries(), "entries hold", "entry holds"));
      return;
    }
    output.line(
        "holds     %s (files, signatures, chains, right to speak); %s refused by a rule"
            .formatted(
                QuantityText.count(result.entries(), "entries", "entry"),
                QuantityText.count(
                    result.refused().values().stream().mapToLong(Long::longValue).sum())),
        Tone.GOOD);
    output.line("outcomes  " + QuantityText.count(result.outcomes()) + " compared", Tone.GOOD);
    output.line("root      " + result.root());
    output.line("cosigned  " + QuantityText.list(result.cosigned()));
    result.open().forEach(each -> output.line("open      " + each, Tone.CARE));
  }

  @Command(
      footer = "hotline record prove --data north --out it.proof 45",
      description = "Writes a proof that a statement is in the record, for anyone to check.")
  int prove(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "ID", description = "Of the statement, or its entry.") String id,
      @Option(names = "--out", paramLabel = "FILE", description = "Instead of printing it.")
          @Nullable Path out) {
    return node.ask(line -> {
      String proof =
          line.record()
              .prove(ItemIds.id(line, id))
              .orElseThrow(() ->
                  new RefusedException(
                      "not-found", "No statement " + id + " is in the record of this node."));
      if (out != null) {
        return node.wrote(out, proof.getBytes(StandardCharsets.UTF_8));
      }
      node.print(proof, (output, text) -> text.lines().forEach(output::line));
      return ExitCode.DONE;
    });
  }
}
