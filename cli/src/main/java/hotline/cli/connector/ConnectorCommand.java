package hotline.cli.connector;

import hotline.api.query.ConnectorApi.ConnectorStatus;
import hotline.api.request.ConnectorRequest;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code hotline connector} commands, for the systems to which a node sends. */
@Command(
    name = "connector",
    description = "Lists and tests the connectors that hotline.toml configures, such as pagers.")
public final class ConnectorCommand {
  @Command(
      description = "Lists the connectors with their health.",
      footer = "hotline connector list --data north")
  int list(@Mixin NodeOptions node) {
    return node.queryAndPrint(
        line -> line.connectors().connectorStatuses(), ConnectorCommand::printConnectors);
  }

  @Command(
      description = "Sends a test message through a connector, and reports the result.",
      footer = "hotline connector test --data north pager")
  int test(@Mixin NodeOptions node, @Parameters(paramLabel = "NAME") String name) {
    return node.submit(new ConnectorRequest.Test(name));
  }

  private static void printConnectors(Output output, List<ConnectorStatus> connectors) {
    Table.of(connectors)
        .column("CONNECTOR", each -> each.name())
        .column("KIND", each -> each.kind())
        .column("DESTINATION", each -> each.destination())
        .column("STATE", each -> each.state().name().toLowerCase(Locale.ROOT))
        .column("SENT", each -> QuantityText.formatCount(each.sent()))
        .column("FAILED", each -> QuantityText.formatCount(each.failed()))
        .column("DROPPED", each -> QuantityText.formatCount(each.dropped()))
        .column("", each -> Objects.toString(each.problem(), Objects.toString(each.activity(), "")))
        .print(output, "No connectors. They are set in hotline.toml, under [connectors].");
  }
}
