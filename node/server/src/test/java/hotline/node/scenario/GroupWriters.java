package hotline.node.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.disclosure.Document;
import hotline.line.disclosure.InclusionPromise;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Chain;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Background threads that keep submitting statements to a host of several machines. Each thread has
 * its own chain, signs with North's root key, and submits to whichever machine answers. The index
 * that the host promises for each statement is stored, so that the test can later check it against
 * the record.
 */
public final class GroupWriters {
  private static final int WRITER_COUNT = 2;

  /** The pause between statements and between retries, which leaves CPU time for the machines. */
  private static final long SUBMISSION_PAUSE_NS = 10_000_000;

  /**
   * The interval at which statements are submitted twice: one in this many. The host must promise
   * the same index both times.
   */
  private static final int STATEMENTS_PER_DUPLICATE = 7;

  private final HostGroup host;
  private final HttpPeerTransport transport;
  private final PartyKeys northKeys;
  private final LineId lineId;
  private final List<Thread> writerThreads = new ArrayList<>();

  /**
   * The index in the record that the host has promised for each statement, keyed by statement id.
   */
  private final Map<String, Long> promisedIndexByStatementId = new ConcurrentHashMap<>();

  /** Descriptions of the invalid responses received so far. */
  private final Queue<String> invalidResponses = new ConcurrentLinkedQueue<>();

  private volatile boolean stopped;

  public GroupWriters(HostGroup host, HttpPeerTransport transport) throws IOException {
    this.host = host;
    this.transport = transport;
    this.northKeys = host.northKeys();
    this.lineId = host.lineId();
  }

  public void start() {
    for (int i = 0; i < WRITER_COUNT; i++) {
      writerThreads.add(Thread.ofVirtual().start(this::submitUntilStopped));
    }
  }

  /** Returns the number of statements that have been promised an index. */
  public int promisedStatementCount() {
    return promisedIndexByStatementId.size();
  }

  /** Waits until {@code count} more statements have been acknowledged. */
  public void awaitMoreAcknowledgements(int count) {
    int before = promisedStatementCount();
    host.waitUntil(
        () -> promisedStatementCount() >= before + count, "more statements are acknowledged");
  }

  public void stop() throws InterruptedException {
    stopped = true;
    for (Thread each : writerThreads) {
      each.join();
    }
  }

  private void submitUntilStopped() {
    Chain chain = KillableHost.newNorthRootKeyChain(new SecureRandom());
    @Nullable StatementId previous = null;
    for (long sequence = 0; !stopped; sequence++) {
      Statement next =
          KillableHost.signFillerStatement(northKeys, lineId, chain, sequence, previous);
      while (!stopped && !trySubmit(transport, next)) {
        LockSupport.parkNanos(SUBMISSION_PAUSE_NS);
      }
      LockSupport.parkNanos(SUBMISSION_PAUSE_NS);
      if (sequence % STATEMENTS_PER_DUPLICATE == 0) {
        boolean _ = trySubmit(transport, next);
      }
      previous = next.id();
    }
  }

  private boolean trySubmit(HttpPeerTransport target, Statement statement) {
    try {
      PeerReply answer = target.post(HostGroup.NORTH, Call.STATEMENTS, statement.bytes());
      if (answer.status() == 200) {
        recordPromise(statement, answer.body());
      } else if (answer.status() < 500 && answer.status() != 429) {
        invalidResponses.add(
            answer.status() + ": " + new String(answer.body(), StandardCharsets.UTF_8));
      }
      return answer.status() == 200;
    } catch (IOException e) {
      // It is unknown whether the host recorded the statement, so the caller resubmits the same
      // bytes.
      return false;
    }
  }

  private void recordPromise(Statement statement, byte[] body) {
    if (Document.parse(body) instanceof Decoded.Value<Document>(Document document)
        && document.isSignedBy(northKeys.log().publicKey())
        && InclusionPromise.decode(document.payload())
            instanceof Decoded.Value<InclusionPromise>(InclusionPromise promise)
        && promise.leaf().equals(Merkle.leaf(statement.bytes()))) {
      Long before =
          promisedIndexByStatementId.putIfAbsent(statement.id().toString(), promise.index());
      if (before != null && before != promise.index()) {
        invalidResponses.add(statement.id() + " is promised " + before + " and " + promise.index());
      }
    } else {
      invalidResponses.add("no promise for " + statement.id());
    }
  }

  /** Signs a new statement, and returns an object that submits it to the given machine only. */
  public SingleMachineSubmission newSingleMachineSubmission(String machine) throws IOException {
    Statement statement =
        KillableHost.signFillerStatement(
            northKeys, lineId, KillableHost.newNorthRootKeyChain(new SecureRandom()), 0, null);
    return new SingleMachineSubmission(statement, host.newTransport(machine));
  }

  /** A statement that can be submitted repeatedly, always to the same machine of the host. */
  public final class SingleMachineSubmission implements AutoCloseable {
    private final Statement statement;
    private final HttpPeerTransport machineTransport;

    private SingleMachineSubmission(Statement statement, HttpPeerTransport machineTransport) {
      this.statement = statement;
      this.machineTransport = machineTransport;
    }

    public boolean trySubmit() {
      return GroupWriters.this.trySubmit(machineTransport, statement);
    }

    @Override
    public void close() {
      machineTransport.close();
    }
  }

  /**
   * Asserts that South's copy of the record contains every acknowledged statement exactly once, at
   * the index that the host promised. Also waits until each of the given machines has published all
   * entries.
   */
  public void assertStatementsAreAtPromisedIndexes(List<String> machines) {
    long needed =
        1
            + promisedIndexByStatementId.values().stream()
                .mapToLong(Long::longValue)
                .max()
                .orElse(-1);
    host.waitUntil(
        () -> host.south().api().line().record().size() >= needed,
        "South has all promised entries");
    List<String> recorded = KillableHost.recordedStatementIds(host.south());
    assertThat(recorded).doesNotHaveDuplicates();
    promisedIndexByStatementId.forEach(
        (id, index) -> assertThat(recorded.get(index.intValue())).isEqualTo(id));
    assertThat(invalidResponses).isEmpty();
    for (String each : machines) {
      host.waitUntil(
          () -> host.publishedEntryCount(each) >= recorded.size(),
          each + " has published all entries");
    }
  }
}
