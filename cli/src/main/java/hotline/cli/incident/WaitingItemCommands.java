package hotline.cli.incident;

import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.request.WaitingItemRequest;
import hotline.cli.command.IdLookup;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Table;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code hotline incident waiting} and {@code hotline incident seen} commands. */
abstract class WaitingItemCommands extends IncidentAndCaseCommands {
  @Command(
      description =
          "Lists the breach claims, incidents, cases, terms and accepted offers that wait for this"
              + " party.",
      footer = "hotline incident waiting --data south")
  int waiting(@Mixin NodeOptions node) {
    return node.queryAndPrint(
        line -> line.casework().waitingItems(), WaitingItemCommands::printItems);
  }

  @Command(
      description = "Marks a waiting item as seen. Nothing is sent to other parties.",
      footer = "hotline incident seen --data south 3f9a1c")
  int seen(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "ID", description = "The item's id, or a prefix of it.") String id) {
    return node.submit(line ->
        new WaitingItemRequest.MarkSeen(
            IdLookup.find(
                    line.casework().waitingItems(),
                    item -> Map.entry(item.id(), item.id()),
                    id,
                    "waiting item")
                .id()));
  }

  private static void printItems(Output output, List<WaitingItem> items) {
    Table.of(items)
        .column("ID", each -> each.id().substring(0, 12))
        .column("KIND", each -> (each.kind() + " " + each.reference()).strip())
        .column("STEP", each -> each.step().name())
        .column("FROM", each -> each.party())
        .column("SEEN", each -> each.seen() ? "yes" : "no")
        .column("SUBJECT", each -> each.subject())
        .print(output, "Nothing waits for this party.");
  }
}
