package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.history.ClientOperation;
import hotline.testkit.history.History;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs clients against every node of a line of real processes, while the nodes are killed, paused
 * and partitioned. {@link History#findViolation} then checks what the clients observed. {@code
 * -Dseed=N} selects other faults, and {@code -Dhotline.faults.seconds=N} sets the duration. The
 * history is saved in {@code target/history-SEED.jsonl}.
 */
@LongTest
@RealTime
class LinearizableTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final long FAULT_PHASE_DURATION_S = Long.getLong("hotline.faults.seconds", 30);
  private static final List<String> PARTIES =
      List.of(MultiProcessLine.HOST_PARTY, MultiProcessLine.SOUTH_PARTY, "east");
  private static final int CLIENTS_PER_PARTY = 2;

  /** The maximum time between two faults. */
  private static final long FAULT_INTERVAL_MS_MAX = 3_000;

  private static final long FAULT_DURATION_MS_MAX = 2_500;

  @TempDir Path folder;

  private final Chance chance = Chance.of(SEED);
  private final Queue<ClientOperation> history = new ConcurrentLinkedQueue<>();
  private final long startNs = System.nanoTime();
  private final Instant noticeStartTime =
      Instant.now().truncatedTo(ChronoUnit.HOURS).plus(2, ChronoUnit.HOURS);
  private final Map<Fault, Integer> faultCounts = new EnumMap<>(Fault.class);

  private enum Fault {
    KILL,
    PAUSE,
    CUT_OFF,
    CUT_ONE_WAY
  }

  private long nowUs() {
    return (System.nanoTime() - startNs) / 1_000;
  }

  @Test
  void clientHistoryIsConsistentUnderFaults() throws Exception {
    try (MultiProcessLine line =
        new MultiProcessLine(folder, PARTIES, NodeSubprocess.ProcessSetup.UNCHANGED)) {
      AtomicBoolean keepRunning = new AtomicBoolean(true);
      List<LinearizabilityClient> clients = new ArrayList<>();
      List<Thread> threads = new ArrayList<>();
      for (String party : PARTIES) {
        for (int i = 0; i < CLIENTS_PER_PARTY; i++) {
          Chance clientChance = Chance.of(chance.between(0, Long.MAX_VALUE));
          LinearizabilityClient client =
              new LinearizabilityClient(
                  clients.size(),
                  line.node(party),
                  clientChance,
                  this::nowUs,
                  history,
                  keepRunning::get,
                  noticeStartTime);
          clients.add(client);
          threads.add(Thread.ofVirtual().start(client));
        }
      }
      Iterator<Fault> next = Stream.generate(this::shuffledFaults).flatMap(List::stream).iterator();
      long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(FAULT_PHASE_DURATION_S);
      while (System.nanoTime() < endNs || faultCounts.size() < Fault.values().length) {
        sleepRandomly(FAULT_INTERVAL_MS_MAX);
        injectFault(line, next.next(), chance.pick(PARTIES));
      }
      keepRunning.set(false);
      for (Thread each : threads) {
        each.join();
      }
      long stoppedUs = nowUs();
      awaitConvergence(line);
      System.out.printf("all nodes converged after %.1f s%n", (nowUs() - stoppedUs) / 1e6);
      clients.forEach(LinearizabilityClient::makeFinalReads);
      for (String party : PARTIES) {
        history.addAll(
            RecordCopyReader.readEntriesAsOperations(line.node(party), clients.size(), nowUs()));
      }
      verifyHistory(line);
    }
  }

  /** Returns every kind of fault in random order, so that even a short run contains all of them. */
  private List<Fault> shuffledFaults() {
    List<Fault> remaining = new ArrayList<>(List.of(Fault.values()));
    List<Fault> all = new ArrayList<>();
    while (!remaining.isEmpty()) {
      Fault one = chance.pick(remaining);
      all.add(one);
      remaining.remove(one);
    }
    return all;
  }

  private void sleepRandomly(long msMax) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(chance.between(1, msMax)));
  }

  /** Injects a fault into a node, and repairs it after a random time. */
  private void injectFault(MultiProcessLine line, Fault fault, String party) throws Exception {
    int _ = faultCounts.merge(fault, 1, Integer::sum);
    NodeSubprocess node = line.node(party);
    List<String> others = line.otherParties(party);
    switch (fault) {
      case KILL -> {
        node.kill();
        sleepRandomly(FAULT_DURATION_MS_MAX);
        node.start();
      }
      case PAUSE -> {
        node.pause();
        sleepRandomly(FAULT_DURATION_MS_MAX);
        node.resume();
      }
      case CUT_OFF -> {
        others.forEach(other -> cutConnection(line, party, other));
        others.forEach(other -> cutConnection(line, other, party));
        sleepRandomly(FAULT_DURATION_MS_MAX);
        others.forEach(other -> line.proxy(party, other).restoreConnections());
        others.forEach(other -> line.proxy(other, party).restoreConnections());
      }
      case CUT_ONE_WAY -> {
        String other = chance.pick(others);
        cutConnection(line, party, other);
        sleepRandomly(FAULT_DURATION_MS_MAX);
        line.proxy(party, other).restoreConnections();
      }
    }
  }

  private static void cutConnection(MultiProcessLine line, String from, String to) {
    line.proxy(from, to).cutConnections();
  }

  /** Waits until all outboxes are empty and every node has the whole record on disk. */
  private static void awaitConvergence(MultiProcessLine line) {
    MultiProcessLine.awaitCondition(
        () ->
            PARTIES.stream()
                .allMatch(
                    party -> line.node(party).currentRun().api().line().outbox().waiting() == 0),
        "all outboxes are empty");
    MultiProcessLine.awaitCondition(
        () ->
            PARTIES.stream()
                .allMatch(party ->
                    entryCountOnDisk(line, party) == line.recordSize(MultiProcessLine.HOST_PARTY)),
        "every node has the whole record on disk");
  }

  private static long entryCountOnDisk(MultiProcessLine line, String party) {
    try {
      return RecordCopyReader.checkpointSize(line.node(party));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void verifyHistory(MultiProcessLine line) throws IOException {
    History fullHistory = new History(List.copyOf(history));
    Path file = Path.of("target", "history-" + SEED + ".jsonl").toAbsolutePath();
    Files.createDirectories(file.getParent());
    fullHistory.write(file);
    StringBuilder outcomeCounts = new StringBuilder();
    for (ClientOperation.Outcome outcome : ClientOperation.Outcome.values()) {
      long count =
          fullHistory.ops().stream()
              .filter(op ->
                  op.act() == ClientOperation.OperationType.SAY
                      || op.act() == ClientOperation.OperationType.TAKE)
              .filter(op -> op.outcome() == outcome)
              .count();
      outcomeCounts.append(' ').append(count).append(' ').append(outcome);
    }
    System.out.printf(
        "seed %d: %,d operations; outcomes of submissions:%s; faults %s%n",
        SEED, fullHistory.ops().size(), outcomeCounts, faultCounts);
    assertThat(fullHistory.findViolation())
        .as("-Dseed=%d, the history is in %s%s", SEED, file, line.logTails())
        .isEmpty();
    assertThat(
            fullHistory.ops().stream()
                .filter(op -> op.outcome() == ClientOperation.Outcome.OK)
                .count())
        .as("the number of successful operations")
        .isGreaterThan(500);
  }
}
