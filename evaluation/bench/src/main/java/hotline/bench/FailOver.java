package hotline.bench;

import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.wiring.HostMachine;
import hotline.node.wiring.Node;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Measures failover of a host with three machines, each a separate process. The leader is killed
 * repeatedly while a client submits statements one at a time. Reports the longest call, the number
 * of failed attempts, and whether every acknowledged statement reached the follower's record.
 */
final class FailOver {
  private static final int DEFAULT_ROUNDS = 10;
  private static final long ROUND_INTERVAL_NS = TimeUnit.SECONDS.toNanos(3);

  private FailOver() {}

  /** Runs one machine of the host until its standard input is closed. */
  static final class Machine {
    private Machine() {}

    /**
     * Starts one machine of the replicated host. The only argument is the machine's data folder.
     */
    public static void main(String[] arguments) throws IOException {
      Path data = Path.of(arguments[0]);
      NodeConfig config = NodeConfigFile.readFrom(data).toNodeConfig(data);
      AutoCloseable _ =
          config.node().equals(ReplicatedHost.NODE_MACHINE)
              ? Node.start(config)
              : HostMachine.start(config);
      System.out.println("READY");
      while (System.in.read() >= 0) {
        // Wait for the end of input.
      }
      Runtime.getRuntime().halt(0);
    }
  }

  /**
   * Runs the failover benchmark. The optional argument is the number of times to kill the leader;
   * the default is 10.
   */
  public static void main(String[] arguments) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : DEFAULT_ROUNDS;
    Path folder = Files.createTempDirectory("hotline-fail-over");
    try (ReplicatedHost host = new ReplicatedHost(folder);
        HttpPeerTransport transport = host.openTransport()) {
      host.startAllMachines();
      RetryingClient client = new RetryingClient(transport, host.northKeys(), host.lineId());
      Thread writer = Thread.ofPlatform().start(client);
      List<Long> longestCallsNs = new ArrayList<>();
      for (int round = 0; round < rounds; round++) {
        LockSupport.parkNanos(ROUND_INTERVAL_NS);
        String leader = host.awaitLeader();
        client.longestCallNs = 0;
        long before = client.recordedCount;
        host.killMachine(leader);
        while (client.recordedCount < before + 100) {
          LockSupport.parkNanos(1_000_000);
        }
        longestCallsNs.add(client.longestCallNs);
        System.out.printf(
            "round %d: %s killed, longest call %d ms%n",
            round + 1, leader, client.longestCallNs / 1_000_000);
        host.startMachine(leader);
      }
      client.stopped = true;
      writer.join();
      Percentiles percentiles =
          new Percentiles(longestCallsNs.stream().mapToLong(each -> each).toArray());
      System.out.printf(
          "fail-over: median %.0f ms, longest %.0f ms%n", percentiles.p50Ms(), percentiles.p99Ms());
      System.out.printf(
          "%d statements recorded, %d attempts refused or unanswered%n",
          client.recordedCount, client.retryCount.get());
      System.out.printf(
          "%d acknowledged statements lost%n", host.countMissingStatements(client.recordedIds));
    }
  }

  /** Submits statements one at a time, retrying each until the host records it. */
  private static final class RetryingClient implements Runnable {
    private final HttpPeerTransport transport;
    private final PartyKeys keys;
    private final LineId line;
    final List<String> recordedIds = new ArrayList<>();
    volatile boolean stopped;
    volatile long longestCallNs;
    volatile long recordedCount;
    final AtomicLong retryCount = new AtomicLong();

    RetryingClient(HttpPeerTransport transport, PartyKeys keys, LineId line) {
      this.transport = transport;
      this.keys = keys;
      this.line = line;
    }

    @Override
    public void run() {
      SecureRandom random = new SecureRandom();
      Chain chain =
          new Chain(
              "north", "root", new Incarnation(random.nextLong(), random.nextLong()), Lane.ROUTINE);
      StatementId previous = null;
      for (int i = 0; !stopped; i++) {
        Statement next = signStatement(chain, i, previous);
        long startNs = System.nanoTime();
        while (!stopped && !trySubmit(next)) {
          long _ = retryCount.incrementAndGet();
          LockSupport.parkNanos(1_000_000);
        }
        longestCallNs = Math.max(longestCallNs, System.nanoTime() - startNs);
        previous = next.id();
      }
    }

    private boolean trySubmit(Statement statement) {
      try {
        if (transport.post("north", Call.STATEMENTS, statement.bytes()).status() != 200) {
          return false;
        }
      } catch (IOException e) {
        return false;
      }
      recordedIds.add(statement.id().toString());
      recordedCount = recordedIds.size();
      return true;
    }

    private Statement signStatement(Chain chain, int sequence, @Nullable StatementId previous) {
      boolean isBegin = sequence == 0;
      Header header =
          new Header(
              line,
              chain,
              sequence,
              previous,
              null,
              null,
              Mode.TEST,
              (isBegin ? Kind.BEGIN : Kind.TERMS_REFUSE).code(),
              1_000_000L + sequence);
      return Statements.sign(
          keys.root(),
          header,
          isBegin
              ? new ChainBody.Begin(List.of(), Optional.empty()).content()
              : new TermsBody.Refuse(Merkle.EMPTY_ROOT, "no").content());
    }
  }
}
