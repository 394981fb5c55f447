package hotline.cli.incident;

import hotline.api.request.IncidentRequest;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.cli.command.ItemIds;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline incident} commands that attach tracks, hand files over and decline a finding.
 */
abstract class JointEvidenceCommands extends WaitingItemCommands {
  private static final String INCIDENT_HELP = "The incident's reference or id.";
  private static final String START_HELP = "The start of the period (default: the incident's).";
  private static final String NEAR_HELP = "The place (default: the incident's).";

  @Command(
      description =
          "Lists the aircraft that this node recorded at the time and place of an incident.",
      footer = "hotline incident tracks --data south I-7K2MQ")
  int tracks(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = INCIDENT_HELP) String incident,
      @Option(names = "--start", paramLabel = "TIME", description = START_HELP)
          @Nullable String start,
      @Option(names = "--near", paramLabel = "POSITION", description = NEAR_HELP)
          @Nullable String near) {
    return node.queryAndPrint(
        line ->
            ItemIds.requireFound(
                line.casework().recordedTraffic(incident, start, near), "incident", incident),
        (output, traffic) ->
            Table.of(traffic.aircraft())
                .column("AIRCRAFT", each -> each.id())
                .column("CALL SIGN", each -> Objects.toString(each.callsign(), ""))
                .column("POSITIONS", each -> Long.toString(each.csv().lines().count() - 1))
                .print(output, "This node recorded no aircraft at that time and place."));
  }

  @Command(
      name = "attach-tracks",
      description = {
        "Seals the recorded tracks of some aircraft. They stay on this node.",
        "Once handed over, they reveal what your sensors see, and the routes that were flown."
      },
      footer = "hotline incident attach-tracks --data south I-7K2MQ 4b1801 3c6444")
  int attachTracks(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", index = "0", description = INCIDENT_HELP)
          String incident,
      @Parameters(
              paramLabel = "AIRCRAFT",
              index = "1..*",
              arity = "1..*",
              description = "The aircraft, as incident tracks lists them.")
          List<String> aircraft,
      @Option(names = "--start", paramLabel = "TIME", description = START_HELP)
          @Nullable String start,
      @Option(names = "--near", paramLabel = "POSITION", description = NEAR_HELP)
          @Nullable String near) {
    return node.submit(new IncidentRequest.AttachTracks(incident, aircraft, start, null, near));
  }

  @Command(
      name = "hand-over",
      description = "Records sealed files as handed over, and sends them to a party over the line.",
      footer = "hotline incident hand-over --data south --to north I-7K2MQ 47 48")
  int handOver(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", index = "0", description = INCIDENT_HELP)
          String incident,
      @Parameters(
              paramLabel = "ITEM",
              index = "1..*",
              arity = "1..*",
              description = ItemIds.PARAMETER_HELP)
          List<String> items,
      @Option(names = "--to", required = true, paramLabel = "PARTY", description = "The receiver.")
          String party) {
    return node.submit(line ->
        new IncidentRequest.HandOver(
            incident, items.stream().map(each -> ItemIds.resolveId(line, each)).toList(), party));
  }

  @Command(
      description = "Lists the transfers of an incident's files over the line.",
      footer = "hotline incident transfers --data south I-7K2MQ")
  int transfers(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = INCIDENT_HELP) String incident) {
    return node.queryAndPrint(
        line -> {
          var _ = ItemIds.requireFound(line.incidents().incident(incident), "incident", incident);
          return line.casework().evidenceTransfers(incident);
        },
        (output, transfers) ->
            Table.of(transfers)
                .column("FILE", each -> QuantityText.shortId(each.digest()))
                .column("PARTY", each -> each.party())
                .column("STATE", each -> QuantityText.toLowerCaseWords(each.state()))
                .column("BYTES", each -> each.bytesSent() + " of " + each.bytes())
                .column("OBSTACLE", JointEvidenceCommands::describeObstacle)
                .print(output, "No file of this incident has been sent over the line."));
  }

  private static String describeObstacle(EvidenceTransfer transfer) {
    String receiver = transfer.incoming() ? "this node" : transfer.party();
    return switch (transfer.obstacle()) {
      case null -> "";
      case DISK -> receiver + " has too little disk space";
      case QUOTA -> receiver + " must first delete received files";
    };
  }

  @Command(
      name = "cancel-transfer",
      description = "Stops sending a file. The record still shows it as handed over.",
      footer = "hotline incident cancel-transfer --data south --to north I-7K2MQ 47")
  int cancelTransfer(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = INCIDENT_HELP) String incident,
      @Parameters(paramLabel = "ITEM", description = ItemIds.PARAMETER_HELP) String item,
      @Option(names = "--to", required = true, paramLabel = "PARTY", description = "The receiver.")
          String party) {
    return node.submit(
        line -> new IncidentRequest.CancelTransfer(incident, ItemIds.resolveId(line, item), party));
  }

  @Command(
      name = "delete-received",
      description = {
        "Deletes a file that another party has sent, to make room for others.",
        "Only that party can send it again, so fetch it first if you may need it."
      },
      footer = "hotline incident delete-received --data north I-7K2MQ 47")
  int deleteReceived(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "INCIDENT", description = INCIDENT_HELP) String incident,
      @Parameters(paramLabel = "ITEM", description = ItemIds.PARAMETER_HELP) String item) {
    return node.submit(
        line -> new IncidentRequest.DeleteReceived(incident, ItemIds.resolveId(line, item)));
  }

  @Command(
      description = "Declines to sign a finding. It stays open, and can still be signed.",
      footer = "hotline incident decline --data south 52 \"Our recording shows no turn.\"")
  int decline(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "ITEM", description = ItemIds.PARAMETER_HELP) String item,
      @Parameters(paramLabel = "REASON") String reason) {
    return node.submit(line -> new IncidentRequest.Decline(ItemIds.resolveId(line, item), reason));
  }
}
