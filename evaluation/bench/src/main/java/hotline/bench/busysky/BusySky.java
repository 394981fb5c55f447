package hotline.bench.busysky;

import hotline.bench.CompressedTables;
import hotline.line.terms.Terms;
import hotline.testkit.link.SimulatedLink;
import hotline.traffic.RecordedTraffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long officers wait for a clear sky. Two parties each declare one recorded hour of
 * Swiss traffic on a new line, and then each plans and applies its moves once. The nodes are
 * separate processes with mutual TLS, and North is the host.
 *
 * <p>Usage, in the project's root: {@code BusySky [OPTION VALUE]... RUN...}. A RUN is the path of a
 * {@code hotline} launcher, which declares one flight for each request, or that path followed by
 * {@code ,batch}. The runs take turns, and each is compared with the first.
 *
 * <ul>
 *   <li>{@code --flights N} takes only the earliest N flights of each party.
 *   <li>{@code --copies N} repeats the flights N times, side by side.
 *   <li>{@code --round-trip MS} delays the link.
 *   <li>{@code --jfr FOLDER} saves a flight recording of each node.
 * </ul>
 *
 * <p>For each step, the output gives the time, the processor time of both nodes, the number of
 * requests for details, the bytes on the link, and the peak resident size of the larger node.
 */
public final class BusySky {
  private static final Path RECORDING =
      Path.of("evaluation/demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");
  private static final Instant NORTH_HOUR = Instant.parse("2018-08-01T09:00:00Z");
  private static final Instant SOUTH_HOUR = Instant.parse("2018-08-01T11:00:00Z");
  private static final String BATCH_SUFFIX = ",batch";

  private int flightsMax = Integer.MAX_VALUE;
  private int copies = 1;
  private Duration roundTrip = Duration.ZERO;
  private @Nullable Path recordingFolder;
  private final List<String> runs = new ArrayList<>();

  private BusySky(String[] args) {
    for (int i = 0; i < args.length; i++) {
      switch (i + 1 < args.length ? args[i] : "") {
        case "--flights" -> flightsMax = Integer.parseInt(args[++i]);
        case "--copies" -> copies = Integer.parseInt(args[++i]);
        case "--round-trip" -> roundTrip = Duration.ofMillis(Long.parseLong(args[++i]));
        case "--jfr" -> recordingFolder = Path.of(args[++i]).toAbsolutePath();
        default -> runs.add(args[i]);
      }
    }
  }

  public static void main(String[] args) throws IOException {
    BusySky benchmark = new BusySky(args);
    if (benchmark.runs.isEmpty()
        || !benchmark.runs.stream().map(BusySky::launcherOf).allMatch(Files::isExecutable)) {
      System.out.println(
          "Usage: BusySky [--flights N] [--copies N] [--round-trip MS] [--jfr FOLDER]"
              + " LAUNCHER[,batch]...");
      System.exit(2);
    }
    benchmark.compareRuns();
  }

  private static Path launcherOf(String run) {
    return Path.of(run.replaceFirst(BATCH_SUFFIX + "$", "")).toAbsolutePath();
  }

  private void compareRuns() throws IOException {
    RecordedTraffic traffic = CompressedTables.read(RECORDING);
    // A whole hour gives every run the same position within the time steps of the terms.
    Instant begin = Instant.now().plus(Duration.ofHours(4)).truncatedTo(ChronoUnit.HOURS);
    List<String> north = FlightBodies.of(traffic, NORTH_HOUR, begin, flightsMax, copies);
    List<String> south = FlightBodies.of(traffic, SOUTH_HOUR, begin, flightsMax, copies);
    List<BusyDay.Cost> costs = new ArrayList<>();
    for (String run : runs) {
      System.out.println(run);
      costs.add(measure(run, costs.size() + 1, north, south));
      if (costs.size() > 1) {
        System.out.printf(
            Locale.ROOT,
            "  %-44s %8.2f %8.2f%n",
            "Relative to the first run",
            ratio(costs.getLast().time(), costs.getFirst().time()),
            ratio(costs.getLast().processorTime(), costs.getFirst().processorTime()));
      }
    }
  }

  private static double ratio(Duration one, Duration other) {
    return (double) one.toNanos() / other.toNanos();
  }

  private BusyDay.Cost measure(
      String run, int number, List<String> northFlights, List<String> southFlights)
      throws IOException {
    Path folder = Files.createTempDirectory("hotline-busy-sky");
    try (SimulatedLink link = new SimulatedLink()) {
      // The nodes measure the link from the start, and would adapt only slowly to a later change.
      link.setRoundTripTime(roundTrip);
      Terms terms = LineFolders.create(folder, link);
      try (MeasuredNode north = start(run, number, folder.resolve(LineFolders.NORTH));
          MeasuredNode south = start(run, number, folder.resolve(LineFolders.SOUTH))) {
        BusyDay day = new BusyDay(north, south, link, roundTrip);
        day.agree(terms);
        return day.run(northFlights, southFlights, run.endsWith(BATCH_SUFFIX));
      }
    } finally {
      LineFolders.delete(folder);
    }
  }

  private MeasuredNode start(String run, int number, Path data) throws IOException {
    return new MeasuredNode(
        launcherOf(run),
        data,
        Optional.ofNullable(recordingFolder)
            .map(each -> each.resolve(number + "-" + data.getFileName() + ".jfr")));
  }
}
