package hotline.cli.notice;

import hotline.api.query.FlightAttentionApi.PastFlight;
import hotline.api.request.NoticeRequest;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline notice past} and {@code hotline notice end-past} commands, for flights that
 * are still live a day after their declared end.
 */
abstract class PastFlightCommands extends UndeclaredFlightCommands {
  @Command(
      footer = "hotline notice past --data north",
      description = "Lists this party's past flights that may have flown, and have not been ended.")
  int past(@Mixin NodeOptions node) {
    return node.queryAndPrint(
        line -> line.flightAttention().pastFlights(), PastFlightCommands::printFlights);
  }

  @Command(
      name = "end-past",
      footer = "hotline notice end-past --data north",
      description =
          "Ends up to 500 of the flights that `notice past` lists. This cannot be undone.")
  int endPast(
      @Mixin NodeOptions node,
      @Parameters(
              paramLabel = "NOTICE",
              arity = "0..*",
              description =
                  "The notices' references or ids. The default is every flight that is neither off"
                      + " its plan nor has an aircraft that is still watched.")
          @Nullable List<String> references) {
    return node.submit(line ->
        new NoticeRequest.EndPast(
            references == null
                ? line.flightAttention().pastFlights().stream()
                    .filter(each -> !each.needsAttention())
                    .limit(NoticeRequest.EndPast.FLIGHTS_MAX)
                    .map(PastFlight::entity)
                    .toList()
                : references.stream()
                    .map(each -> NoticeCommand.findNotice(line, each).entity())
                    .toList()));
  }

  private static void printFlights(Output output, List<PastFlight> flights) {
    Instant now = Instant.now();
    Table.of(flights)
        .column("FLIGHT", each -> each.name())
        .column("DECLARED END", each -> QuantityText.formatTime(each.end(), now))
        .column("STATE", each -> QuantityText.toLowerCaseWords(each.state()))
        .column("STILL WATCHED", each -> each.watched() ? "yes" : "no")
        .column("ID", each -> each.entity())
        .print(output, "No past flight has to be ended.");
  }
}
