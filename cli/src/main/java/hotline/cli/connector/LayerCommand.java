package hotline.cli.connector;

import hotline.api.query.LayerApi;
import hotline.api.request.LayerRequest;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline layer} commands, for the layers that other maps read. */
@Command(
    name = "layer",
    description =
        "Manages the KML and GeoJSON layers that maps such as Google Earth and QGIS read.")
public final class LayerCommand {
  @Command(
      description = "Creates a layer, and prints its secret addresses once.",
      footer = "hotline layer create --data north command-post")
  int create(
      @Mixin NodeOptions node,
      @Option(
              names = "--exact",
              description =
                  "Show exact volumes, including those that other parties have disclosed.")
          boolean exact,
      @Parameters(paramLabel = "NAME", description = "A name that identifies the layer's reader.")
          String name) {
    return node.submit(
        _ -> new LayerRequest.Create(name, exact, null),
        (output, reply) -> {
          output.printLine("KML network link: " + reply.id() + LayerApi.LINK_FILE);
          output.printLine("GeoJSON:          " + reply.id() + LayerApi.GEOJSON_FILE);
        });
  }

  @Command(
      description = "Lists the layers, without their addresses.",
      footer = "hotline layer list --data north")
  int list(@Mixin NodeOptions node) {
    return node.queryAndPrint(line -> line.layers().mapLayers(), LayerCommand::printLayers);
  }

  @Command(
      description = "Revokes a layer, so that its addresses stop working at once.",
      footer = "hotline layer revoke --data north command-post")
  int revoke(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "NAME", description = "The layer's name in the list.") String name) {
    return node.submit(new LayerRequest.Revoke(name));
  }

  private static void printLayers(Output output, List<LayerApi.Layer> layers) {
    Instant now = Instant.now();
    Table.of(layers)
        .column("LAYER", LayerApi.Layer::name)
        .column("VOLUMES", each -> each.exact() ? "exact" : "approximate")
        .column("CREATED", each -> QuantityText.formatTime(each.created(), now))
        .column("BY", LayerApi.Layer::createdBy)
        .column(
            "LAST READ",
            each -> each.lastRead() == null ? "" : QuantityText.formatTime(each.lastRead(), now))
        .print(output, "No layers. \"hotline layer create NAME\" creates one.");
  }
}
