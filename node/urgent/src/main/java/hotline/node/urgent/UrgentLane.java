package hotline.node.urgent;

import hotline.api.RefusalCodes;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.peer.Claimed;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerTransport;
import hotline.node.peer.Submitter;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives urgent statements, such as STOP, DISTRESS and WARNING. They travel directly
 * between nodes, so they work while the host or the record is unavailable. Each one is also
 * submitted to the host, which adds it to the record later.
 *
 * <p>Delivery never waits for the disk. An outgoing statement is sent while it is being written,
 * and an incoming one raises its alarm first. If the write fails, the lane raises the warning
 * {@code urgent-not-kept} and retries in the background. An incoming statement is acknowledged
 * (HTTP 204 and a DELIVERED receipt) only once it is durable, and the sender resends a message
 * until it has the receipt.
 *
 * <p>Receiving is idempotent: a statement that arrives twice raises one alarm.
 *
 * <p>This class is thread-safe.
 */
public final class UrgentLane implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(UrgentLane.class);

  private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(5);

  /** The error code that tells a peer that its statement was received but is not yet durable. */
  static final String NOT_DURABLE_ERROR_CODE = "disk";

  /** The services that the urgent lane needs from the rest of the node. */
  public interface LaneContext {
    /** Returns the key with which this statement must be signed, if it is known. */
    Optional<PublicKey> signingKeyOf(Statement statement);

    /** Returns whether the statement's party has revoked the key that it names. */
    boolean isRevoked(Statement statement);

    /**
     * Returns whether {@code name} is currently a party, and therefore receives urgent statements.
     */
    boolean isParty(String name);

    /** Returns whether a party also receives urgent statements by reading the record. */
    default boolean readsRecord(String party) {
      return true;
    }

    /**
     * Returns whether all valid keys are known, which may not be so while the record is
     * unavailable.
     */
    boolean areAllKeysKnown();

    /** Returns whether terms are in force. Until then, the record admits no urgent statement. */
    default boolean hasTerms() {
      return true;
    }

    /** Reports that a party has signed a receipt for a message that was just sent to it. */
    default void onPromptReceipt(String party) {}

    /**
     * Passes on a statement that the lane has sent or admitted, so that the node can index it and,
     * if it enrols or revokes a key, apply it.
     */
    void indexAndApplyStatement(Statement statement);

    /** Returns whether the statement is in the verified record. */
    boolean isRecorded(StatementId id);

    /** Returns whether a message is addressed to the given party. */
    boolean isAddressedTo(String party, String sender, MessageBody.Message message);

    /** Reports that a new statement from another party has arrived. */
    void onStatementArrived(Statement statement);

    /** Returns how far the party's clock is known to be ahead of this node's. */
    Duration clockOffset(String party);

    /**
     * Notifies listeners that the state of the urgent lane has changed, other than by the arrival
     * of a statement.
     */
    void onLaneStateChanged();

    /** Returns the time by which old statements expire. By default, none does. */
    default Instant settledTime() {
      return Instant.EPOCH;
    }

    /** Returns the node's warnings. */
    Warnings warnings();

    /** Returns the factory for the urgent lane's background loops. */
    Threads threads();
  }

  /** A statement that has been sent, and whether it is durable on this node. */
  public record SendResult(Statement statement, boolean durable) {}

  /**
   * The identity of the node that owns the lane.
   *
   * @param peers all nodes with a configured address; only those that are parties receive messages
   */
  public record Identity(
      LineId line, String party, String node, Mode mode, Signer signer, Set<String> peers) {
    public Identity {
      peers = Set.copyOf(peers);
    }
  }

  /** A party's receipt for an urgent message, or its answer to one. */
  public record ReceivedReply(Statement statement, MessageBody.Reply reply) {}

  /**
   * A statement received from another party.
   *
   * @param late whether it arrived too late to raise an alarm
   * @param byRecord whether it arrived through the record rather than directly
   */
  public record ArrivedStatement(
      Statement statement, Body body, Instant at, boolean late, boolean byRecord) {}

  /** When and how a statement arrived. The components are those of {@link ArrivedStatement}. */
  public record Arrival(Instant at, boolean late, boolean byRecord) {}

  private final Identity identity;
  private final LaneContext context;
  private final InstantSource clock;
  private final UrgentStore store;
  private final Incarnation incarnation;
  private final UrgentAdmission admission;
  private final PeerTransport transport;
  private final List<UrgentSender> senders = new CopyOnWriteArrayList<>();
  private final UrgentRecorder recorder;

  /** A loop apart from that of the recorder, which waits for the record. */
  private final Loop maintenance;

  private volatile boolean writeFailed;

  /** Whether the background loop must look for received messages that lack a DELIVERED receipt. */
  private final AtomicBoolean receiptsMayBeMissing = new AtomicBoolean();

  /** Whether the background loop must judge again which messages from the record are late. */
  private final AtomicBoolean lateMessagesNeedReview = new AtomicBoolean();

  /** The sequence number of this node's next urgent statement. Guarded by this object's lock. */
  private long nextSequence;

  private final ReplyIndex replyIndex;
  private final OpenAlarms openAlarms;
  private final UnusableStatements unusableStatements;

  private UrgentLane(
      Identity identity,
      LaneContext context,
      InstantSource clock,
      SecureRandom random,
      UrgentStore store,
      Path path,
      PeerTransport transport,
      Submitter submitter) {
    this.identity = identity;
    this.context = context;
    this.clock = clock;
    this.store = store;
    this.transport = transport;
    this.openAlarms = store.openAlarms;
    this.replyIndex = store.replyIndex;
    this.admission = new UrgentAdmission(identity, context);
    this.unusableStatements =
        new UnusableStatements(
            path,
            identity.mode(),
            admission,
            context.warnings(),
            context.threads().newDiskThread("unusable alarms"));
    byte[] incarnationBytes = new byte[Incarnation.BYTES];
    random.nextBytes(incarnationBytes);
    this.incarnation = Incarnation.of(incarnationBytes);
    for (String peer : identity.peers()) {
      senders.add(new UrgentSender(peer, store, transport, clock, context, openAlarms));
    }
    this.recorder = new UrgentRecorder(identity, store, submitter, context);
    this.maintenance = context.threads().newLoop("urgent maintenance", this::performMaintenance);
    for (Statement each : store.ownStatements()) {
      if (decodeUrgentBody(each).orElse(null)
          instanceof MessageBody.Delivered(StatementId message)) {
        replyIndex.markDeliveredReceiptSent(message);
      }
      indexStatement(each);
      openAlarms.onSent(each);
    }
    for (UrgentStore.ReceivedStatement each : store.receivedStatements()) {
      indexStatement(each.statement());
      openAlarms.onReceived(each);
    }
  }

  /** Returns the messages that may still need attention. */
  public OpenAlarms openAlarms() {
    return openAlarms;
  }

  /** Returns the warnings about statements that are unreadable or in another mode. */
  public UnusableStatements unusableStatements() {
    return unusableStatements;
  }

  /** Returns when this node sent the last line check that a party has answered, recorded or not. */
  public Optional<Instant> lastAnsweredLineCheckTime(String party) {
    return replyIndex.lastAnsweredLineCheckTime(party);
  }

  private void indexStatement(Statement statement) {
    replyIndex.addIfReply(statement);
    if (decodeUrgentBody(statement).orElse(null) instanceof MessageBody.Reply reply) {
      deliveredToParties(reply.message())
          .forEach(party -> store.markSentTo(reply.message(), party));
      store
          .findOwnStatement(reply.message())
          .ifPresent(own -> replyIndex.noteIfLineCheckIsAnswered(own, statement, reply));
    }
    context.indexAndApplyStatement(statement);
  }

  /** Returns the receipts and answers of a message, recorded or not, oldest first. */
  public List<ReceivedReply> repliesTo(StatementId messageId) {
    return replyIndex.repliesTo(messageId);
  }

  /** Opens the lane's file at {@code path}. Nothing is sent until {@link #start} is called. */
  public static UrgentLane open(
      Path path,
      Identity identity,
      LaneContext context,
      InstantSource clock,
      SecureRandom random,
      PeerTransport transport,
      Submitter submitter)
      throws IOException {
    UrgentStore store =
        UrgentStore.open(
            path,
            context.settledTime(),
            context.warnings(),
            context.threads().newDiskThread("urgent file"));
    return new UrgentLane(identity, context, clock, random, store, path, transport, submitter);
  }

  /**
   * Starts the background loops, and sends the statements and receipts that were still unsent when
   * the node last stopped.
   */
  public void start() {
    if (store.hasLostWrites()) {
      onWriteFailed();
    }
    senders.forEach(UrgentSender::start);
    recorder.start();
    maintenance.start();
    sendMissingReceipts();
  }

  /**
   * Starts sending to a peer that had no address at startup. Call it at most once for each peer.
   */
  public void addPeer(String peer) {
    UrgentSender sender = new UrgentSender(peer, store, transport, clock, context, openAlarms);
    senders.add(sender);
    sender.start();
  }

  /**
   * Signs a statement, starts delivering it to every party, and waits briefly for it to be durable.
   */
  public SendResult submit(Body body) {
    return submit(body, null);
  }

  /** Works like {@link #submit(Body)}, and embeds an officer's signature if one is given. */
  public SendResult submit(Body body, @Nullable Officer officer) {
    Statement statement;
    synchronized (this) {
      Header header =
          new Header(
              identity.line(),
              new Chain(identity.party(), identity.node(), incarnation, Lane.URGENT),
              nextSequence,
              null,
              null,
              null,
              identity.mode(),
              body.kind().code(),
              Math.max(
                  Micros.fromInstant(clock.instant()), officer == null ? 0 : officer.timeUs()));
      // The node begins a new chain at every start, so a sequence number is never reused, even if a
      // full disk loses its statement.
      statement = Statements.sign(identity.signer(), header, body.content(), officer);
      nextSequence++;
      store.addOwnStatement(statement);
    }
    return deliverAndPersist(statement);
  }

  /**
   * Sends an already verified urgent statement that was signed elsewhere with another key of this
   * party.
   */
  public SendResult submitSigned(Statement statement) {
    store.addOwnStatement(statement);
    return deliverAndPersist(statement);
  }

  /**
   * Starts delivering a statement to the other parties, then waits briefly for it to be written to
   * disk. The result shows whether the write succeeded.
   */
  private SendResult deliverAndPersist(Statement statement) {
    indexStatement(statement);
    openAlarms.onSent(statement);
    senders.forEach(UrgentSender::wake);
    context.onLaneStateChanged();
    boolean durable = store.awaitDurable(statement.id());
    if (!durable) {
      onWriteFailed();
    }
    wakeLoops();
    return new SendResult(statement, durable);
  }

  private void wakeLoops() {
    maintenance.wake();
    recorder.wake();
  }

  private void onWriteFailed() {
    writeFailed = true;
    // A write that is merely slow does not sound at once.
    Sentence text = Sentence.of("warning.urgent-not-kept");
    context
        .warnings()
        .raise(
            new Views.Trouble(
                clock.instant(), WarningKind.URGENT_NOT_STORED, text, store.hasLostWrites()));
  }

  /** Compacts the file, retries failed writes, and attends to the alarms and receipts now due. */
  private Duration performMaintenance() {
    unusableStatements.soundDeferred(clock.instant());
    store.compactIfNeeded();
    if (writeFailed) {
      retryFailedWrites();
    }
    if (receiptsMayBeMissing.getAndSet(false)) {
      sendMissingReceipts();
    }
    if (lateMessagesNeedReview.getAndSet(false)) {
      reviewLateMessages();
    }
    return MAINTENANCE_INTERVAL;
  }

  /**
   * Schedules a review of the late messages, because a party's clock is further behind than was
   * known.
   */
  public void onPeerClockFurtherBehind() {
    lateMessagesNeedReview.set(true);
    wakeLoops();
  }

  /**
   * Raises the alarm for recent messages that seemed late only because their sender's clock is
   * behind. A direct call carries the sender's time, but the record can bring a message before any
   * such call, as it does after a restart.
   */
  private void reviewLateMessages() {
    Instant arrivalMin = clock.instant().minus(LateRule.ALARM_AGE_MAX);
    for (UrgentStore.ReceivedStatement each : store.receivedStatements()) {
      if (each.late()
          && each.byRecord()
          && each.at().isAfter(arrivalMin)
          && !isLate(each.statement(), clock.instant())) {
        onRecorded(each.statement());
      }
    }
  }

  private boolean isLate(Statement statement, Instant now) {
    Duration clockOffset = context.clockOffset(statement.header().chain().party());
    return LateRule.isTooOldForAlarm(UrgentAdmission.issueTimeUs(statement), now, clockOffset);
  }

  private void retryFailedWrites() {
    writeFailed = false;
    if (store.retryFailedWrites()) {
      context.warnings().clear(WarningKind.URGENT_NOT_STORED);
      receiptsMayBeMissing.set(true);
    } else {
      writeFailed = true;
    }
  }

  private void sendMissingReceipts() {
    store.durableReceivedStatements().forEach(this::sendDeliveredReceipt);
  }

  /** Handles an urgent statement from a peer, and replies with 204 once it is durable. */
  public PeerReply receive(byte[] body) {
    if (!(Statements.parse(body) instanceof Statement statement)) {
      return PeerProblems.problem(422, RefusalCodes.MALFORMED, "This is not a statement.");
    }
    Optional<PeerReply> refusal = admission.findRejection(statement);
    if (refusal.isEmpty() && store.findReceived(statement.id()).isEmpty()) {
      refusal = admission.findRateLimitRejection(statement);
    }
    unusableStatements.reportIfUnusableAlarm(statement, clock.instant());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return acceptIncoming(statement, false)
        ? PeerReply.empty(204)
        : PeerProblems.problem(
            503,
            NOT_DURABLE_ERROR_CODE,
            "The receiving node displays the statement, but cannot write it to disk.");
  }

  /** Handles an urgent statement that has appeared in the verified record. */
  public void onRecorded(Statement statement) {
    if (statement.header().chain().party().equals(identity.party())) {
      store.markRecordedOrAbandoned(statement.id());
    } else {
      if (!isLate(statement, clock.instant())) {
        unusableStatements.reportIfUnusableAlarm(statement, clock.instant());
      }
      boolean _ = acceptIncoming(statement, true);
    }
  }

  /** Notes the mode of a new statement of either lane, unless it is too old to be informative. */
  public void noteMode(Statement statement) {
    if (!isLate(statement, clock.instant())) {
      unusableStatements.noteMode(statement);
    }
  }

  /**
   * Stores a statement from another party and, if it is new, notifies the rest of the node. Returns
   * whether the statement is durable.
   */
  private boolean acceptIncoming(Statement statement, boolean arrivedViaRecord) {
    Instant now = clock.instant();
    boolean late = isLate(statement, now);
    UrgentStore.ReceivedStatement received =
        new UrgentStore.ReceivedStatement(statement, now, late, arrivedViaRecord);
    boolean isNew = store.addReceived(received);
    if (isNew) {
      if (late) {
        // The sender's clock may have become known before the message was stored, in which case
        // the review that this caused has missed it.
        lateMessagesNeedReview.set(true);
      }
      openAlarms.onReceived(received);

      indexStatement(statement);
      context.onStatementArrived(statement);
      senders.forEach(sender -> sender.onStatementArrived(statement));
      noteMode(statement);
      LOG.atInfo()
          .addKeyValue("id", statement.id())
          .addKeyValue("party", statement.header().chain().party())
          .addKeyValue("kind", statement.header().kind())
          .addKeyValue("late", late)
          .log("an urgent statement arrived");
    }
    boolean durable = store.awaitDurable(statement.id());
    if (durable) {
      sendDeliveredReceipt(statement);
    } else {
      onWriteFailed();
    }
    if (isNew && !arrivedViaRecord) {
      wakeLoops();
    }
    return durable;
  }

  /**
   * Sends a DELIVERED receipt for a message, unless one has been sent already. No receipt is sent
   * if the message is not addressed to this party, or its mode (live, exercise or test) differs
   * from this node's.
   */
  private void sendDeliveredReceipt(Statement statement) {
    if (statement.header().mode() == identity.mode()
        && decodeUrgentBody(statement).orElse(null) instanceof MessageBody.Message message
        && context.isAddressedTo(identity.party(), statement.header().chain().party(), message)
        && replyIndex.markDeliveredReceiptSent(statement.id())) {
      SendResult _ = submit(new MessageBody.Delivered(statement.id()));
    }
  }

  /**
   * Returns the body of a statement, or empty if it is malformed or its kind is not allowed in the
   * urgent lane.
   */
  public static Optional<Body> decodeUrgentBody(Statement statement) {
    return Kind.ofCode(statement.header().kind())
        .filter(kind -> kind.allowedLanes() != Kind.Lanes.ROUTINE)
        .flatMap(_ -> Body.of(statement, Body.class));
  }

  /** Returns the received statements that match a predicate, oldest first. */
  public List<ArrivedStatement> findReceived(Predicate<Statement> filter) {
    return store.receivedStatements().stream()
        .filter(each -> filter.test(each.statement()))
        .flatMap(each -> each.toArrivedStatement().stream())
        .toList();
  }

  /** Returns the received statement with the given ID, if any. */
  public Optional<ArrivedStatement> findReceived(StatementId id) {
    return store.findReceived(id).flatMap(UrgentStore.ReceivedStatement::toArrivedStatement);
  }

  /** Returns the arrival of a received statement, without the cost of decoding its body. */
  public Optional<Arrival> findArrival(StatementId id) {
    return store.findReceived(id).map(each -> new Arrival(each.at(), each.late(), each.byRecord()));
  }

  /** Returns whether a sent or received statement is still in memory. */
  public boolean holds(StatementId id) {
    return store.findOwnStatement(id).isPresent() || store.findReceived(id).isPresent();
  }

  /** Returns this node's statements, oldest first. */
  public List<Statement> ownStatements() {
    return store.ownStatements();
  }

  /** Returns whether a statement is of a kind that raises an alarm, and is not a keep-out. */
  public static boolean isPlainAlarm(Statement statement) {
    return SendPriority.of(statement) == SendPriority.ALARM;
  }

  public Optional<Statement> findOwnStatement(StatementId id) {
    return store.findOwnStatement(id);
  }

  /** Returns this node's statements that are still waiting to be recorded, oldest first. */
  public List<Statement> unrecordedOwnStatements() {
    return store.unrecordedOwnStatements();
  }

  /**
   * Returns the parties that have signed a receipt or an answer for one of this node's messages.
   */
  public Set<String> deliveredToParties(StatementId id) {
    return store.findOwnStatement(id).map(replyIndex::partiesThatRepliedTo).orElse(Set.of());
  }

  /**
   * Returns the parties that claim to have one of this node's statements, with or without a
   * receipt.
   */
  public Claimed<Set<String>> sentToParties(StatementId id) {
    return new Claimed<>(store.sentToParties(id));
  }

  /** Retries all pending deliveries at once, because a connection may have been restored. */
  public void retryDeliveriesNow() {
    senders.forEach(UrgentSender::wake);
    wakeLoops();
  }

  /**
   * Sends the recent statements to any party that has just joined. If it is this party that has
   * joined, sends the receipts for the messages that arrived before they were addressed to it.
   */
  public void onPartiesChanged() {
    receiptsMayBeMissing.set(true);
    retryDeliveriesNow();
  }

  /** Returns the measured round-trip time of the link to a party, or zero if it is not known. */
  public Duration roundTripTime(String party) {
    return transport.linkStatus(party).roundTrip();
  }

  @Override
  public void close() throws IOException {
    senders.forEach(UrgentSender::close);
    recorder.close();
    maintenance.close();
    store.close();
  }
}
