package hotline.demo.evaluation;

import static hotline.airspace.typed.TypedDistance.NAUTICAL_MILE_MM;
import static hotline.cli.print.QuantityText.formatCount;

import hotline.airspace.Minima;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.traffic.FeedKind;
import hotline.cli.client.FileException;
import hotline.cli.print.Output;
import hotline.cli.print.Table;
import hotline.demo.replay.FeedReplay;
import hotline.node.config.AlertConfig;
import hotline.node.watch.feed.RecordedFeed;
import hotline.node.watch.feed.RecordingFile;
import hotline.safetynet.flight.MemberNames;
import hotline.text.BadInput;
import hotline.text.json.JsonMappers;
import hotline.traffic.csv.CsvColumns;
import hotline.traffic.watch.Alert;
import hotline.traffic.watch.Cause;
import hotline.traffic.watch.Flight;
import hotline.traffic.watch.Fold;
import hotline.traffic.watch.PairLoss;
import hotline.traffic.watch.Recording;
import hotline.traffic.watch.Replay;
import hotline.traffic.watch.ReplayCoverage;
import hotline.traffic.watch.Score;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The {@code hotline replay} command, which runs conflict detection over a recording at full speed.
 */
@Command(
    name = "replay",
    description = {
      "Runs the traffic checks over a recording.",
      "A recorded feed (Beast, BaseStation, ASTERIX, the JSON of readsb or ADSBExchange, or"
          + " OpenSky's table) is played as a node would receive it. The result is what would have"
          + " sounded, the doubts, and what could not be checked.",
      "A table with the columns time_s, icao24, callsign, … (docs/reference/feeds.md) is scored"
          + " instead. The result is its losses of separation, the alerts and their accuracy. With"
          + " --ours or --format csv, it is played as a feed."
    },
    footer = "hotline replay receiver.beast.gz --ours FIN7TV,4601f6")
public final class ReplayCommand implements Callable<Integer> {
  private static final JsonMapper JSON_MAPPER =
      JsonMappers.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

  /**
   * The minimum percentage of comparable pairs. Below it, the timestamps of two aircraft coincide
   * only by chance.
   */
  private static final int COMPARED_PAIRS_PERCENT_MIN = 10;

  /** The maximum number of rows, which is about 14 GB of text. */
  private static final int ROWS_MAX = 200_000_000;

  private static final Set<String> FEED_OPTIONS =
      Set.of(
          "--format",
          "--ours",
          "--sound",
          "--minima",
          "--lookahead",
          "--encounters",
          "--count-silent",
          "--json");

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      description =
          "The recording, which may be compressed (gzip, xz, bzip2 or zip), or a folder with copies"
              + " of aircraft.json or readsb's traces.")
  private Path file = Path.of("");

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "The format of a feed, if it is not recognised: beast, sbs, cat062, cat021, aircraft-json"
              + " or csv.")
  private @Nullable FeedKind format;

  @Option(
      names = "--ours",
      paramLabel = "AIRCRAFT",
      split = ",",
      description = "Our aircraft, by call sign, address or squawk.")
  private List<String> ours = new ArrayList<>();

  @Option(
      names = "--sound",
      paramLabel = "WHICH",
      description = "Which alerts sound: threats (the default) or all.")
  private AlertConfig.SoundChoice sound = AlertConfig.SoundChoice.THREATS;

  @Option(
      names = "--count-silent",
      description = "Count the silent alerts instead of listing them.")
  private boolean countSilent;

  @Option(
      names = "--minima",
      paramLabel = "NM,FT",
      defaultValue = "5nm,1000ft",
      converter = WatchArguments.MinimaConverter.class,
      description =
          "The horizontal and vertical separation minima (default: ${DEFAULT-VALUE} for a table,"
              + " and 5nm,800ft for a feed, as in a node).")
  private Minima minima = new Minima(9_260_000, 1_000);

  @Option(
      names = "--lookahead",
      paramLabel = "TIME",
      defaultValue = "120s",
      converter = WatchArguments.LookAheadConverter.class,
      description = "How far ahead to predict, from 10s to 600s (default: ${DEFAULT-VALUE}).")
  private int lookAheadS = 120;

  @Option(
      names = "--above",
      paramLabel = "FT",
      defaultValue = "-2000ft",
      converter = WatchArguments.HeightConverter.class,
      description = "Consider only aircraft above this pressure altitude (default: all).")
  private int aboveFt = -2_000;

  @Option(
      names = "--fold",
      paramLabel = "HOURS",
      defaultValue = "none",
      description = {
        "Overlay the hours of the recording: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).",
        "An aircraft from hour HH is then named icao24-HH, and each hour is treated as a party."
      })
  private Fold fold = Fold.NONE;

  @Option(
      names = "--declared",
      description = {
        "Simulate a declaration for each flight: its recorded path, shifted by a random time of up"
            + " to 30 s.",
        "For a pair from two parties, a party relies on its own declaration;",
        "the other party's declaration can only add an alert."
      })
  private boolean useDeclarations;

  @Option(names = "--pairs", paramLabel = "OUT.csv", description = "Where to write the losses.")
  private @Nullable Path lossesFile;

  @Option(names = "--alerts", paramLabel = "OUT.csv", description = "Where to write the alerts.")
  private @Nullable Path alertsFile;

  @Option(
      names = "--encounters",
      paramLabel = "OUT.csv",
      description = "Where to write the log of encounters that a node would have made.")
  private @Nullable Path encountersFile;

  @Mixin private ProximityOptions proximity = new ProximityOptions();

  @Option(names = "--json", description = "Print JSON, for use by programs.")
  private boolean json;

  /** The output of {@code --json}. */
  private record JsonResult(
      int aircraft,
      long rows,
      Map<Recording.Reject, Long> rejects,
      ReplayCoverage coverage,
      double hours,
      int losses,
      int pairs,
      double alertsPerHour,
      Map<String, Long> causes,
      PredictorScore watch,
      PredictorScore straightLine,
      List<ProximityReplay.Rate> proximity) {}

  /** One predictor's score, with its percentages. */
  private record PredictorScore(Score score, double foreseenPercent, double nuisancePercent) {
    static PredictorScore of(Score score) {
      return new PredictorScore(score, score.foreseenPercent(), score.nuisancePercent());
    }
  }

  @Override
  public Integer call() {
    ours.forEach(this::requireAircraftName);
    if (countSilent && json) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "JSON always lists the silent alerts. Leave out --count-silent.");
    }
    try {
      if (encountersFile != null
          && Files.exists(encountersFile)
          && Files.isSameFile(file, encountersFile)) {
        throw new CommandLine.ParameterException(
            spec.commandLine(), "--encounters names the recording itself. Give another file.");
      }
      return TrafficFiles.read(file, this::replayFile);
    } catch (IOException e) {
      throw new FileException(file, e);
    } catch (OutOfMemoryError e) {
      // Catching this is safe: the data that was read is now unreachable, and no other thread is
      // running.
      throw new FileException(
          file
              + " needs about as much memory as its uncompressed size. Split it, or allow more"
              + " memory: JAVA_TOOL_OPTIONS=-Xmx8g.");
    }
  }

  private void requireAircraftName(String name) {
    try {
      var _ = MemberNames.toIdentifiers(name.strip());
    } catch (BadInput e) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          "--ours: '%s' is not a call sign, a transponder address or a squawk. Write a call sign as it is broadcast, without hyphens or spaces."
              .formatted(name),
          e);
    }
  }

  private int replayFile(RecordingFile open) throws IOException {
    if (format != null
        || !ours.isEmpty()
        || countSilent
        || spec.commandLine().getParseResult().hasMatchedOption("--sound")) {
      return replayFeed(RecordedFeed.of(open, format == null ? FeedKind.RECORDING : format));
    }
    Optional<RecordedFeed> feed = RecordedFeed.recognise(open);
    return feed.isPresent() ? replayFeed(feed.get()) : replayTable(readRecording(open));
  }

  private int replayFeed(RecordedFeed feed) throws IOException {
    CommandLine command = spec.commandLine();
    for (var each : command.getParseResult().matchedOptions()) {
      if (!each.inherited() && !FEED_OPTIONS.contains(each.longestName())) {
        throw new CommandLine.ParameterException(
            command,
            each.longestName()
                + " applies only to tables that are scored, and this recording is played as a feed."
                + " Leave it out.");
      }
    }

    return play(feed, command.getOut());
  }

  private int play(RecordedFeed feed, PrintWriter out) throws IOException {
    FeedReplay.run(
        feed,
        new FeedReplay.Options(
            givenMinima(), lookAheadS, ours, sound, countSilent, json, encountersFile),
        out,
        spec.commandLine().getErr());
    return 0;
  }

  private @Nullable Minima givenMinima() {
    return spec.commandLine().getParseResult().hasMatchedOption("--minima") ? minima : null;
  }

  private void writeEncountersOfTable() {
    if (!Files.isRegularFile(file)
        || Stream.of("--above", "--fold", "--declared")
            .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption)) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          "--encounters plays a table again as it was recorded. Give a file rather than a pipe,"
              + " and leave out --above, --fold and --declared.");
    }
    var _ =
        TrafficFiles.read(
            file,
            open ->
                play(RecordedFeed.of(open, FeedKind.CSV), new PrintWriter(Writer.nullWriter())));
  }

  private int replayTable(Recording recording) {
    ReplayCoverage coverage = requireSufficientCoverage(recording);
    if (encountersFile != null) {
      writeEncountersOfTable();
    }
    Replay replay =
        Replay.of(recording, new Replay.Settings(minima, lookAheadS, aboveFt, useDeclarations));
    TrafficFiles.write(
        lossesFile,
        "id1,id2,first_time_s,last_time_s,min_dist_nm,min_dz_ft",
        replay.losses(),
        ReplayCommand::formatLossRow);
    TrafficFiles.write(
        alertsFile,
        "id1,id2,first_alert_s,last_alert_s,predicted_loss_s,cause",
        replay.alerts(),
        ReplayCommand::formatAlertRow);
    printResult(recording, coverage, replay);
    spec.commandLine()
        .getErr()
        .println(
            "These alerts score the predictor, and are not the sounds of a node. For those, run:"
                + " hotline replay "
                + file
                + " --format csv");
    return 0;
  }

  /**
   * Reads the recording and reports the first malformed rows. Rejects the file if at least half of
   * its rows are malformed.
   */
  private Recording readRecording(RecordingFile open) {
    var collector = new RejectedRows(file.toString());
    Recording recording =
        Recording.read(open.lines(), fold, ROWS_MAX, collector, collector::acceptCell);
    List<String> problems = collector.firstProblems();
    Map<Recording.Reject, Long> rejects = recording.rejects();
    if (rejects.containsKey(Recording.Reject.TOO_MANY)) {
      throw new FileException(
          file + " has more than " + formatCount(ROWS_MAX) + " rows. Split it into smaller files.");
    }
    long used = recording.flights().stream().mapToLong(Flight::size).sum();
    if (!problems.isEmpty() && rejects.getOrDefault(Recording.Reject.MALFORMED, 0L) >= used) {
      throw new RefusedException(RefusalCodes.MALFORMED, problems.getFirst());
    }
    Stream.concat(problems.stream(), collector.lostAircraft(recording.flights()).stream())
        .forEach(each -> spec.commandLine().getErr().println("Not used: " + each));
    collector
        .firstCells()
        .forEach(each -> spec.commandLine().getErr().println("Taken as unknown: " + each));
    open.cutOffNote().ifPresent(spec.commandLine().getErr()::println);
    return recording;
  }

  /**
   * Returns the recording's coverage, and rejects a recording in which losses of separation could
   * not be detected.
   */
  private ReplayCoverage requireSufficientCoverage(Recording recording) {
    ReplayCoverage coverage = ReplayCoverage.of(recording);
    long rows = recording.flights().stream().mapToLong(Flight::size).sum();
    if (rows > 0 && 2 * coverage.rowsWithoutHeight() >= rows) {
      throw new RefusedException(
          RefusalCodes.MALFORMED,
          "%s: %s of %s rows have no plausible pressure altitude. Fill the column baro_alt_ft, or remove these rows."
              .formatted(file, formatCount(coverage.rowsWithoutHeight()), formatCount(rows)));
    }
    if (coverage.pairsComparedPercent() < COMPARED_PAIRS_PERCENT_MIN) {
      throw new RefusedException(
          RefusalCodes.MALFORMED,
          file
              + ": the aircraft are sampled at different times, so they cannot be compared."
              + " Resample them to the same instants, or play the file as a feed with --format"
              + " csv.");
    }
    return coverage;
  }

  private static String formatLossRow(PairLoss loss) {
    return String.join(
        ",",
        CsvColumns.cell(loss.first().name()),
        CsvColumns.cell(loss.second().name()),
        formatSeconds(loss.firstUs()),
        formatSeconds(loss.lastUs()),
        String.format(Locale.ROOT, "%.6f", loss.closestMm() / (double) NAUTICAL_MILE_MM),
        String.valueOf(loss.closestFt()));
  }

  private static String formatAlertRow(Alert alert) {
    return String.join(
        ",",
        CsvColumns.cell(alert.first().name()),
        CsvColumns.cell(alert.second().name()),
        formatSeconds(alert.firstUs()),
        formatSeconds(alert.lastUs()),
        formatSeconds(alert.predictedUs()),
        alert.cause().words());
  }

  private static String formatSeconds(long us) {
    return BigDecimal.valueOf(us, 6).stripTrailingZeros().toPlainString();
  }

  private void printResult(Recording recording, ReplayCoverage coverage, Replay replay) {
    List<ProximityReplay.Rate> rates = proximity.measureRates(recording);
    Map<String, Long> causes = new TreeMap<>();
    for (Cause cause : Cause.values()) {
      long count = replay.alerts().stream().filter(each -> each.cause() == cause).count();
      if (count > 0) {
        causes.put(cause.words(), count);
      }
    }
    double perHour = replay.hours() == 0 ? 0 : replay.alerts().size() / replay.hours();
    int pairCount =
        (int)
            replay.losses().stream()
                .map(each -> each.first().name() + " " + each.second().name())
                .distinct()
                .count();
    if (json) {
      JsonResult result =
          new JsonResult(
              replay.flights(),
              replay.rows(),
              new TreeMap<>(recording.rejects()),
              coverage,
              replay.hours(),
              replay.losses().size(),
              pairCount,
              perHour,
              causes,
              PredictorScore.of(replay.score()),
              PredictorScore.of(replay.baseline()),
              rates);
      spec.commandLine().getOut().println(JSON_MAPPER.writeValueAsString(result));
      return;
    }
    Output output = new Output(spec.commandLine().getOut(), false);
    Table table = new Table("RECORDING", "");
    table.addRow("aircraft", formatCount(replay.flights()));
    table.addRow("rows", formatCount(replay.rows()));
    new TreeMap<>(recording.rejects())
        .forEach((reason, count) ->
            table.addRow(
                "not used: " + reason.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                formatCount(count)));
    if (coverage.rowsWithoutHeight() > 0) {
      table.addRow("not compared: no height", formatCount(coverage.rowsWithoutHeight()));
    }
    table.addRow("pairs compared", coverage.pairsComparedPercent() + " %");
    table.addRow(
        "losses", formatCount(replay.losses().size()) + " of " + formatCount(pairCount) + " pairs");
    causes.forEach((cause, count) -> table.addRow("alerts: " + cause, formatCount(count)));
    table.addRow("alerts per hour", String.format(Locale.ROOT, "%.1f", perHour));
    output.printTable(table, "");
    output.printTable(scoreTable(replay.score(), replay.baseline()), "");
    if (!rates.isEmpty()) {
      output.printTable(ProximityOptions.rateTable(rates), "");
    }
  }

  private static Table scoreTable(Score watch, Score straight) {
    Table table =
        new Table(
            "PREDICTOR",
            "LOSSES",
            "AT FIRST SIGHT",
            "JUDGED",
            "FORESEEN",
            "MISSED",
            "LEAD",
            "ALERTS",
            "CURRENT",
            "NUISANCE");
    addScoreRow(table, "the watch", watch);
    addScoreRow(table, "straight line", straight);
    return table;
  }

  private static void addScoreRow(Table table, String name, Score score) {
    table.addRow(
        name,
        formatCount(score.losses()),
        formatCount(score.atFirstSight()),
        formatCount(score.judged()),
        formatCount(score.foreseen()) + " (" + score.foreseenPercent() + " %)",
        formatCount(score.missed()),
        score.medianLeadS() + " s",
        formatCount(score.alerts()),
        formatCount(score.current()),
        formatCount(score.nuisance()) + " (" + score.nuisancePercent() + " %)");
  }
}
