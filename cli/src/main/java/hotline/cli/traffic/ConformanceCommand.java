package hotline.cli.traffic;

import hotline.api.request.TrafficRequest;
import hotline.api.view.ConformanceViews;
import hotline.cli.command.NodeOptions;
import hotline.cli.notice.NoticeCommand;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline conformance} commands, which show whether this party's aircraft conform to
 * their notices.
 */
@Command(
    name = "conformance",
    description = "Shows whether this party's live aircraft conform to their notices.")
public final class ConformanceCommand {
  @Command(
      description =
          "Lists this party's notices that are or may be in flight, starting with those that need"
              + " to be reported.",
      footer = "hotline conformance list --data north")
  int list(@Mixin NodeOptions node) {
    return node.queryAndPrint(
        line -> line.ownAircraft().conformance(), ConformanceCommand::printFlights);
  }

  @Command(
      name = "flown-by",
      description = {
        "Identifies the aircraft that flies one of this party's notices. This is stored only on"
            + " this node.",
        "It replaces any earlier identifiers. Without options, only the notice's label is used for"
            + " matching. To change only the members of a formation, use the command members."
      },
      footer = "hotline conformance flown-by --data north --track 4b1805 N-GR7SJ")
  int flownBy(
      @Mixin NodeOptions node,
      @Option(
              names = "--callsign",
              paramLabel = "SIGN",
              description = "The call sign, as it is transmitted.")
          @Nullable String callsign,
      @Option(names = "--address", paramLabel = "HEX", description = "The transponder address.")
          @Nullable String address,
      @Option(
              names = "--squawk",
              paramLabel = "CODE",
              description = "A squawk code that is unique to this aircraft.")
          @Nullable String squawk,
      @Option(names = "--track", paramLabel = "TRACK", description = "A track to assign manually.")
          @Nullable String track,
      @Parameters(paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference) {
    return node.submit(line ->
        new TrafficRequest.FlownBy(
            NoticeCommand.findNotice(line, reference).entity(), callsign, address, squawk, track));
  }

  @Command(
      description = {
        "Sets the further aircraft of a formation. This is stored only on this node.",
        "It replaces any earlier members. Without an aircraft, it removes them."
      },
      footer = "hotline conformance members --data north N-GR7SJ VIPER2 4b1806")
  int members(
      @Mixin NodeOptions node,
      @Parameters(index = "0", paramLabel = "NOTICE", description = "The notice's reference or id.")
          String reference,
      @Parameters(
              index = "1..*",
              arity = "0..*",
              paramLabel = "AIRCRAFT",
              description = "A call sign, a transponder address, a squawk or a track.")
          @Nullable List<String> names) {
    return node.submit(line -> {
      String flight = NoticeCommand.findNotice(line, reference).entity();
      ConformanceViews.FlownBy leader =
          line.ownAircraft()
              .aircraftIdentifiers(flight)
              .orElseGet(() -> new ConformanceViews.FlownBy(null, null, null, null));
      return new TrafficRequest.FlownBy(
          flight,
          leader.callsign(),
          leader.address(),
          leader.squawk(),
          leader.track(),
          names == null ? List.of() : names);
    });
  }

  private static void printFlights(Output output, List<ConformanceViews.Flight> flights) {
    Instant now = Instant.now();
    Table.of(flights)
        .column("NOTICE", each -> each.reference() + " v" + each.version())
        .column("STATE", each -> QuantityText.toLowerCaseWords(each.noticeState()))
        .column("LABEL", each -> each.label() == null ? "" : each.label())
        .column(
            "TRACK",
            each -> each.aircraft() == null ? QuantityText.MISSING_VALUE : each.aircraft().id())
        .column(
            "BY",
            each -> each.matchedBy() == null ? "" : QuantityText.toLowerCaseWords(each.matchedBy()))
        .column("IS", each -> QuantityText.toLowerCaseWords(each.state()))
        .column("SINCE", each -> QuantityText.formatTime(each.since(), now))
        .column("", each -> each.words().toString())
        .print(output, "None of this party's notices is in flight, or could be within the hour.");
  }
}
