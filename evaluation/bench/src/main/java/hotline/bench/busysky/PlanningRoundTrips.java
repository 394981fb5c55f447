package hotline.bench.busysky;

import hotline.line.terms.Terms;
import hotline.testkit.link.SimulatedLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/**
 * The waits after a follower declares a flight that conflicts with one of the host's, on an
 * otherwise quiet line. Each is the elapsed time divided by {@link #ROUND_TRIP}, so it includes the
 * nodes' processing, and is the median of three declarations.
 *
 * @param untilVerified the wait until the follower's verified record contains the flight
 * @param untilExact the wait until both nodes show the conflict as exact
 */
public record PlanningRoundTrips(double untilVerified, double untilExact) {
  /** The link's delay, which is long so that processing adds little to the results. */
  public static final Duration ROUND_TRIP = Duration.ofSeconds(1);

  private static final int FLIGHTS = 3;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Measures a new line, whose nodes are started with the given {@code hotline} launchers. */
  public static PlanningRoundTrips measure(Path hostLauncher, Path followerLauncher)
      throws IOException {
    Path folder = Files.createTempDirectory("hotline-round-trips");
    try (SimulatedLink link = new SimulatedLink()) {
      link.setRoundTripTime(ROUND_TRIP);
      Terms terms = LineFolders.create(folder, link);
      try (MeasuredNode host =
              new MeasuredNode(hostLauncher, folder.resolve(LineFolders.NORTH), Optional.empty());
          MeasuredNode follower =
              new MeasuredNode(
                  followerLauncher, folder.resolve(LineFolders.SOUTH), Optional.empty())) {
        BusyDay day = new BusyDay(host, follower, link, ROUND_TRIP);
        day.agree(terms);
        return declareFlights(day, host, follower);
      }
    } finally {
      LineFolders.delete(folder);
    }
  }

  private static PlanningRoundTrips declareFlights(
      BusyDay day, MeasuredNode host, MeasuredNode follower) {
    Instant start = Instant.now().plus(Duration.ofHours(2)).truncatedTo(ChronoUnit.HOURS);
    for (int i = 0; i < FLIGHTS; i++) {
      JsonNode _ = host.post("notices", flight(i, start));
    }
    double[] verified = new double[FLIGHTS];
    double[] exact = new double[FLIGHTS];
    for (int i = 0; i < FLIGHTS; i++) {
      long expected = day.awaitConflicts() + 1L;
      long startNs = System.nanoTime();
      JsonNode _ = follower.post("notices", flight(i, start));
      verified[i] = roundTripsUntil(() -> follower.recordProgress().waiting() == 0, startNs);
      exact[i] =
          roundTripsUntil(
              () -> exactConflicts(follower) == expected && exactConflicts(host) == expected,
              startNs);
    }
    Arrays.sort(verified);
    Arrays.sort(exact);
    return new PlanningRoundTrips(verified[FLIGHTS / 2], exact[FLIGHTS / 2]);
  }

  private static Map<String, Object> flight(int number, Instant start) {
    Map<String, Object> volume =
        Map.of(
            "outline",
            List.of("46.0 N " + (4 + 2 * number) + ".0 E"),
            "radius",
            "3 NM",
            "floor",
            "FL100",
            "ceiling",
            "FL120",
            "start",
            start.toString(),
            "end",
            start.plus(Duration.ofHours(1)).toString());
    return Map.of("category", LineFolders.CATEGORY, "volumes", List.of(volume));
  }

  private static long exactConflicts(MeasuredNode node) {
    return node.get("conflicts")
        .valueStream()
        .filter(each -> each.path("certainty").asString().equals("EXACT"))
        .count();
  }

  private static double roundTripsUntil(BooleanSupplier condition, long startNs) {
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
        throw new IllegalStateException("the nodes did not reach the expected state");
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return (double) (System.nanoTime() - startNs) / ROUND_TRIP.toNanos();
  }
}
