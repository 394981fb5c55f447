package hotline.bench;

import static hotline.bench.LoopbackLine.NORTH;
import static hotline.bench.LoopbackLine.SOUTH;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.api.view.Views;
import hotline.record.tiles.LogStore;
import hotline.testkit.link.SimulatedLink;
import hotline.testkit.link.TcpRelay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Runs two new nodes on a simulated network link, for {@link Links}. North is the host. Measured
 * times are in seconds, and are infinite if the awaited event did not occur.
 */
final class LinkedNodePair implements AutoCloseable {
  static final List<String> PARTIES = List.of(NORTH, SOUTH);

  private static final double TIMEOUT_S = 45;
  private static final long POLL_INTERVAL_NS = 2_000_000;

  final SimulatedLink link = new SimulatedLink();
  private final Path folder = Files.createTempDirectory("hotline-links");
  private final LoopbackLine line = LoopbackLine.open(folder, link);
  private final ExecutorService requestExecutor = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * The codes of all warnings that either node showed while the benchmark was waiting for an event.
   */
  final Set<String> seenWarningCodes = ConcurrentHashMap.newKeySet();

  LinkedNodePair() throws IOException {
    for (String party : PARTIES) {
      LoopbackLine.await(() ->
          api(party).terms().currentTerms().stream()
              .anyMatch(terms -> terms.state() == TermsState.IN_FORCE));
      submit(party, new StatusRequest.State(PartyState.IN_FORCE, null, null, "")).join();
    }
    // The first STOP in each direction loads the classes that handle it.
    for (String party : PARTIES) {
      double _ = measureStopDelayS(party);
    }
    LoopbackLine.await(this::isSettled);
    seenWarningCodes.clear();
  }

  static String otherParty(String party) {
    return party.equals(NORTH) ? SOUTH : NORTH;
  }

  LineApi api(String party) {
    return line.node(party).api();
  }

  TcpRelay relayTo(String party) {
    return line.relayTo(party);
  }

  /** Submits a request in the background. The result fails if the request is refused. */
  CompletableFuture<Void> submit(String party, Request request) {
    return CompletableFuture.runAsync(
        () -> LoopbackLine.requireDone(api(party).submit(request)), requestExecutor);
  }

  /**
   * Sends a STOP without text, and returns the number of seconds until the other party's node
   * raises the alarm.
   */
  double measureStopDelayS(String from) {
    return secondsUntil(sendStop(from));
  }

  /**
   * Sends a STOP without text, and returns a condition that is true once the other party's alarm is
   * raised.
   */
  BooleanSupplier sendStop(String from) {
    LineApi receiver = api(otherParty(from));
    int before = receiver.messages().alarms().size();
    var _ = submit(from, MessageRequest.Send.toAll(MessageKind.STOP, null, null));
    return () -> receiver.messages().alarms().size() > before;
  }

  /**
   * Takes the link down, and makes North record 300 short text messages that South has to fetch
   * afterwards.
   */
  void buildBacklog() {
    link.setDown(true);
    recordTextMessages();
    link.resetConnections();
  }

  /** Makes North send 300 short text messages, and waits until its record contains them. */
  void recordTextMessages() {
    long target = recordSize(NORTH) + 300;
    for (long i = recordSize(NORTH); i < target; i++) {
      String text = "Patrol " + i + " will enter the east zone at FL310 in ten minutes.";
      var _ = submit(NORTH, MessageRequest.Send.toAll(MessageKind.TEXT, text, "en"));
    }
    LoopbackLine.await(() -> recordSize(NORTH) >= target);
  }

  long recordSize(String party) {
    return api(party).line().record().size();
  }

  /**
   * Stops South's node, and returns the total size in bytes of its record entries from index {@code
   * from}, inclusive, to {@code to}, exclusive.
   */
  long stopSouthAndSumEntryBytes(long from, long to) throws IOException {
    line.stopNode(SOUTH);
    long bytes = 0;
    try (LogStore entries = LogStore.open(folder.resolve(SOUTH).resolve("record"))) {
      for (long index = from; index < to; index++) {
        bytes += entries.entry(index).length;
      }
    }
    return bytes;
  }

  /** Returns whether both nodes have the same confirmed record and empty outboxes. */
  boolean isSettled() {
    Views.Line north = api(NORTH).line();
    Views.Line south = api(SOUTH).line();
    return north.outbox().waiting() + south.outbox().waiting() == 0
        && north.record().root().equals(south.record().root())
        && north.record().confirmedSize() == north.record().size()
        && south.record().confirmedSize() == south.record().size();
  }

  boolean reportsPeerUnreachable(String party) {
    return api(party).line().troubles().stream()
        .anyMatch(warning -> warning.code().startsWith("not-reachable-"));
  }

  boolean wasAnyPeerReportedUnreachable() {
    return seenWarningCodes.stream().anyMatch(code -> code.startsWith("not-reachable-"));
  }

  double secondsUntil(BooleanSupplier condition) {
    return secondsUntil(condition, TIMEOUT_S);
  }

  /**
   * Waits for the given number of seconds, and meanwhile collects the codes of the warnings that
   * the nodes show.
   */
  void collectWarningsFor(double seconds) {
    double _ = secondsUntil(() -> false, seconds);
  }

  private double secondsUntil(BooleanSupplier condition, double timeoutS) {
    long startNs = System.nanoTime();
    for (int round = 1; secondsSince(startNs) < timeoutS; round++) {
      if (condition.getAsBoolean()) {
        return secondsSince(startNs);
      }
      if (round % 50 == 0) {
        for (String party : PARTIES) {
          api(party).line().troubles().forEach(warning -> seenWarningCodes.add(warning.code()));
        }
      }
      LockSupport.parkNanos(POLL_INTERVAL_NS);
    }
    return Double.POSITIVE_INFINITY;
  }

  static double secondsSince(long startNs) {
    return (System.nanoTime() - startNs) / 1e9;
  }

  @Override
  public void close() throws IOException {
    link.close();
    line.close();
    requestExecutor.shutdownNow();
    Load.deleteRecursively(folder);
  }
}
