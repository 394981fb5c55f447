package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.CallConnection;
import hotline.api.view.CallViews.VoiceCall;
import hotline.line.body.Body;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.text.Sentence;
import hotline.voice.recording.CallProofCheck;
import hotline.voice.recording.RecordingStore;
import hotline.voice.stream.StreamSigner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A test fixture of two nodes, North and South, that can call each other. The nodes use real keys
 * and files, but run on one thread and in simulated time. The link between them can be cut, slowed
 * and tampered with.
 */
final class TestLine {
  static final LineId LINE = LineId.of(new byte[LineId.BYTES]);
  private static final Instant START = Instant.parse("2026-11-22T03:00:00Z");

  final TestNode north;
  final TestNode south;
  final List<Speaker> speakers = new ArrayList<>();
  Duration timeStep = Duration.ofMillis(100);
  Duration roundTrip = Duration.ZERO;
  long bitsPerSecond = Long.MAX_VALUE;
  boolean voiceLinkDown;
  boolean urgentLinkDown;
  boolean deliversNewestStatementFirst;
  boolean losesResponses;
  int largestBatchBytes;
  private long nowNs;

  TestLine(Path folder) {
    north = new TestNode("north", folder);
    south = new TestNode("south", folder);
    north.restart();
    south.restart();
  }

  /** Returns 20 ms of mono Opus whose content identifies the packet. */
  static byte[] opusPacket(int number) {
    return ByteBuffer.allocate(60).put((byte) 0x78).putInt(number).array();
  }

  static StatementId idOf(Reply reply) {
    assertThat(reply.done()).as(reply.toString()).isTrue();
    return StatementId.of(HexFormat.of().parseHex(Objects.requireNonNull(reply.id())));
  }

  /** Places a call from North to South, and returns its id once it is ringing at South. */
  StatementId ring() {
    StatementId id = idOf(north.switchboard.ring("south", "Ann"));
    run(timeStep);
    return id;
  }

  /** Places a call from North to South, answers it at South, and returns its id. */
  StatementId connect() {
    StatementId id = ring();
    assertThat(south.switchboard.answer(id, "duty", "Bo").done()).isTrue();
    run(timeStep);
    return id;
  }

  /**
   * Mutes all speakers, hangs up at North, and waits until both nodes have finished their
   * recordings.
   */
  void hangUp(StatementId id) {
    speakers.forEach(each -> each.muted = true);
    assertThat(north.switchboard.hangUp(id).done()).isTrue();
    runSeconds(2);
  }

  void runSeconds(int seconds) {
    run(Duration.ofSeconds(seconds));
  }

  void run(Duration duration) {
    long endNs = nowNs + duration.toNanos();
    while (nowNs < endNs) {
      nowNs += timeStep.toNanos();
      speakers.forEach(Speaker::sendAndReceiveAudio);
      north.runDueWork();
      south.runDueWork();
      speakers.forEach(Speaker::receiveAudio);
    }
  }

  CallProofCheck.Result verify(byte[] proof) {
    return CallProofCheck.verify(proof, LINE, north::findKey);
  }

  /**
   * A simulated browser that sends audio continuously, and collects the packets that it receives.
   */
  final class Speaker {
    final CallConnection connection;
    final List<CallConnection.Packet> receivedPackets = new ArrayList<>();
    IntFunction<byte[]> packetSource = TestLine::opusPacket;
    boolean muted;
    int sentPacketCount;
    private final long startNs = nowNs;

    Speaker(CallConnection connection) {
      this.connection = connection;
      speakers.add(this);
    }

    /** Returns the numbers that the other party's packets contain, in order of arrival. */
    List<Integer> receivedPacketNumbers() {
      return receivedPackets.stream()
          .filter(each -> !each.own())
          .map(each -> ByteBuffer.wrap(each.opus()).getInt(1))
          .toList();
    }

    private void sendAndReceiveAudio() {
      for (; !muted && sentPacketCount < (nowNs - startNs) / 20_000_000; sentPacketCount++) {
        connection.send(sentPacketCount, packetSource.apply(sentPacketCount));
      }
      receiveAudio();
    }

    private void receiveAudio() {
      try {
        receivedPackets.addAll(connection.receive(Duration.ZERO));
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private final class ManualTask implements CallHost.Task {
    private final Supplier<Duration> iteration;
    private long dueNs;
    private boolean wakeRequested = true;
    private boolean stopped;

    ManualTask(Supplier<Duration> iteration) {
      this.iteration = iteration;
    }

    void runIfDue() {
      if (!stopped && (wakeRequested || nowNs >= dueNs)) {
        wakeRequested = false;
        Duration delay = iteration.get();
        dueNs = nowNs + delay.toNanos();
      }
    }

    @Override
    public void wake() {
      wakeRequested = true;
    }

    @Override
    public void stop() {
      stopped = true;
    }
  }

  /** One party's simulated node, which provides the services that its switchboard needs. */
  final class TestNode implements CallHost {
    final String party;
    final Path recordingsFolder;
    final SigningKey key;

    /** The statements that this node has sent or received. */
    final List<Statement> urgentStatements = new ArrayList<>();

    Switchboard switchboard;
    Mode mode = Mode.LIVE;
    RecordingStore.Quota quota = new RecordingStore.Quota(Long.MAX_VALUE, 0);
    Optional<Sentence> storageWarning = Optional.empty();
    UnaryOperator<byte[]> tamperWithBatch = UnaryOperator.identity();

    /** The status with which this node refuses every batch, or 0 if it handles them. */
    int forcedStatus;

    boolean allowsDeletion;
    int batchesPosted;
    private final Deque<Statement> undeliveredStatements = new ArrayDeque<>();
    private final List<ManualTask> tasks = new ArrayList<>();

    TestNode(String party, Path folder) {
      this.party = party;
      byte[] seed = new byte[SigningKey.SEED_BYTES];
      Arrays.fill(seed, (byte) party.charAt(0));
      key = SigningKey.fromSeed(seed);
      try {
        recordingsFolder = Files.createDirectories(folder.resolve(party)).resolve("calls");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      switchboard = new Switchboard(this, new RecordingStore(recordingsFolder, quota));
    }

    /** Simulates a crash and restart, by replacing the switchboard without shutting it down. */
    void restart() {
      tasks.clear();
      switchboard = new Switchboard(this, new RecordingStore(recordingsFolder, quota));
      switchboard.restore(List.copyOf(urgentStatements));
      switchboard.start();
    }

    Speaker join(StatementId id, String name) {
      return new Speaker(switchboard.join(id, "duty", "officer", name, "page-" + name, null));
    }

    VoiceCall findCall(StatementId id) {
      return switchboard.archive().find(id).orElseThrow();
    }

    private TestNode otherNode() {
      return party.equals("north") ? south : north;
    }

    private void accept(Statement statement) {
      urgentStatements.add(statement);
      switchboard.onStatement(statement, () -> false);
    }

    private void runDueWork() {
      while (!urgentLinkDown && !undeliveredStatements.isEmpty()) {
        accept(
            deliversNewestStatementFirst
                ? undeliveredStatements.removeLast()
                : undeliveredStatements.removeFirst());
      }
      List.copyOf(tasks).forEach(ManualTask::runIfDue);
    }

    @Override
    public Identity identity() {
      return new Identity(LINE, party, "a", mode, key);
    }

    @Override
    public Instant now() {
      return START.plusNanos(nowNs);
    }

    @Override
    public long nanoTime() {
      return nowNs;
    }

    @Override
    public Task startTask(String name, Supplier<Duration> iteration) {
      ManualTask task = new ManualTask(iteration);
      tasks.add(task);
      return task;
    }

    @Override
    public Reply submitUrgent(Body body) {
      Chain chain = new Chain(party, "a", Incarnation.of(new byte[Incarnation.BYTES]), Lane.URGENT);
      long timeUs = now().toEpochMilli() * 1_000;
      Header header =
          new Header(
              LINE,
              chain,
              urgentStatements.size(),
              null,
              null,
              null,
              mode,
              body.kind().code(),
              timeUs);
      Statement statement = Statements.sign(key, header, body.content());
      accept(statement);
      otherNode().undeliveredStatements.add(statement);
      return Reply.queued(statement.id().toString(), true, Sentence.EMPTY);
    }

    @Override
    public Response post(String to, byte[] batch) throws IOException {
      if (voiceLinkDown) {
        throw new IOException("the link is down");
      }
      batchesPosted++;
      largestBatchBytes = Math.max(largestBatchBytes, batch.length);
      // The 400 bytes represent the HTTP headers of the request and the response.
      nowNs += roundTrip.toNanos() + (batch.length + 400) * 8_000_000_000L / bitsPerSecond;
      if (otherNode().forcedStatus != 0) {
        return new Response(otherNode().forcedStatus, new byte[0]);
      }
      Response response = otherNode().switchboard.receive(tamperWithBatch.apply(batch));
      if (losesResponses) {
        throw new IOException("the response was lost");
      }
      return response;
    }

    @Override
    public Optional<PublicKey> findKey(StreamSigner signer) {
      return Optional.of(signer.party().equals(party) ? this : otherNode())
          .filter(node -> node.party.equals(signer.party()) && signer.node().equals("a"))
          .map(node -> node.key.publicKey());
    }

    @Override
    public boolean isParty(String name) {
      return name.equals("north") || name.equals("south");
    }

    @Override
    public Optional<String> telephone(String name) {
      return Optional.of("+41 44 000 00 00");
    }

    @Override
    public List<Statement> findMessageWithReplies(StatementId id) {
      return urgentStatements.stream().dropWhile(each -> !each.id().equals(id)).toList();
    }

    @Override
    public boolean mayDeleteRecording(Instant from, Instant to, List<String> incidents) {
      return allowsDeletion && incidents.isEmpty();
    }

    @Override
    public void onCallChanged() {}

    @Override
    public void setStorageWarning(Optional<Sentence> warning) {
      storageWarning = warning;
    }
  }
}
