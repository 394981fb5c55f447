package hotline.node.urgent;

import hotline.api.RefusalCodes;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.rule.Refusals;
import hotline.node.base.Backoff;
import hotline.node.base.BoundedMap;
import hotline.node.base.Loop;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerTransport;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers urgent statements to one peer, immediately and with retries until the peer has them.
 *
 * <p>A message that is addressed to the peer is resent until the peer has signed a receipt for it,
 * whatever the peer answers. Other statements have no receipt. Sending them ends with the peer's
 * answer, but they still reach the peer through the record.
 *
 * <p>The main loop sends one statement at a time. If a message that raises an alarm is submitted
 * while that loop waits for a reply, a second loop sends it on another connection, so that it is
 * not delayed by a round trip. Only the main loop retries.
 */
final class UrgentSender implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(UrgentSender.class);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofMinutes(1);
  private static final Duration ALARM_LOOP_IDLE_INTERVAL = Duration.ofDays(1);
  private static final Duration DIRECT_DELIVERY_AGE_MAX = Duration.ofHours(24);

  /** How soon after a message was first sent its receipt shows that the peer is reachable. */
  private static final Duration PROMPT_RECEIPT_DELAY_MAX = Duration.ofSeconds(15);

  private static final int REMEMBERED_ATTEMPTS_MAX = 1_000;

  /**
   * The attempts to send one message.
   *
   * @param mayHaveArrived false if the last attempt has failed in another way than by a timeout. A
   *     receipt then shows only that the message has arrived through the record.
   */
  private record Attempts(long firstNs, boolean mayHaveArrived) {}

  private final Map<StatementId, Attempts> attemptsByMessage =
      Collections.synchronizedMap(BoundedMap.evictingOldest(REMEMBERED_ATTEMPTS_MAX));

  private final String peer;
  private final UrgentStore store;
  private final PeerTransport transport;
  private final InstantSource clock;
  private final UrgentLane.LaneContext context;
  private final OpenAlarms openAlarms;
  private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2));

  /**
   * The delays between attempts to reach an unreachable peer. They are short so that a STOP is
   * delivered soon after an outage ends.
   */
  private final Backoff reconnectBackoff =
      new Backoff(Duration.ofMillis(50), Duration.ofMillis(500));

  private final ResendSchedule resends;
  private final Loop loop;
  private final Loop alarmLoop;

  /** The IDs of the statements that are currently being sent to the peer. */
  private final Set<StatementId> inFlightStatementIds = ConcurrentHashMap.newKeySet();

  /**
   * The ID of the last alarm message that {@link #alarmLoop} sent ahead of the main loop. Accessed
   * only by the alarm loop.
   */
  private @Nullable StatementId lastExpeditedAlarmId;

  /**
   * Whether a statement may have been added since the main loop sorted the pending statements. The
   * loop then sorts them again, because the new one may have a higher priority.
   */
  private volatile boolean hasNewStatements;

  /**
   * The statements without a receipt that the peer has refused. They are retried only after a
   * restart.
   */
  private final Set<StatementId> permanentlyRefusedIds = ConcurrentHashMap.newKeySet();

  UrgentSender(
      String peer,
      UrgentStore store,
      PeerTransport transport,
      InstantSource clock,
      UrgentLane.LaneContext context,
      OpenAlarms openAlarms) {
    this.peer = peer;
    this.store = store;
    this.transport = transport;
    this.clock = clock;
    this.context = context;
    this.openAlarms = openAlarms;
    this.resends = new ResendSchedule(context.threads()::nanoTime);
    this.loop = context.threads().newUrgentLoop("urgent to " + peer, this::sendPending);
    this.alarmLoop =
        context.threads().newUrgentLoop("alarms to " + peer, this::sendAlarmAheadOfQueue);
  }

  void start() {
    loop.start();
    alarmLoop.start();
  }

  void wake() {
    hasNewStatements = true;
    if (!inFlightStatementIds.isEmpty()) {
      alarmLoop.wake();
    }
    loop.wake();
  }

  /** The result of one attempt to deliver an urgent statement to the peer. */
  private enum AttemptResult {
    /** The peer has the statement, or has refused it. */
    DONE,
    /** The peer claims to have the message, but its receipt has not arrived yet. */
    AWAITING_RECEIPT,
    /** The statement must be retried, but later statements need not wait for it. */
    AGAIN,
    /** The peer is currently unreachable. */
    NO_WAY
  }

  private Duration sendPending() {
    if (!context.isParty(peer)) {
      hasNewStatements = false;
      return IDLE_POLL_INTERVAL;
    }
    Set<StatementId> attemptedIds = new HashSet<>(permanentlyRefusedIds);
    Iterator<Statement> remaining = restartPendingIteration(attemptedIds);
    boolean retry = false;
    boolean unreachable = false;
    while (!loop.isClosed() && remaining.hasNext()) {
      Statement next = remaining.next();
      attemptedIds.add(next.id());
      switch (attemptDelivery(next)) {
        case DONE, AWAITING_RECEIPT -> {
          backoff.reset();
          reconnectBackoff.reset();
          unreachable = false;
        }
        case AGAIN -> retry = true;
        case NO_WAY -> {
          if (unreachable) {
            return reconnectBackoff.recordFailureAndGetDelay();
          }
          // The failure may be specific to this statement, so try the next one before backing off.
          unreachable = true;
          retry = true;
        }
      }
      if (hasNewStatements) {
        remaining = restartPendingIteration(attemptedIds);
      }
    }
    if (retry) {
      return unreachable
          ? reconnectBackoff.recordFailureAndGetDelay()
          : backoff.recordFailureAndGetDelay();
    }
    context.warnings().clear(WarningKind.URGENT_NOT_STORED_BY_PEER.about(peer));
    resends.retainOnly(pendingStatements().stream().map(Statement::id).collect(Collectors.toSet()));
    return resends.timeUntilNext(IDLE_POLL_INTERVAL);
  }

  /**
   * Sends the pending statement with the highest priority if it raises an alarm, without waiting
   * for the main loop's current call. If a key statement is pending, the alarm is left to the main
   * loop, because the peer might not be able to verify it yet.
   */
  private Duration sendAlarmAheadOfQueue() {
    Iterator<Statement> remaining = pendingInPriorityOrder(permanentlyRefusedIds);
    if (!inFlightStatementIds.isEmpty() && remaining.hasNext() && context.isParty(peer)) {
      Statement next = remaining.next();
      if (SendPriority.of(next).raisesAlarm() && !next.id().equals(lastExpeditedAlarmId)) {
        lastExpeditedAlarmId = next.id();
        AttemptResult _ = attemptDelivery(next);
        loop.wake();
      }
    }
    return ALARM_LOOP_IDLE_INTERVAL;
  }

  private AttemptResult attemptDelivery(Statement statement) {
    if (!inFlightStatementIds.add(statement.id())) {
      return AttemptResult.AGAIN;
    }
    try {
      AttemptResult result =
          store.sentToParties(statement.id()).contains(peer) ? AttemptResult.DONE : send(statement);
      if (result != AttemptResult.AWAITING_RECEIPT) {
        openAlarms.onDeliveryAttempted(statement.id(), peer);
      }
      return result;
    } finally {
      inFlightStatementIds.remove(statement.id());
    }
  }

  private Iterator<Statement> restartPendingIteration(Set<StatementId> attemptedIds) {
    hasNewStatements = false;
    return pendingInPriorityOrder(attemptedIds);
  }

  /**
   * Returns the statements that are due to be sent and that are not in {@code attemptedIds},
   * highest priority first. Among messages that raise an alarm, the most recent comes first.
   */
  private Iterator<Statement> pendingInPriorityOrder(Set<StatementId> attemptedIds) {
    return pendingStatements().stream()
        .filter(each -> !attemptedIds.contains(each.id()) && resends.isDue(each.id()))
        .map(each -> Map.entry(SendPriority.of(each), each))
        .sorted(
            Map.Entry.<SendPriority, Statement>comparingByKey()
                .thenComparingLong(
                    each -> each.getKey().raisesAlarm() ? -each.getValue().header().timeUs() : 0))
        .map(Map.Entry::getValue)
        .iterator();
  }

  private List<Statement> pendingStatements() {
    Instant cutoff = clock.instant().minus(DIRECT_DELIVERY_AGE_MAX);
    List<Statement> recent = store.statementsUndeliveredTo(peer, cutoff);
    if (context.readsRecord(peer)) {
      return recent;
    }
    // Such a peer has no other way to learn of a STOP, its lifting or a new key.
    Set<StatementId> recentIds = recent.stream().map(Statement::id).collect(Collectors.toSet());
    return store
        .statementsUndeliveredTo(peer, clock.instant().minus(UrgentStore.RETENTION_PERIOD))
        .stream()
        .filter(each -> recentIds.contains(each.id()) || hasLastingEffect(each))
        .toList();
  }

  private boolean hasLastingEffect(Statement statement) {
    return !context.isRevoked(statement)
        && Kind.ofCode(statement.header().kind())
            .filter(kind ->
                kind.isAboutKeys()
                    || kind == Kind.STOP
                    || kind == Kind.DISTRESS
                    || kind == Kind.WARNING)
            .isPresent();
  }

  /** Returns whether an honest peer signs a receipt for the statement. */
  private boolean expectsReceipt(Statement statement) {
    String sender = statement.header().chain().party();
    return UrgentLane.decodeUrgentBody(statement).orElse(null)
            instanceof MessageBody.Message message
        && context.isAddressedTo(peer, sender, message);
  }

  private void noteAttempt(Statement statement, boolean mayHaveArrived) {
    if (expectsReceipt(statement)) {
      attemptsByMessage.merge(
          statement.id(),
          new Attempts(context.threads().nanoTime(), mayHaveArrived),
          (first, _) -> new Attempts(first.firstNs(), mayHaveArrived));
    }
  }

  /** Reports the peer as reachable if a new statement is its reply to a message just sent. */
  void onStatementArrived(Statement statement) {
    if (statement.header().chain().party().equals(peer)
        && UrgentLane.decodeUrgentBody(statement).orElse(null) instanceof MessageBody.Reply reply) {
      Attempts attempts = attemptsByMessage.remove(reply.message());
      if (attempts != null
          && attempts.mayHaveArrived()
          && context.threads().nanoTime() - attempts.firstNs()
              < PROMPT_RECEIPT_DELAY_MAX.toNanos()) {
        context.onPromptReceipt(peer);
      }
    }
  }

  /**
   * Warns that the peer refuses a statement. The peer's own text is only logged. The alarm is
   * delayed if the two nodes may merely disagree for a moment about the keys or the line.
   */
  private void warnOfRefusal(String code) {
    boolean wrongLine = code.equals(Refusals.WRONG_LINE.code());
    boolean unknownKey = code.equals(RefusalCodes.SIGNATURE);
    Sentence reason =
        wrongLine
            ? Sentence.of("warning.urgent-refused.line")
            : unknownKey || code.equals(Refusals.KEY_REVOKED.code())
                ? Sentence.of("warning.urgent-refused.key")
                : Sentence.of("warning.urgent-refused.other");
    context
        .warnings()
        .raise(
            new Views.Trouble(
                clock.instant(),
                WarningKind.URGENT_REFUSED_BY_PEER.about(peer),
                Sentence.of("warning.urgent-refused", peer, reason),
                !wrongLine && !unknownKey));
  }

  private AttemptResult send(Statement statement) {
    PeerEndpoints.PeerReply reply;
    noteAttempt(statement, true);
    try {
      reply = transport.post(peer, PeerEndpoints.Call.URGENT, statement.bytes());
    } catch (IOException e) {
      noteAttempt(statement, e instanceof SocketTimeoutException);
      return AttemptResult.NO_WAY;
    }
    String code = PeerProblems.code(reply);
    return switch (reply.status()) {
      case 200, 204 -> {
        if (SendPriority.of(statement) != SendPriority.RECEIPT) {
          context.warnings().clear(WarningKind.URGENT_REFUSED_BY_PEER.about(peer));
        }
        if (expectsReceipt(statement)) {
          resends.postpone(statement.id());
          yield AttemptResult.AWAITING_RECEIPT;
        }
        store.markSentTo(statement.id(), peer);
        context.onLaneStateChanged();
        yield AttemptResult.DONE;
      }
      case 400, 403, 413, 422 -> {
        LOG.atWarn()
            .addKeyValue("peer", peer)
            .addKeyValue("id", statement.id())
            .addKeyValue("code", code)
            .log("an urgent statement was refused: {}", PeerProblems.detail(reply));
        if (SendPriority.of(statement) != SendPriority.RECEIPT) {
          warnOfRefusal(code);
        }
        // The nodes may briefly disagree about keys, so retry in case the peer does not know this
        // key yet. After a change of host, the peer may not have switched to this line yet.
        if (code.equals("signature") || code.equals(Refusals.WRONG_LINE.code())) {
          yield AttemptResult.AGAIN;
        }
        if (expectsReceipt(statement)) {
          resends.postpone(statement.id());
        } else {
          permanentlyRefusedIds.add(statement.id());
        }
        yield AttemptResult.DONE;
      }
      case 503 -> {
        if (!code.equals(UrgentLane.NOT_DURABLE_ERROR_CODE)) {
          yield AttemptResult.NO_WAY;
        }
        context
            .warnings()
            .raise(
                WarningKind.URGENT_NOT_STORED_BY_PEER.about(peer),
                Sentence.of("warning.urgent-not-kept-there", peer));
        yield AttemptResult.AGAIN;
      }
      default -> AttemptResult.NO_WAY;
    };
  }

  @Override
  public void close() {
    alarmLoop.close();
    loop.close();
  }
}
