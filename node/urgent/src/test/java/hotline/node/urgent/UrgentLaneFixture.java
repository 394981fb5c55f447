package hotline.node.urgent;

import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.party.PartyTerms;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.record.cbor.CborMap;
import hotline.record.merkle.Merkle;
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
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * A fixture that runs North's {@link UrgentLane}, which sends and receives urgent messages, without
 * a node or a record. The test acts as the other parties.
 */
final class UrgentLaneFixture implements UrgentLane.LaneContext, AutoCloseable {
  private static final LineId LINE_ID = new LineId(Merkle.plain(new byte[] {1}));

  private final SecureRandom random = new SecureRandom();
  private final Map<String, SigningKey> keyByParty = new ConcurrentHashMap<>();
  private final Map<String, Long> lastSequenceByParty = new ConcurrentHashMap<>();
  private final Warnings warnings = new Warnings(InstantSource.system(), () -> {});
  final UrgentLane lane;
  final List<String> promptReceipts = new CopyOnWriteArrayList<>();

  /** How far the other parties' clocks are ahead of North's when they sign. */
  Duration trueClockOffset = Duration.ZERO;

  /** The mode in which the other parties sign. */
  Mode signingMode = Mode.LIVE;

  /** How far North believes those clocks to be ahead. */
  volatile Duration knownClockOffset = Duration.ZERO;

  /**
   * Opens North's urgent lane with its file in {@code folder}. The function {@code southResponder}
   * supplies the reply to each statement that is sent to South.
   */
  UrgentLaneFixture(Path folder, Function<Statement, Optional<PeerReply>> southResponder)
      throws IOException {
    for (String party : List.of("north", "south", "east")) {
      keyByParty.put(party, SigningKey.generate(random));
    }
    lane =
        UrgentLane.open(
            folder.resolve("urgent"),
            new UrgentLane.Identity(
                LINE_ID, "north", "a", Mode.LIVE, signingKeyOf("north"), Set.of("south")),
            this,
            InstantSource.system(),
            random,
            new SouthTransport(southResponder),
            _ -> {
              throw new IOException("the host is gone");
            });
  }

  private SigningKey signingKeyOf(String party) {
    return Optional.ofNullable(keyByParty.get(party)).orElseThrow();
  }

  /**
   * A fake transport to South. If the function returns no reply for a statement, the call fails as
   * if South were unreachable.
   */
  private record SouthTransport(Function<Statement, Optional<PeerReply>> south)
      implements PeerTransport {
    @Override
    public PeerReply post(String party, Call call, byte[] body) throws IOException {
      if (!(Statements.parse(body) instanceof Statement statement)) {
        throw new IOException("no statement");
      }
      return south.apply(statement).orElseThrow(() -> new IOException("no way to " + party));
    }

    @Override
    public PeerReply readFile(String party, Log log, String path, int bytesMax) throws IOException {
      throw new IOException("nobody asked");
    }

    @Override
    public void close() {}
  }

  /** Signs the next urgent statement of a party. */
  Statement signNextStatement(String party, Body body) {
    long sequence = lastSequenceByParty.merge(party, 1L, Long::sum);
    return sign(party, sequence, body);
  }

  /**
   * Signs an urgent statement with the given sequence number. Key statements use the chain of the
   * party's root key.
   */
  Statement sign(String party, long sequence, Body body) {
    return sign(party, sequence, body, body.content());
  }

  /** Signs a statement of the body's kind that has other content. */
  Statement sign(String party, long sequence, Body body, CborMap content) {
    String node = body instanceof KeyBody ? PartyTerms.ROOT_NODE : "a";
    Header header =
        new Header(
            LINE_ID,
            new Chain(party, node, new Incarnation(7, 7), Lane.URGENT),
            sequence,
            null,
            null,
            null,
            signingMode,
            body.kind().code(),
            ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now().plus(trueClockOffset)));
    return Statements.sign(signingKeyOf(party), header, content);
  }

  static MessageBody.Message stopBody() {
    return MessageBody.Message.withoutContent(Kind.STOP);
  }

  static MessageBody.Delivered deliveryReceiptBody(int messageNumber) {
    return new MessageBody.Delivered(
        StatementId.of(
            Merkle.plain(new byte[] {(byte) messageNumber, (byte) (messageNumber >> 8)}).bytes()));
  }

  int deliverAndGetStatus(Statement statement) {
    return lane.receive(statement.bytes()).status();
  }

  @Override
  public Optional<PublicKey> signingKeyOf(Statement statement) {
    return Optional.ofNullable(keyByParty.get(statement.header().chain().party()))
        .map(SigningKey::publicKey);
  }

  @Override
  public boolean isRevoked(Statement statement) {
    return false;
  }

  @Override
  public boolean isParty(String name) {
    return keyByParty.containsKey(name);
  }

  @Override
  public boolean areAllKeysKnown() {
    return true;
  }

  @Override
  public void indexAndApplyStatement(Statement statement) {}

  @Override
  public boolean isRecorded(StatementId id) {
    return false;
  }

  @Override
  public boolean isAddressedTo(String party, String sender, MessageBody.Message message) {
    return true;
  }

  @Override
  public void onStatementArrived(Statement statement) {}

  @Override
  public Duration clockOffset(String party) {
    return knownClockOffset;
  }

  @Override
  public void onLaneStateChanged() {}

  @Override
  public void onPromptReceipt(String party) {
    promptReceipts.add(party);
  }

  @Override
  public Warnings warnings() {
    return warnings;
  }

  /** Returns real threads whose {@code nanoTime} never advances. */
  @Override
  public Threads threads() {
    return new Threads() {
      @Override
      public Loop newLoop(String name, Duration gather, Loop.IterationTask round) {
        return Threads.system().newLoop(name, gather, round);
      }

      @Override
      public Loop newDiskWriterLoop(String name, Duration gather, Loop.IterationTask round) {
        return Threads.system().newDiskWriterLoop(name, gather, round);
      }

      @Override
      public long nanoTime() {
        return 0;
      }

      @Override
      public Duration allowedBlockingTime(Duration max) {
        return max;
      }
    };
  }

  @Override
  public void close() throws IOException {
    lane.close();
  }
}
