package hotline.cli.traffic;

import hotline.cli.command.NodeOptions;
import hotline.cli.notice.NoticeCommand;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.node.api.ConformanceViews;
import hotline.node.api.TrafficRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hotline conformance …}: own aircraft and whether they keep to their notices. */
@Command(
    name = "conformance",
    description = "Own aircraft of live traffic, and whether they keep to their notices.")
public final class ConformanceCommand {
  @Command(
      description = "Lists own notices that are flown, or may be; those to be told of first.",
      footer = "hotline conformance list --data north")
  int list(@Mixin NodeOptions node) {
    return node.show(line -> line.ownAircraft().conformance(), ConformanceCommand::print);
  }

  @Command(
      name = "flown-by",
      description = {
        "Identifies the aircraft of an own notice; kept in this node alone.",
        "Replaces earlier identifiers; without options the notice's label alone counts."
      },
      footer = "hotline conformance flown-by --data north --track 4b1805 N-GR7SJ")
  int flownBy(
      @Mixin NodeOptions node,
      @Option(names = "--callsign", paramLabel = "SIGN", description = "As it is transmitted.")
          @Nullable String callsign,
      @Option(names = "--address", paramLabel = "HEX", description = "Transponder address.")
          @Nullable String address,
      @Option(names = "--squawk", paramLabel = "CODE", description = "Of this aircraft alone.")
          @Nullable String squawk,
      @Option(names = "--track", paramLabel = "TRACK", description = "A track, by hand.")
          @Nullable String track,
      @Parameters(paramLabel = "NOTICE", description = "Its reference or id.") String reference) {
    return node.say(line ->
        new TrafficRequest.FlownBy(
            NoticeCommand.find(line, reference).entity(), callsign, address, squawk, track));
  }

  private static void print(Output output, List<ConformanceViews.Flight> flights) {
    Instant now = Instant.now();
    Table.of(flights)
        .column("NOTICE", each -> each.reference() + " v" + each.version())
        .column("STATE", each -> QuantityText.words(each.noticeState()))
        .column("LABEL", each -> each.label() == null ? "" : each.label())
        .column(
            "TRACK", each -> each.aircraft() == null ? QuantityText.NOTHING : each.aircraft().id())
        .column("BY", each -> each.matchedBy() == null ? "" : QuantityText.words(each.matchedBy()))
        .column("IS", each -> QuantityText.words(each.state()))
        .column("SINCE", each -> QuantityText.time(each.since(), now))
        .column("", each -> each.words().toString())
        .print(output, "No own notice is flown, or could be within the hour.");
  }
}
