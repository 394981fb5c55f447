package hotline.cli.incident;

import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.BundleFile;
import hotline.api.view.Content;
import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.SealedSort;
import hotline.cli.command.AtOption;
import hotline.cli.command.ItemIds;
import hotline.cli.command.NodeOptions;
import hotline.cli.command.PositionOptions;
import hotline.cli.command.RefersOption;
import hotline.cli.command.TimeRangeOptions;
import hotline.cli.message.MessageCommand;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline incident} commands, which record each party's account of an event. */
@Command(
    name = "incident",
    addMethodSubcommands = false,
    description = "Manages incidents: each party's account, evidence and assessments.")
public final class IncidentCommand extends JointEvidenceCommands {
  @Command(
      description = "Lists incidents, newest first.",
      footer = "hotline incident list --data north")
  int list(@Mixin NodeOptions node, @Mixin AtOption at) {
    return node.queryAndPrint(
        line -> at.selectView(line).incidents().allIncidents(), IncidentPrinter::printList);
  }

  @Command(
      description =
          "Shows an incident: each party's account, and its assessment of the others' items.",
      footer = "hotline incident show --data north I-7K2MQ")
  int show(
      @Mixin NodeOptions node,
      @Mixin AtOption at,
      @Parameters(paramLabel = "INCIDENT", description = REFERENCE_HELP) String incident) {
    return node.queryAndPrint(
        line ->
            ItemIds.requireFound(
                at.selectView(line).incidents().incident(incident), "incident", incident),
        IncidentPrinter::printDetails);
  }

  @Command(
      description = "Opens an incident, with this party's first account of what happened.",
      footer = {
        "hotline incident open --data north --start 2026-11-22T10:00Z",
        "--end 2026-11-22T10:10Z --refers N-GR7SJ \"Near pass\" \"They came close.\""
      })
  int open(
      @Mixin NodeOptions node,
      @Mixin TimeRangeOptions times,
      @Mixin PositionOptions place,
      @Mixin RefersOption refers,
      @Parameters(paramLabel = "TITLE") String title,
      @Parameters(paramLabel = "WORDS", description = "This party's account of what happened.")
          String text) {
    return node.submit(line ->
        new IncidentRequest.Open(
            title,
            times.start(),
            times.end(),
            place.position(),
            place.floor(),
            place.ceiling(),
            text,
            refers.resolveIds(line)));
  }

  @Command(
      name = "open-from",
      description = {
        "Opens an incident from a traffic alert or an urgent message.",
        "The incident refers to the messages of that time. The recorded tracks are sealed, and"
            + " stay on this node."
      },
      footer = "hotline incident open-from --data north --alert 17")
  int openFrom(
      @Mixin NodeOptions node,
      @Option(names = "--alert", paramLabel = "NUMBER", description = "The number of the alert.")
          @Nullable Long alert,
      @Option(
              names = "--message",
              paramLabel = "MESSAGE",
              description = "The id of a STOP, DISTRESS or WARNING, or a prefix of it.")
          @Nullable String message) {
    return node.submit(line ->
        new IncidentRequest.OpenFrom(
            alert, message == null ? null : MessageCommand.resolveMessageId(line, message)));
  }

  @Command(
      description =
          "Gives this party's current account of what happened. Earlier accounts remain in the"
              + " record.",
      footer = "hotline incident account --data south I-7K2MQ \"Nobody came close.\"")
  int account(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = REFERENCE_HELP) String incident,
      @Parameters(paramLabel = "WORDS") String text) {
    return node.submit(new IncidentRequest.Account(incident, text));
  }

  @Command(
      description = {
        "Claims that something has happened or will happen. A prediction can be recorded in"
            + " advance.",
        "Without --incident, the claim belongs to no incident until you use \"attach\"."
      },
      footer = {
        "hotline incident claim --data north --start 2030-01-01T10:00Z",
        "--end 2030-01-01T12:00Z \"They will jam channel 5.\""
      })
  int claim(
      @Mixin NodeOptions node,
      @Mixin TimeRangeOptions times,
      @Parameters(paramLabel = "WORDS") String text,
      @Option(
              names = "--at",
              paramLabel = "POSITION",
              description = "The position, such as \"46.3 N 6.5 E\".")
          @Nullable String position,
      @Option(names = "--incident", paramLabel = "INCIDENT", description = REFERENCE_HELP)
          @Nullable String incident,
      @Option(
              names = "--narrows",
              paramLabel = "CLAIM",
              description =
                  "The entry number or id of this party's claim that the new one replaces.")
          @Nullable String narrows) {
    return node.submit(line ->
        new IncidentRequest.Claim(
            incident,
            text,
            times.start(),
            times.end(),
            position,
            ItemIds.resolveIdOrNull(line, narrows)));
  }

  @Command(
      description = "Lists the claims and sealed files that belong to no incident yet.",
      footer = "hotline incident unattached --data north")
  int unattached(@Mixin NodeOptions node, @Mixin AtOption at) {
    return node.queryAndPrint(
        line -> at.selectView(line).incidents().unattachedExhibits(),
        IncidentPrinter::printUnattachedExhibits);
  }

  @Command(
      description =
          "Adds one of this party's claims, sealed files or breach claims to an incident.",
      footer = "hotline incident attach --data north I-7K2MQ 47")
  int attach(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = REFERENCE_HELP) String incident,
      @Parameters(paramLabel = "ITEM", description = ItemIds.PARAMETER_HELP) String item) {
    return node.submit(line -> new IncidentRequest.Attach(incident, ItemIds.resolveId(line, item)));
  }

  @Command(
      name = "attach-exchanges",
      description =
          "Seals signed requests for exact volumes and their answers as evidence of an incident.",
      footer = "hotline incident attach-exchanges --data north --notice N-GR7SJ I-7K2MQ")
  int attachExchanges(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = REFERENCE_HELP) String incident,
      @Option(
              names = "--notice",
              paramLabel = "NOTICE",
              description = "Attach all exchanges about this notice of any party.")
          @Nullable String notice,
      @Option(
              names = "--exchange",
              paramLabel = "DIGEST",
              description = "Attach one exchange, as record disclosures lists it.")
          @Nullable String exchange) {
    return node.submit(new IncidentRequest.AttachExchanges(incident, notice, exchange));
  }

  @Command(
      description = "Assesses another party's item.",
      footer = "hotline incident assess --data south 47 disputes --reason \"Not where it was.\"")
  int assess(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "ITEM", description = ItemIds.PARAMETER_HELP) String item,
      @Parameters(
              paramLabel = "WORD",
              description =
                  "The assessment: accepts, disputes, cannot-verify or no-firm-information.")
          String word,
      @Option(
              names = "--reason",
              paramLabel = "TEXT",
              description = "The reason, which is required for a dispute.")
          @Nullable String reason) {
    return node.submit(line ->
        new FileRequest.Assess(
            ItemIds.resolveId(line, item),
            RequestEnumParser.parse(AssessmentWord.class, word),
            reason));
  }

  @Command(
      description =
          "Proposes a finding, which also signs it. The other parties may sign it with or without a"
              + " dissent.",
      footer = "hotline incident finding --data south I-7K2MQ \"The buffers were too small.\"")
  int finding(
      @Mixin NodeOptions node,
      @Mixin RefersOption refers,
      @Parameters(paramLabel = "INCIDENT", description = REFERENCE_HELP) String incident,
      @Parameters(paramLabel = "WORDS") String text) {
    return node.submit(
        line -> new IncidentRequest.Finding(incident, text, refers.resolveIds(line)));
  }

  @Command(
      description = {
        "Seals a file by recording its SHA-256 hash and length.",
        "The file itself is not sent. The hash can later prove that it is unchanged."
      },
      footer = "hotline incident seal --data north --sort track --incident I-7K2MQ own.csv")
  int seal(
      @Mixin NodeOptions node,
      @Parameters(
              paramLabel = "FILE",
              description = "The file. A node can store files of up to 64 MiB.")
          Path file,
      @Option(
              names = "--sort",
              required = true,
              description = "The kind of file: ${COMPLETION-CANDIDATES}.")
          SealedSort sort,
      @Option(
              names = "--title",
              paramLabel = "TEXT",
              description = "The title that other parties see (default: the file's name).")
          @Nullable String title,
      @Option(
              names = "--start",
              paramLabel = "TIME",
              description = "The start of the period that the file covers.")
          @Nullable String start,
      @Option(
              names = "--end",
              paramLabel = "TIME",
              description = "The end of the period that the file covers.")
          @Nullable String end,
      @Option(names = "--incident", paramLabel = "INCIDENT", description = REFERENCE_HELP)
          @Nullable String incident) {
    SealedFile sealed = SealedFile.computeDigest(file);
    if (sort == SealedSort.TRACK) {
      SealedFile.findTrackFault(file).ifPresent(fault -> node.printProgress(fault.toString()));
    }
    return node.submit(
        new IncidentRequest.Seal(
            sort,
            title == null ? String.valueOf(file.getFileName()) : title,
            sealed.sha256(),
            sealed.bytes(),
            start,
            end,
            incident));
  }

  @Command(
      description = {
        "Uploads to the node a file that this party or another has sealed.",
        "The node stores it outside the record, and includes it in the incident's bundles."
      },
      footer = "hotline incident keep --data north own.csv")
  int keep(@Mixin NodeOptions node, @Parameters(paramLabel = "FILE") Path file) {
    byte[] bytes = node.readFile(file, SealedFile.STORED_BYTES_MAX);
    return node.submit(new IncidentRequest.KeepSealed(bytes));
  }

  @Command(
      description = "Downloads a sealed file that the node has stored.",
      footer = "hotline incident fetch --data north --out copy.csv 47")
  int fetch(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "ITEM", description = ItemIds.PARAMETER_HELP) String item,
      @Option(names = "--out", required = true, paramLabel = "FILE") Path out) {
    return node.withClient(line -> {
      Content content =
          ItemIds.requireFound(
              line.sealedFiles().sealedContent(ItemIds.resolveId(line, item)), "stored file", item);
      return node.writeNewFile(out, content);
    });
  }

  @Command(
      description = {
        "Discloses one exact volume of one of this party's notices, or hands over a sealed file.",
        "The notice's commitment proves that the volume is unchanged."
      },
      footer = "hotline incident disclose --data north --notice N-GR7SJ I-7K2MQ")
  int disclose(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = REFERENCE_HELP) String incident,
      @Option(
              names = "--notice",
              paramLabel = "NOTICE",
              description = "One of this party's notices.")
          @Nullable String notice,
      @Option(
              names = "--notice-version",
              paramLabel = "N",
              description = "The version of the notice (default: the latest).")
          @Nullable Long version,
      @Option(
              names = "--volume",
              paramLabel = "N",
              description = "The index of the volume, starting at 0 (default: 0).")
          @Nullable Integer volume,
      @Option(
              names = "--sealed",
              paramLabel = "ITEM",
              description = "One of this party's sealed files.")
          @Nullable String sealed) {
    if ((notice == null) == (sealed == null)) {
      throw node.usageError("Give exactly one of --notice and --sealed.");
    }
    return node.submit(line ->
        new IncidentRequest.Disclose(
            incident, notice, version, volume, ItemIds.resolveIdOrNull(line, sealed)));
  }

  @Command(
      description = {
        "Exports a bundle: one file with everything that a third party needs to verify the"
            + " incident.",
        "It leaves out the files that this party has stored but not handed over, and names them."
      },
      footer = "hotline incident export --data north --out near.zip I-7K2MQ")
  int export(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = REFERENCE_HELP) String incident,
      @Option(
              names = "--out",
              paramLabel = "FILE",
              description = "The file to create (default: a name that the node chooses).")
          @Nullable Path out,
      @Option(
              names = "--include-withheld",
              description = "Also include the files that this party has not handed over.")
          boolean includeWithheld) {
    return node.withClientPrintingRefusal(line -> {
      BundleFile bundle = BundleDownload.begin(node, line, incident, includeWithheld);
      return node.writeNewFile(out == null ? Path.of(bundle.name()) : out, bundle.content());
    });
  }
}
