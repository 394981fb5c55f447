package hotline.cli.traffic;

import hotline.api.RefusalCodes;
import hotline.api.request.AlertRequest;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline alert} commands, for conflict alerts on live traffic. */
@Command(
    name = "alert",
    description =
        "Manages alerts about live aircraft that are, or will be, too close to each other.")
public final class AlertCommand {
  @Command(
      description =
          "Lists alerts: first those between this party's aircraft and others, then the rest,"
              + " newest first.",
      footer = "hotline alert list --data north")
  int list(
      @Mixin NodeOptions node,
      @Option(names = "--all", description = "Include alerts that ended within the last half hour.")
          boolean all) {
    return node.queryAndPrint(line -> line.alerts().alerts(all), AlertCommand::printAlerts);
  }

  @Command(
      description = "Shows one alert: both aircraft, possible manoeuvres and their effects.",
      footer = "hotline alert show --data north 7")
  int show(@Mixin NodeOptions node, @Parameters(paramLabel = "ALERT") long number) {
    return node.withClient(line ->
        line.alerts()
            .alert(number)
            .map(detail -> {
              node.print(detail, AlertCommand::printAlertDetail);
              return ExitCode.SUCCESS;
            })
            .orElseGet(
                () -> node.printRefusal(RefusalCodes.ALERT_UNKNOWN, "There is no such alert.")));
  }

  @Command(
      description = "Acknowledges alerts, so that they stop sounding.",
      footer = "hotline alert accept --data north --post duty 7")
  int accept(
      @Mixin NodeOptions node,
      @Option(names = "--post", defaultValue = "duty", paramLabel = "POST") String post,
      @Option(names = "--officer", defaultValue = "", paramLabel = "NAME") String officer,
      @Parameters(arity = "1..*", paramLabel = "ALERT") List<Long> numbers) {
    return node.submit(new AlertRequest.Accept(numbers, post, officer));
  }

  @Command(
      description =
          "Marks an alert as a nuisance. Without an alert number, it shows the alert counts.",
      footer = "hotline alert nuisance --data north --post duty 7")
  int nuisance(
      @Mixin NodeOptions node,
      @Option(names = "--post", defaultValue = "duty", paramLabel = "POST") String post,
      @Option(names = "--officer", defaultValue = "", paramLabel = "NAME") String officer,
      @Option(names = "--not", description = "Remove the nuisance mark.") boolean not,
      @Parameters(arity = "0..1", paramLabel = "ALERT") @Nullable Long number) {
    return number == null
        ? node.queryAndPrint(api -> api.alerts().alertCounts(), AlertCommand::printCounts)
        : node.submit(new AlertRequest.Nuisance(number, !not, post, officer));
  }

  @Command(
      description =
          "Sends the other parties a WARNING with a generated text about an alert. This is possible"
              + " once per alert.",
      footer = "hotline alert warn --data north --post duty 7")
  int warn(
      @Mixin NodeOptions node,
      @Option(names = "--post", defaultValue = "duty", paramLabel = "POST") String post,
      @Option(names = "--officer", defaultValue = "", paramLabel = "NAME") String officer,
      @Parameters(paramLabel = "ALERT") long number) {
    return node.submit(new AlertRequest.Warn(number, post, officer));
  }

  @Command(
      description =
          "Makes one aircraft of an alert a member of the flight of the other, which must be this"
              + " party's.",
      footer = "hotline alert join --data north --post duty 7")
  int join(
      @Mixin NodeOptions node,
      @Option(names = "--post", defaultValue = "duty", paramLabel = "POST") String post,
      @Option(names = "--officer", defaultValue = "", paramLabel = "NAME") String officer,
      @Parameters(paramLabel = "ALERT") long number) {
    return node.submit(new AlertRequest.Join(number, post, officer));
  }

  private static void printCounts(Output output, AlertViews.Counts counts) {
    output.printLine(
        counts.raised()
            + " alerts raised, "
            + counts.lost()
            + " with a loss of separation; "
            + counts.nuisance()
            + " marked as a nuisance; "
            + counts.lastHour()
            + " in the last hour, "
            + counts.lastTenMinutes()
            + " in the last ten minutes; "
            + counts.unaccepted()
            + " not acknowledged.");
  }

  private static void printCoordinatedAdvice(Output output, AlertViews.Detail detail) {
    for (AlertViews.Coordinated each : detail.coordinated()) {
      AlertViews.Advice advice = each.advice();
      if (each.withdrawn() != null) {
        output.printLine(
            Sentence.of(
                    "traffic.advice.changed",
                    QuantityText.formatTime(each.since()),
                    each.withdrawn(),
                    each.reason())
                .toString());
      }
      TrafficViews.Aircraft first = detail.alert().first();
      boolean isOwn = (each.aircraft().equals(first.id()) ? first : detail.alert().second()).own();
      Sentence text =
          advice == null
              ? Objects.requireNonNullElse(
                  each.caution(), Sentence.of("traffic.advice.nothing-safe", each.aircraft()))
              : Sentence.of(
                  isOwn ? "traffic.advice.own" : "traffic.advice.not-own",
                  each.aircraft(),
                  advice.words());
      output.printLine(
          advice == null || sideEffects(advice).isEmpty()
              ? text.toString()
              : text + " Side effects: " + sideEffects(advice) + ".");
      if (advice != null && each.caution() != null) {
        output.printLine(each.caution().toString());
      }
    }
    if (!detail.coordinated().isEmpty()) {
      output.printLine(Sentence.of("traffic.advice.cockpit").toString());
    }
  }

  private static String sideEffects(AlertViews.Advice advice) {
    return String.join(
        ", ",
        Stream.of(advice.aircraftMet(), advice.notices(), advice.possibleNotices(), advice.lines())
            .flatMap(List::stream)
            .toList());
  }

  private static void printAlertDetail(Output output, AlertViews.Detail detail) {
    printAlerts(output, List.of(detail.alert()));
    AlertHeights heights = detail.alert().heights();
    if (heights != null && heights != AlertHeights.PRESSURE) {
      output.printLine(Sentence.displayNameOf("alert.heights", heights).toString());
    }
    AlertViews.Approach approach = detail.approach();
    if (approach != null) {
      output.printLine(
          "Closest approach on current headings: %s / %s at %s"
              .formatted(
                  QuantityText.formatNauticalMiles(approach.horizontalMm()),
                  formatVertical(heights, approach.verticalFt()),
                  QuantityText.formatTime(approach.at())));
    }
    printCoordinatedAdvice(output, detail);
    Table table = new Table("AIRCRAFT", "REQUEST", "EFFECT", "SIDE EFFECTS");
    for (AlertViews.Advice each : detail.advice()) {
      table.addRow(
          each.aircraft(),
          each.words().toString(),
          QuantityText.toLowerCaseWords(each.effect()),
          each.solvesWithoutSideEffects() ? "none found" : sideEffects(each));
    }
    if (!detail.adviceOff()) {
      output.printLine(
          "Other manoeuvres, which the officer must first agree with the other party:");
      output.printTable(
          table, "None: the alert has ended, or there is too little data on one of the aircraft.");
    }
    if (!detail.frequencies().isEmpty()) {
      output.printLine(
          "The pilots can be called by " + String.join(", ", detail.frequencies()) + ".");
    }
    AlertViews.Draft draft = detail.warning();
    if (draft != null) {
      output.printLine("A WARNING would say: " + draft.text());
    }
    detail
        .life()
        .forEach(
            each -> output.printLine(QuantityText.formatTime(each.at()) + "  " + each.words()));
  }

  private static void printAlerts(Output output, List<TrafficViews.Alert> alerts) {
    Instant now = Instant.now();
    Table.of(alerts)
        .column("ALERT", each -> Long.toString(each.number()))
        .column(
            "STATE",
            each ->
                each.contactLost() != null
                    ? "contact lost"
                    : each.state().name().toLowerCase(Locale.ROOT))
        .column("FIRST", each -> formatAircraft(each.first()))
        .column("SECOND", each -> formatAircraft(each.second()))
        .column("RAISED", each -> QuantityText.formatTime(each.raised(), now))
        .column("LOSS", each -> QuantityText.formatTime(each.begins(), now))
        .column(
            "NEAREST",
            each ->
                QuantityText.formatNauticalMiles(each.closestMm())
                    + " / "
                    + formatVertical(each.heights(), each.closestFt()))
        .column("CAUSE", each -> each.cause().toString())
        .column("SEEN", each -> QuantityText.toLowerCaseWords(each.life().alarm()))
        .column(
            "HEIGHTS",
            each -> each.heights() == null ? "" : QuantityText.toLowerCaseWords(each.heights()))
        .print(output, "No alerts.");
  }

  private static String formatAircraft(TrafficViews.Aircraft target) {
    return (target.own() ? "own " : "")
        + (target.callsign() == null ? target.id() : target.callsign())
        + (target.pressureFt() == null
            ? ""
            : " " + QuantityText.formatFeet((long) target.pressureFt()));
  }

  private static String formatVertical(@Nullable AlertHeights heights, long feet) {
    return heights == AlertHeights.UNKNOWN ? "height unknown" : QuantityText.formatFeet(feet);
  }
}
