package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.node.scenario.Waiting;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.link.SimulatedLink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs pairs of real nodes with mutual TLS over slow links. The tests check what arrives and count
 * bytes; the benchmark {@code hotline.bench.Links} measures the times.
 */
@LongTest
@RealTime
class SlowLinkTest {
  private static final List<String> PARTIES = List.of(NORTH, SOUTH);
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(90);
  private static final int MAX_IDLE_BYTES_PER_MINUTE = 15_000;

  @TempDir Path folder;

  private interface Scenario {
    void run(TlsNodePair pair, SimulatedLink link) throws IOException;
  }

  /**
   * Runs all scenarios concurrently, because they spend most of their time waiting for their slow
   * links. Their lines are set up one at a time.
   */
  @Test
  void nodesWorkOverSlowLinks() throws IOException, InterruptedException, ExecutionException {
    List<Scenario> scenarios =
        List.of(
            SlowLinkTest::checkIdleByteBudget,
            SlowLinkTest::checkCatchUpWithProgressWarning,
            SlowLinkTest::checkStopAfterConnectionResetWithLongRoundTrip,
            SlowLinkTest::checkStopAfterConnectionResetAtLowestRate);
    Object setupLock = new Object();
    List<Future<Boolean>> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Scenario scenario : scenarios) {
        Path data = folder.resolve("line" + results.size());
        results.add(threads.submit(() -> runScenario(scenario, data, setupLock)));
      }
    }
    for (Future<Boolean> result : results) {
      Boolean _ = result.get();
    }
  }

  private static boolean runScenario(Scenario scenario, Path data, Object setupLock)
      throws IOException {
    try (SimulatedLink link = new SimulatedLink();
        TlsNodePair pair = new TlsNodePair(data)) {
      synchronized (setupLock) {
        pair.routeThrough(link)
            .start()
            .agreeOnTerms()
            .waitUntil(() -> areAllStatementsRecordedAndConfirmed(pair), "the line is settled");
      }
      scenario.run(pair, link);
      return true;
    }
  }

  private static void checkStopAfterConnectionResetWithLongRoundTrip(
      TlsNodePair pair, SimulatedLink link) {
    link.setRoundTripTime(Duration.ofSeconds(2));
    checkStopAfterConnectionReset(pair, link);
    waitUntil(
        pair,
        () ->
            pair.api(NORTH).line().parties().stream()
                .map(Views.PartyStatus::slowRoundTripMs)
                .anyMatch(shown -> shown != null && shown >= 2_000),
        "the round trip is shown");
  }

  private static void checkStopAfterConnectionResetAtLowestRate(
      TlsNodePair pair, SimulatedLink link) {
    link.setBitsPerSecond(9_600);
    checkStopAfterConnectionReset(pair, link);
  }

  private static void checkStopAfterConnectionReset(TlsNodePair pair, SimulatedLink link) {
    link.resetConnections();
    for (String party : PARTIES) {
      TlsNodePair.assertSucceeded(
          pair.api(party).submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)));
    }
    for (String party : PARTIES) {
      waitUntil(pair, () -> !pair.api(party).messages().alarms().isEmpty(), "STOP at " + party);
    }
    waitUntil(
        pair,
        () ->
            pair.hasNoWarning(NORTH, "not-reachable-south")
                && pair.hasNoWarning(SOUTH, "not-reachable-north"),
        "both parties are reachable");
  }

  /**
   * Checks that a follower catches up with the host and shows a warning meanwhile. Transferring the
   * backlog of about 160 KB takes twice the time after which the warning is raised.
   */
  private static void checkCatchUpWithProgressWarning(TlsNodePair pair, SimulatedLink link) {
    link.setDown(true);
    long target = recordSize(pair, NORTH) + 300;
    List<Request> texts = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      texts.add(MessageRequest.Send.toAll(MessageKind.TEXT, i + " patrol".repeat(36), "en"));
    }
    pair.api(NORTH).submitAll(texts).forEach(TlsNodePair::assertSucceeded);
    waitUntil(pair, () -> recordSize(pair, NORTH) >= target, "the host has recorded the backlog");
    link.resetConnections();
    link.setBitsPerSecond(64_000);
    link.setDown(false);
    Set<String> warnings = new HashSet<>();
    waitUntil(
        pair,
        () -> {
          pair.api(SOUTH).line().troubles().forEach(each -> warnings.add(each.code()));
          return recordSize(pair, SOUTH) >= target;
        },
        "the follower has caught up");
    assertThat(warnings).contains("catching-up");
    waitUntil(
        pair,
        () -> pair.hasNoWarning(SOUTH, "catching-up") && pair.hasNoWarning(NORTH, "behind-south"),
        "the warnings have ended");
  }

  /**
   * Checks that an idle line transmits fewer than the allowed number of bytes per minute. The count
   * is divided by the actual elapsed time, so a slow machine does not fail the check. The first
   * seconds are not counted, because the nodes are still opening spare connections.
   */
  private static void checkIdleByteBudget(TlsNodePair pair, SimulatedLink link) {
    stayIdleFor(pair, Duration.ofSeconds(12));
    long startNs = System.nanoTime();
    long before = link.transmittedBytes();
    stayIdleFor(pair, Duration.ofSeconds(36));
    long bytes = link.transmittedBytes() - before;
    long perMinute = bytes * Duration.ofMinutes(1).toNanos() / (System.nanoTime() - startNs);
    assertThat(perMinute).as("bytes a minute").isPositive().isLessThan(MAX_IDLE_BYTES_PER_MINUTE);
  }

  private static void stayIdleFor(TlsNodePair pair, Duration period) {
    long startNs = System.nanoTime();
    waitUntil(pair, () -> System.nanoTime() - startNs > period.toNanos(), "the period has passed");
  }

  private static boolean areAllStatementsRecordedAndConfirmed(TlsNodePair pair) {
    Views.Line north = pair.api(NORTH).line();
    Views.Line south = pair.api(SOUTH).line();
    return north.outbox().waiting() + south.outbox().waiting() == 0
        && north.record().confirmedSize() == north.record().size()
        && south.record().confirmedSize() == north.record().size();
  }

  private static long recordSize(TlsNodePair pair, String party) {
    return pair.api(party).line().record().size();
  }

  private static void waitUntil(TlsNodePair pair, BooleanSupplier condition, String description) {
    Waiting.until(condition, description, WAIT_TIMEOUT, pair.nodes);
  }
}
