package hotline.cli.traffic;

import hotline.api.query.EncounterApi;
import hotline.api.view.traffic.EncounterViews.EncounterAircraft;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.api.view.traffic.EncounterViews.EncounterTotals;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.text.Sentence;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code hotline encounter} commands, which read the log of dangers and crossings. */
@Command(
    name = "encounter",
    description = "Lists and exports this party's log of dangers and crossings.")
public final class EncounterCommand {
  private static final int LISTED_MAX = 100;

  /** The options that select encounters. */
  static final class SelectionOptions {
    @Option(names = "--from", paramLabel = "TIME", description = EncounterApi.FROM + ".")
    private String from = "";

    @Option(names = "--to", paramLabel = "TIME", description = EncounterApi.TO + ".")
    private String to = "";

    @Option(names = "--kind", paramLabel = "KIND", description = EncounterApi.KIND + ".")
    private String kind = "";

    @Option(names = "--own", description = EncounterApi.OWN + ".")
    private boolean own;
  }

  @Command(
      description = "Shows the totals of a period, and its newest 100 encounters.",
      footer = "hotline encounter list --data north --from 2027-03-01")
  int list(@Mixin NodeOptions node, @Mixin SelectionOptions only) {
    return node.queryAndPrint(
        line ->
            line.encounters()
                .encounterLog(only.from, only.to, only.kind, only.own, "", 0, LISTED_MAX),
        EncounterCommand::printLog);
  }

  @Command(
      description = "Writes the encounters of a period to a CSV file.",
      footer = "hotline encounter export --data north --from 2027-03-01 --out march.csv")
  int export(
      @Mixin NodeOptions node,
      @Mixin SelectionOptions only,
      @Option(
              names = "--out",
              required = true,
              paramLabel = "FILE",
              description = "The file to create.")
          Path out) {
    return node.withClient(line ->
        node.writeNewFile(
            out, line.encounters().exportEncounters(only.from, only.to, only.kind, only.own, "")));
  }

  private static void printLog(Output output, EncounterLog log) {
    Table.of(log.encounters())
        .column("TIME", each -> each.at().truncatedTo(ChronoUnit.SECONDS).toString())
        .column("KIND", each -> QuantityText.toLowerCaseWords(each.kind()))
        .column(
            "AIRCRAFT",
            each ->
                each.aircraft().stream()
                    .map(EncounterAircraft::name)
                    .collect(Collectors.joining(", ")))
        .column("AREA", each -> Objects.requireNonNullElse(each.area(), ""))
        .column("NEAREST", EncounterCommand::formatClosest)
        .column("WARNING", each -> formatSeconds(each.warningS()))
        .column(
            "ACKNOWLEDGED",
            each -> formatSeconds(each.acknowledgedS()) + (each.nuisance() ? ", nuisance" : ""))
        .print(output, "No encounter is logged for this selection.");
    EncounterTotals totals = log.totals();
    output.printLine(
        "Encounters from %s to %s: %s".formatted(log.from(), log.to(), totals.encounters()));
    output.printLine(
        "Alarms per hour: %s (%s in %s h of traffic; %s in the busiest hour)"
            .formatted(
                totals.formatAlarmRate(),
                totals.alarms(),
                totals.formatWatchedHours(),
                totals.busiestHourAlarms()));
    output.printLine(
        "Nuisance alerts: %s (%s of %s)"
            .formatted(totals.formatNuisanceShare(), totals.nuisances(), totals.alerts()));
    output.printLine(
        "Median warning time: %s (shortest: %s)"
            .formatted(
                formatSeconds(totals.warning().medianS()),
                formatSeconds(totals.warning().leastS())));
    output.printLine(
        "Median time to acknowledge: %s (longest: %s; not acknowledged: %s)"
            .formatted(
                formatSeconds(totals.acknowledgement().medianS()),
                formatSeconds(totals.acknowledgement().mostS()),
                totals.unacknowledged()));
    output.printLine("Missed by the main watch, and found by the backstop: " + totals.missed());
    if (log.incompleteUntil() != null) {
      output.printLine(
          Sentence.of("encounters.incomplete", log.incompleteUntil().toString()).toString());
    }
  }

  private static String formatClosest(LoggedEncounter row) {
    return row.closestMm() == null
        ? ""
        : QuantityText.formatNauticalMiles(row.closestMm())
            + " / "
            + (row.closestFt() == null
                ? "height unknown"
                : QuantityText.formatFeet(row.closestFt().longValue()));
  }

  private static String formatSeconds(@Nullable Long seconds) {
    return seconds == null ? "–" : seconds + " s";
  }
}
