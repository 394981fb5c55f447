package hotline.node.urgent;

import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.outbox.Submitter;
import hotline.node.peer.PeerAnswers;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's end of the urgent lane. Thread-safe.
 *
 * <p>A warning comes before the disk: a message that cannot be kept is sent, shown and alarmed all
 * the same, and said to be not kept; only then are 204 and DELIVERED withheld.
 */
public final class UrgentLane implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(UrgentLane.class);

  /** The code by which a peer is told that it was heard, and not kept. */
  static final String NOT_KEPT = "disk";

  private static final String TROUBLE = "urgent-not-kept";

  /** The lane's access to the rest of the node. */
  public interface LaneContext {
    /** The key by which this statement's chain is to be signed, if it is known. */
    Optional<PublicKey> key(Statement statement);

    /** Whether its party has ended the key that it names. */
    boolean isRevoked(Statement statement);

    /** Whether a name is a party of the line now: whom urgent words are sent to. */
    boolean isParty(String name);

    /** Whether a key that is not known here cannot count; it may while there is no record. */
    boolean knowsAllKeys();

    /** Applies a verified key statement. */
    void learn(Statement statement);

    /** Whether the statement is in the verified record. */
    boolean isRecorded(StatementId id);

    /** Whether a message is meant for this party. */
    boolean isForUs(String sender, MessageBody.Message message);

    /** Another party's statement came, for the first time. */
    void arrived(Statement statement);

    /** How far the party's clock is ahead of this node's, as far as that is known. */
    Duration ahead(String party);

    /** Something else came or went; those who watch are told. */
    void changed();

    /** Where people are told what is wrong. */
    Warnings warnings();

    /** The threads. */
    Threads threads();
  }

  /** A sent statement, and whether it is on this node's disk. */
  public record Sent(Statement statement, boolean kept) {}

  /**
   * The node that owns the lane.
   *
   * @param peers all nodes with an address; only parties get messages
   */
  public record Identity(
      LineId line, String party, String node, Mode mode, Signer signer, Set<String> peers) {
    public Identity {
      peers = Set.copyOf(peers);
    }
  }

  /** A party's receipt or answer. */
  public record Replied(Statement statement, MessageBody.Reply reply) {}

  /** A statement of another party, and how it came. */
  public record Arrived(
      Statement statement, Body body, Instant at, boolean late, boolean byRecord) {}

  private final Identity self;
  private final LaneContext around;
  private final InstantSource clock;
  private final UrgentStore store;
  private final Incarnation incarnation;
  private final UrgentAdmission door;
  private final PeerTransport transport;
  private final List<UrgentSender> senders = new CopyOnWriteArrayList<>();
  private final UrgentRecorder recorder;
  private volatile boolean diskFails;

  /** The next sequence; guarded by this. */
  private long sequence;

  private final Replies replies;
  private final OpenAlarms open;

  private UrgentLane(
      Identity self,
      LaneContext around,
      InstantSource clock,
      SecureRandom random,
      UrgentStore store,
      PeerTransport transport,
      Submitter submitter) {
    this.self = self;
    this.around = around;
    this.clock = clock;
    this.store = store;
    this.transport = transport;
    this.open = store.open;
    this.replies = store.replies;
    this.door = new UrgentAdmission(self, around);
    byte[] name = new byte[Incarnation.BYTES];
    random.nextBytes(name);
    this.incarnation = Incarnation.of(name);
    for (String peer : self.peers()) {
      senders.add(new UrgentSender(peer, store, transport, clock, around, open));
    }
    this.recorder = new UrgentRecorder(self, store, submitter, around, this::keepAll);
    for (Statement each : store.own()) {
      if (decode(each).orElse(null) instanceof MessageBody.Delivered(StatementId message)) {
        replies.confirms(message);
      }
      learn(each);
      open.said(each);
    }
    for (UrgentStore.Received each : store.received()) {
      learn(each.statement());
      open.comes(each);
    }
  }

  /** Messages of which somebody may still have to be told. */
  public OpenAlarms open() {
    return open;
  }

  private void learn(Statement statement) {
    replies.keep(statement);
    around.learn(statement);
  }

  /** The receipts and answers of a message, recorded or not, oldest first. */
  public List<Replied> replies(StatementId message) {
    return replies.of(message);
  }

  /** Opens the lane's file in {@code path} and begins to send undelivered statements. */
  public static UrgentLane open(
      Path path,
      Identity self,
      LaneContext around,
      InstantSource clock,
      SecureRandom random,
      PeerTransport transport,
      Submitter submitter)
      throws IOException {
    UrgentStore store = UrgentStore.open(path, clock.instant(), around.warnings());
    return new UrgentLane(self, around, clock, random, store, transport, submitter);
  }

  /** Starts its threads; sends the statements that the last stop held back. */
  public void start() {
    senders.forEach(UrgentSender::start);
    recorder.start();
    store.received().forEach(each -> confirm(each.statement()));
  }

  /** Begins to send to a peer that had no address at the start. Once for each peer. */
  public void addPeer(String peer) {
    UrgentSender sender = new UrgentSender(peer, store, transport, clock, around, open);
    senders.add(sender);
    sender.start();
  }

  /** Signs and sends; on its way to every peer, and on disk if that is possible. */
  public Sent say(Body body) {
    return say(body, null);
  }

  /** The same, with an officer's signature over it inside, if there is one. */
  public Sent say(Body body, @Nullable Officer officer) {
    Statement statement;
    synchronized (this) {
      Header header =
          new Header(
              self.line(),
              new Chain(self.party(), self.node(), incarnation, Lane.URGENT),
              sequence,
              null,
              null,
              null,
              self.mode(),
              body.kind().code(),
              Math.max(Micros.of(clock.instant()), officer == null ? 0 : officer.timeUs()));
      // Each start has its own incarnation: if a full disk loses a statement, no other is ever
      // signed with its number.
      statement = Statements.sign(self.signer(), header, body.content(), officer);
      sequence++;
      store.say(statement);
    }
    return sent(statement);
  }

  /** Sends a checked statement of this lane that another key of this party has signed elsewhere. */
  public Sent tell(Statement statement) {
    store.say(statement);
    return sent(statement);
  }

  /** It is under way before the disk has it; said is how that went. */
  private Sent sent(Statement statement) {
    learn(statement);
    open.said(statement);
    senders.forEach(UrgentSender::wake);
    boolean kept = store.isKept(statement.id());
    if (!kept) {
      notKept();
    }
    recorder.wake();
    around.changed();
    return new Sent(statement, kept);
  }

  private void notKept() {
    diskFails = true;
    around.warnings().raise(TROUBLE, Sentence.of("warning.urgent-not-kept"));
  }

  /** Retries failed writes, and confirms those that succeed. */
  private void keepAll() {
    store.tidy();
    if (!diskFails) {
      return;
    }
    diskFails = false;
    if (store.keepAll()) {
      around.warnings().over(TROUBLE);
      store.received().forEach(each -> confirm(each.statement()));
    } else {
      diskFails = true;
    }
  }

  /** Answers a peer that brings an urgent statement: 204 once it is on disk here. */
  public PeerReply receive(byte[] body) {
    if (!(Statements.parse(body) instanceof Statement statement)) {
      return PeerAnswers.problem(422, "malformed", "This is not a statement.");
    }
    Optional<PeerReply> refusal = door.turnsAway(statement);
    if (refusal.isEmpty() && store.received(statement.id()).isEmpty()) {
      refusal = door.count(statement);
    }
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return take(statement, false)
        ? PeerReply.empty(204)
        : PeerAnswers.problem(
            503, NOT_KEPT, "The other node has it and shows it, but cannot write to its disk.");
  }

  /** Takes note of an urgent statement that the verified record has. */
  public void onRecorded(Statement statement) {
    if (statement.header().chain().party().equals(self.party())) {
      store.settle(statement.id());
    } else {
      boolean _ = take(statement, true);
    }
  }

  /** Shows it if it is new, then keeps it; whether it is on disk. */
  private boolean take(Statement statement, boolean byRecord) {
    Instant now = clock.instant();
    Duration ahead = around.ahead(statement.header().chain().party());
    boolean late = LateRule.isLate(UrgentAdmission.saidUs(statement), now, ahead);
    UrgentStore.Received received = new UrgentStore.Received(statement, now, late, byRecord);
    boolean fresh = store.receive(received);
    if (fresh) {
      open.comes(received);
      LOG.atInfo()
          .addKeyValue("id", statement.id())
          .addKeyValue("party", statement.header().chain().party())
          .addKeyValue("kind", statement.header().kind())
          .addKeyValue("late", late)
          .log("an urgent statement arrived");
      learn(statement);
      around.arrived(statement);
    }
    boolean kept = store.isKept(statement.id());
    if (kept) {
      confirm(statement);
    } else {
      notKept();
    }
    if (fresh && !byRecord) {
      recorder.wake();
    }
    return kept;
  }

  /** Says DELIVERED, once for each message of this node's mode that is meant for its party. */
  private void confirm(Statement statement) {
    if (statement.header().mode() == self.mode()
        && decode(statement).orElse(null) instanceof MessageBody.Message message
        && around.isForUs(statement.header().chain().party(), message)
        && replies.confirms(statement.id())) {
      Sent _ = say(new MessageBody.Delivered(statement.id()));
    }
  }

  /** The content of a statement, if its kind may use this lane. */
  public static Optional<Body> decode(Statement statement) {
    return Kind.ofCode(statement.header().kind())
        .filter(kind -> kind.lanes() != Kind.Lanes.ROUTINE)
        .flatMap(_ -> Body.of(statement, Body.class));
  }

  /** The statements of other parties that pass a test, oldest first. */
  public List<Arrived> arrived(Predicate<Statement> test) {
    return store.received().stream()
        .filter(each -> test.test(each.statement()))
        .flatMap(each -> each.arrived().stream())
        .toList();
  }

  /** How a statement of another party came, if it did. */
  public Optional<Arrived> arrived(StatementId id) {
    return store.received(id).flatMap(UrgentStore.Received::arrived);
  }

  /** Own statements, oldest first. */
  public List<Statement> own() {
    return store.own();
  }

  public Optional<Statement> own(StatementId id) {
    return store.own(id);
  }

  /** Returns the own statements that still wait for the record, oldest first. */
  public List<Statement> notRecorded() {
    return store.notRecorded();
  }

  /** The parties whose nodes have an own statement on disk. */
  public Set<String> reached(StatementId id) {
    return store.reached(id);
  }

  /** The way may be open again: tries at once. */
  public void wake() {
    senders.forEach(UrgentSender::wake);
    recorder.wake();
  }

  /** Returns the measured round trip to a party; zero if it is not known. */
  public Duration roundTrip(String party) {
    return transport.link(party).roundTrip();
  }

  @Override
  public void close() throws IOException {
    senders.forEach(UrgentSender::close);
    recorder.close();
    store.close();
  }
}
