package hotline.bench;

import static hotline.bench.LinkedNodePair.PARTIES;
import static hotline.bench.LoopbackLine.NORTH;
import static hotline.bench.LoopbackLine.SOUTH;

import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.bench.busysky.PlanningRoundTrips;
import hotline.testkit.link.TcpRelay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Measures how two nodes with mutual TLS perform on slow, interrupted and one-way network links. It
 * prints a table that compares each result with its performance target.
 *
 * <p>Both nodes run in this process. The link is a {@link hotline.testkit.link.SimulatedLink},
 * which does not count packet headers. Each STOP has no text, and is timed from the request to the
 * alarm at the other party. If a measurement sends several STOPs, the table shows the slowest.
 */
public final class Links {
  private static final Duration SHORT_ROUND_TRIP = Duration.ofMillis(100);
  private static final String ROUND_TRIPS = "round-trips";

  /**
   * The network scenarios that can be selected on the command line. Each makes one or more
   * measurements.
   */
  private enum Scenario {
    OPEN,
    CUT,
    SLOW,
    BACKLOG,
    CATCH_UP,
    NAT,
    NOTICES,
    IDLE;

    String commandLineName() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private final List<String> tableRows = new ArrayList<>();

  private Links() {}

  /**
   * Runs the selected network scenarios. Usage: {@code Links [--launcher PATH] [--beside PATH]
   * [open|cut|slow|backlog|catch-up|nat|notices|idle|round-trips]...}. By default all scenarios
   * run, which takes about seven minutes.
   *
   * <p>The scenario {@code round-trips} runs its nodes as processes of {@code --launcher}, which is
   * {@code ./hotline} by default. With {@code --beside}, it also measures the launcher of another
   * release, alone and in both mixed pairs.
   */
  public static void main(String[] args) {
    List<String> known =
        Stream.concat(
                Arrays.stream(Scenario.values()).map(Scenario::commandLineName),
                Stream.of(ROUND_TRIPS))
            .toList();
    List<String> named = new ArrayList<>(List.of(args));
    Path launcher = takePathOption(named, "--launcher").orElse(Path.of("hotline").toAbsolutePath());
    Optional<Path> otherLauncher = takePathOption(named, "--beside");
    List<String> chosen = named.isEmpty() ? known : named;
    if (!known.containsAll(chosen)) {
      System.out.println("Unknown scenario. Choose from: " + String.join(" ", known));
      System.exit(2);
    }
    System.out.println("| link | measure | result | goal | |\n|---|---|---|---|---|");
    // The idle scenario takes the longest and needs little CPU, so it runs in parallel with the
    // others.
    CompletableFuture<List<String>> idle =
        CompletableFuture.supplyAsync(
            () -> chosen.contains("idle") ? runScenario(Scenario.IDLE) : List.of(),
            Thread.ofPlatform()::start);
    for (Scenario scenario : Scenario.values()) {
      if (scenario != Scenario.IDLE && chosen.contains(scenario.commandLineName())) {
        runScenario(scenario).forEach(System.out::println);
      }
    }
    if (chosen.contains(ROUND_TRIPS)) {
      printRoundTrips(launcher, otherLauncher);
    }
    idle.join().forEach(System.out::println);
  }

  /** Removes an option and its value from the arguments, and returns the value. */
  private static Optional<Path> takePathOption(List<String> args, String option) {
    int index = args.indexOf(option);
    if (index < 0 || index == args.size() - 1) {
      return Optional.empty();
    }
    args.remove(index);
    return Optional.of(Path.of(args.remove(index)).toAbsolutePath());
  }

  /** Measures the pairs of nodes at the same time, because they mostly wait for their links. */
  private static void printRoundTrips(Path current, Optional<Path> otherLauncher) {
    List<CompletableFuture<List<String>>> pairs = new ArrayList<>();
    pairs.add(startRoundTrips("this build", current, current, true));
    otherLauncher.ifPresent(other -> {
      pairs.add(startRoundTrips("other release", other, other, false));
      pairs.add(startRoundTrips("host of the other release", other, current, false));
      pairs.add(startRoundTrips("follower of the other release", current, other, false));
    });
    pairs.forEach(each -> each.join().forEach(System.out::println));
  }

  private static CompletableFuture<List<String>> startRoundTrips(
      String builds, Path host, Path follower, boolean hasGoals) {
    String link = formatRoundTrip(PlanningRoundTrips.ROUND_TRIP.toMillis()) + ", " + builds;
    return CompletableFuture.supplyAsync(
        () -> {
          Links table = new Links();
          try {
            PlanningRoundTrips result = PlanningRoundTrips.measure(host, follower);
            table.addRoundTripsRow(
                link,
                "the follower's flight is recorded and verified",
                result.untilVerified(),
                hasGoals ? OptionalInt.of(2) : OptionalInt.empty());
            table.addRoundTripsRow(
                link,
                "both nodes know its conflict exactly",
                result.untilExact(),
                hasGoals ? OptionalInt.of(3) : OptionalInt.empty());
          } catch (IOException | RuntimeException e) {
            table.addRow(link, "failed", e.toString(), "", false);
          }
          return table.tableRows;
        },
        Thread.ofPlatform()::start);
  }

  private void addRoundTripsRow(String link, String event, double count, OptionalInt goal) {
    addRow(
        link,
        "round trips until " + event,
        String.format(Locale.ROOT, "%.1f", count),
        goal.isPresent() ? Integer.toString(goal.getAsInt()) : "",
        goal.isEmpty() || count <= goal.getAsInt());
  }

  private static List<String> runScenario(Scenario scenario) {
    Links table = new Links();
    try (LinkedNodePair pair = new LinkedNodePair()) {
      switch (scenario) {
        case OPEN -> table.measureStopOnOpenConnection(pair);
        case CUT -> table.measureStopAfterConnectionLoss(pair);
        case SLOW -> table.measureStopOnSlowLink(pair);
        case BACKLOG -> table.measureStopDuringBacklog(pair);
        case CATCH_UP -> table.measureCatchUpThroughput(pair);
        case NAT -> table.measureOneWayLink(pair);
        case NOTICES -> table.measureNoticeImport(pair);
        case IDLE -> table.measureIdleLink(pair);
      }
    } catch (IOException | RuntimeException e) {
      table.addRow(scenario.commandLineName(), "failed", e.toString(), "", false);
    }
    return table.tableRows;
  }

  private void measureStopOnOpenConnection(LinkedNodePair pair) {
    for (long roundTripMs : new long[] {600, 2_000}) {
      pair.link.setRoundTripTime(Duration.ofMillis(roundTripMs));
      double slowest = 0;
      for (String party : List.of(NORTH, SOUTH, NORTH, SOUTH)) {
        slowest = Math.max(slowest, pair.measureStopDelayS(party));
        // Wait only one round trip, so that the next STOP is sent while receipts and cosignatures
        // for this one are still in transit.
        pair.collectWarningsFor(roundTripMs / 1e3);
      }
      addTimeRow(
          formatRoundTrip(roundTripMs), "STOP, connection open", slowest, roundTripMs / 2e3 + 0.05);
    }
  }

  private void measureStopAfterConnectionLoss(LinkedNodePair pair) {
    for (long roundTripMs : new long[] {1_200, 2_000}) {
      pair.link.setRoundTripTime(Duration.ofMillis(roundTripMs));
      pair.link.resetConnections();
      double stop = measureStopBothWaysS(pair);
      pair.collectWarningsFor(15 - stop);
      addTimeRow(
          formatRoundTrip(roundTripMs),
          "STOP, all connections cut",
          stop,
          4 * roundTripMs / 1e3 + 1);
    }
    boolean alarm = pair.wasAnyPeerReportedUnreachable();
    addRow("both of these", "false NOT REACHABLE warning", alarm ? "yes" : "none", "none", !alarm);

    pair.link.setDown(true);
    List<BooleanSupplier> alarms = PARTIES.stream().map(pair::sendStop).toList();
    pair.collectWarningsFor(5);
    pair.link.resetConnections();
    pair.link.setDown(false);
    double stop = pair.secondsUntil(() -> alarms.stream().allMatch(BooleanSupplier::getAsBoolean));
    addTimeRow(formatRoundTrip(2_000), "STOP sent during an outage, timed from its end", stop, 9);
  }

  private static double measureStopBothWaysS(LinkedNodePair pair) {
    List<BooleanSupplier> alarms = PARTIES.stream().map(pair::sendStop).toList();
    return pair.secondsUntil(() -> alarms.stream().allMatch(BooleanSupplier::getAsBoolean));
  }

  private void measureStopOnSlowLink(LinkedNodePair pair) {
    String link = "9.6 kbit/s";
    pair.link.setRoundTripTime(SHORT_ROUND_TRIP);
    pair.link.setBitsPerSecond(9_600);
    addTimeRow(link, "STOP, connection open", measureStopBothWaysS(pair), 2);
    pair.collectWarningsFor(3);
    pair.link.resetConnections();
    addTimeRow(link, "STOP, new connection", measureStopBothWaysS(pair), 15);

    pair.buildBacklog();
    pair.link.setDown(false);
    addTimeRow(link + ", catching up", "STOP, new connection", measureStopBothWaysS(pair), 15);
    addTimeRow(link + ", catching up", "STOP, just reconnected", slowestOfThreeStopsS(pair), 2);
  }

  /**
   * Measures the delay of a STOP while the follower is catching up. The follower falls behind
   * without an outage, so no TLS handshakes compete for the link.
   */
  private void measureStopDuringBacklog(LinkedNodePair pair) {
    pair.link.setRoundTripTime(SHORT_ROUND_TRIP);
    pair.link.setBitsPerSecond(9_600);
    // Give the nodes time to discard the link speed that they measured before the link was slowed
    // down.
    pair.collectWarningsFor(12);
    pair.recordTextMessages();
    addTimeRow("9.6 kbit/s, catching up", "STOP, connection open", slowestOfThreeStopsS(pair), 2);
  }

  private static double slowestOfThreeStopsS(LinkedNodePair pair) {
    double slowest = 0;
    for (int i = 0; i < 3; i++) {
      pair.collectWarningsFor(7);
      slowest = Math.max(slowest, measureStopBothWaysS(pair));
    }
    return slowest;
  }

  /**
   * Measures the link utilisation while the follower catches up with the host's record. Only the
   * bytes of the entries are counted, and the measured time includes reconnecting.
   */
  private void measureCatchUpThroughput(LinkedNodePair pair) throws IOException {
    int bitsPerSecond = 64_000;
    pair.buildBacklog();
    long first = pair.recordSize(SOUTH);
    long target = pair.recordSize(NORTH);
    pair.link.setRoundTripTime(SHORT_ROUND_TRIP);
    pair.link.setBitsPerSecond(bitsPerSecond);
    pair.link.setDown(false);
    double seconds = pair.secondsUntil(() -> pair.recordSize(SOUTH) >= target);
    pair.link.setBitsPerSecond(0);
    LoopbackLine.await(pair::isSettled);
    long bytes = pair.stopSouthAndSumEntryBytes(first, target);
    double percent = 100 * 8 * bytes / seconds / bitsPerSecond;
    String measure =
        String.format(
            Locale.ROOT,
            "link utilisation while catching up on 300 entries (%d KB)",
            bytes / 1_000);
    addRow(
        "64 kbit/s",
        measure,
        String.format(Locale.ROOT, "%.0f %%", percent),
        "70 %",
        percent >= 70);
    boolean shown = pair.seenWarningCodes.contains("catching-up");
    addRow("64 kbit/s", "catch-up progress is shown", shown ? "yes" : "no", "yes", shown);
  }

  private void measureOneWayLink(LinkedNodePair pair) throws IOException {
    pair.link.setRoundTripTime(SHORT_ROUND_TRIP);
    measureOneWayLink(
        pair, SOUTH, TcpRelay.NewConnectionPolicy.DROP, "the host's connections are dropped");
    try (LinkedNodePair second = new LinkedNodePair()) {
      second.link.setRoundTripTime(SHORT_ROUND_TRIP);
      measureOneWayLink(
          second,
          NORTH,
          TcpRelay.NewConnectionPolicy.REFUSE,
          "the follower's connections are refused");
    }
  }

  private void measureOneWayLink(
      LinkedNodePair pair, String unreachable, TcpRelay.NewConnectionPolicy policy, String link)
      throws IOException {
    pair.relayTo(unreachable).setNewConnectionPolicy(policy);
    pair.link.resetConnections();
    double first = measureStopBothWaysS(pair);
    addRow(
        link,
        "first STOP after connections are blocked",
        formatSeconds(first),
        "arrives",
        Double.isFinite(first));
    double settled = pair.secondsUntil(pair::isSettled);
    addRow(
        link,
        "record confirmed by both nodes",
        formatSeconds(settled),
        "yes",
        Double.isFinite(settled));
    pair.collectWarningsFor(Math.max(1, 15 - first - settled));
    addTimeRow(
        link, "later STOP", measureStopBothWaysS(pair), SHORT_ROUND_TRIP.toMillis() / 2e3 + 0.05);
    boolean alarm = pair.wasAnyPeerReportedUnreachable();
    addRow(link, "false NOT REACHABLE warning", alarm ? "yes" : "none", "none", !alarm);
  }

  /**
   * Measures the time until the host has recorded 100 notices that the follower submits together,
   * as an import does.
   */
  private void measureNoticeImport(LinkedNodePair pair) {
    pair.link.setRoundTripTime(Duration.ofMillis(600));
    Instant start = Instant.now().truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.HOURS);
    long startNs = System.nanoTime();
    List<Request> requests = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      NoticeRequest.Volume volume =
          new NoticeRequest.Volume(
              List.of(String.format(Locale.ROOT, "%d.0 N %d.0 E", 42 + i / 10, 2 + i % 10)),
              "3 NM",
              "FL100",
              "FL120",
              start.toString(),
              start.plus(1, ChronoUnit.HOURS).toString(),
              null);
      requests.add(
          NoticeRequest.Declare.builder("transit").label("F" + i).volumes(List.of(volume)).build());
    }
    pair.api(SOUTH).submitAll(requests).forEach(LoopbackLine::requireDone);
    double rest = pair.secondsUntil(() -> pair.api(SOUTH).line().outbox().waiting() == 0);
    double all = Double.isFinite(rest) ? LinkedNodePair.secondsSince(startNs) : rest;
    addTimeRow(formatRoundTrip(600), "100 notices declared by the follower", all, 10);
  }

  private void measureIdleLink(LinkedNodePair pair) {
    pair.collectWarningsFor(10);
    long before = pair.link.transmittedBytes();
    pair.collectWarningsFor(120);
    double kilobytes = (pair.link.transmittedBytes() - before) / 2e3;
    addRow(
        "idle",
        "network traffic per minute",
        String.format(Locale.ROOT, "%.1f KB", kilobytes),
        "15 KB",
        kilobytes <= 15);
    pair.link.setDown(true);
    double reported =
        pair.secondsUntil(() -> PARTIES.stream().allMatch(pair::reportsPeerUnreachable));
    addTimeRow("idle", "time to report an unreachable peer", reported, 15);
  }

  private void addTimeRow(String link, String measure, double seconds, double goalSeconds) {
    addRow(
        link, measure, formatSeconds(seconds), formatSeconds(goalSeconds), seconds <= goalSeconds);
  }

  private void addRow(String link, String measure, String result, String goal, boolean met) {
    tableRows.add(
        String.format(
            Locale.ROOT,
            "| %s | %s | %s | %s | %s |",
            link,
            measure,
            result,
            goal,
            met ? "" : "MISSED"));
  }

  private static String formatRoundTrip(long milliseconds) {
    return String.format(Locale.ROOT, "round trip %.1f s", milliseconds / 1e3);
  }

  private static String formatSeconds(double seconds) {
    return Double.isFinite(seconds) ? String.format(Locale.ROOT, "%.2f s", seconds) : "timed out";
  }
}
