package hotline.node.service.conflict;

import hotline.line.LineState;
import hotline.line.base.NoticeRef;
import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.Delivery;
import hotline.line.message.LineMessage;
import hotline.line.planning.Conflict;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.details.ConflictRequests;
import hotline.node.details.ConflictRequests.Request;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.SigningContext;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sends CONFLICT messages. When two notices conflict, the party whose notice was recorded earlier
 * asks the other party to move, once for each pair of notice versions, unless an answered request
 * {@linkplain ConflictRequests still applies}. Messages that have already been sent are recovered
 * from the record and the outbox, so a restart does not repeat them. While a suspension blocks
 * CONFLICT messages, they are held back until it ends. None is sent for an arranged conflict.
 *
 * <p>The later party sends a CONFLICT after it has answered UNABLE. This asks the earlier party to
 * move instead, and the answer shows both parties whether the conflict can be resolved.
 */
public final class ConflictMessageSender {
  /**
   * The number of times that a CONFLICT message about one pair of notices may be refused before
   * this node stops resending it.
   */
  private static final int REFUSALS_PER_PAIR_MAX = 3;

  private static final int CACHED_CONFLICTS_MAX = 10_000;

  /**
   * The pause after CONFLICT messages have been sent. Those that become due meanwhile are sent
   * together, and share one checkpoint instead of causing one each.
   */
  private static final Duration BURST_INTERVAL = Duration.ofMillis(400);

  private final SigningContext context;
  private final Threads threads;
  private final ConflictTracker conflictTracker;
  private final ConflictRequests requests;
  private final Arrangements arrangements;
  private final ArrangementEndSender endSender;

  /** Used only by the thread that calls {@link #sendDueMessages}. */
  private long nextBurstNs;

  /**
   * How often a CONFLICT message about each pair of notice versions has been refused. Guarded by
   * the lock on this map.
   */
  private final Map<Set<NoticeRef>, Integer> refusalCountsByNoticePair =
      BoundedMap.evictingOldest(CACHED_CONFLICTS_MAX);

  public ConflictMessageSender(
      SigningContext context,
      Threads threads,
      ConflictTracker conflictTracker,
      PrivateStore privateStore) {
    this.context = context;
    this.threads = threads;
    this.conflictTracker = conflictTracker;
    requests = conflictTracker.requests();
    arrangements = new Arrangements(context, privateStore, conflictTracker, List::of);
    endSender = new ArrangementEndSender(context, conflictTracker, arrangements);
    nextBurstNs = threads.nanoTime();
  }

  /** Registers a recorded message and its answer, if that message is a CONFLICT. */
  public void onRecorded(LineMessage message) {
    List<NoticeRef> named = message.body().notices();
    if (message.mode() != context.config().mode()
        || message.kind() != Kind.CONFLICT
        || named.size() != 2) {
      return;
    }
    requests.add(named.getFirst(), named.getLast(), message.id(), message.party());
    boolean isSentHere = message.party().equals(context.party());
    for (Delivery each : message.deliveries()) {
      if (isSentHere != each.party().equals(context.party())
          && isStanding(each.filterByMode(message.mode()))) {
        requests.onAnswered(
            named.getFirst(),
            named.getLast(),
            isSentHere ? each.party() : message.party(),
            !isSentHere);
      }
    }
  }

  /**
   * Returns whether a party has given an answer that can outlast an amendment. An answer that names
   * a version says that this version resolves the conflict, so any conflict after it is asked
   * again.
   */
  public static boolean isStanding(Delivery delivery) {
    return delivery.finalAnswer().filter(each -> each.notice() == null).isPresent();
  }

  /**
   * Registers the CONFLICT messages in the outbox, which count as sent although they are not
   * recorded yet.
   */
  public void restoreSentMessagesFromOutbox() {
    for (Statement each : context.outbox().waitingStatements()) {
      decodeConflictMessage(each)
          .map(MessageBody.Message::notices)
          .filter(named -> named.size() == 2)
          .ifPresent(
              named -> requests.add(named.getFirst(), named.getLast(), each.id(), context.party()));
    }
  }

  /**
   * Handles the refusal of one of this party's statements. If the statement is a CONFLICT message,
   * it no longer counts as sent, so that it can be sent again.
   */
  public void onRefused(Statement statement) {
    Optional<MessageBody.Message> message = decodeConflictMessage(statement);
    if (message.isEmpty() || message.get().notices().size() != 2) {
      return;
    }
    List<NoticeRef> noticeRefs = message.get().notices();
    requests.remove(noticeRefs.getFirst(), noticeRefs.getLast(), statement.id());
    synchronized (refusalCountsByNoticePair) {
      int _ = refusalCountsByNoticePair.merge(Set.copyOf(noticeRefs), 1, Integer::sum);
    }
  }

  private static Optional<MessageBody.Message> decodeConflictMessage(Statement statement) {
    return statement.header().kind() == Kind.CONFLICT.code()
            && Body.decode(Kind.CONFLICT, statement.content())
                instanceof Decoded.Value<Body>(MessageBody.Message message)
        ? Optional.of(message)
        : Optional.empty();
  }

  /**
   * Sends the ends of broken arrangements and every CONFLICT that is due, and returns whether the
   * latter have been put off until the next burst.
   */
  public boolean sendDueMessages() {
    endSender.sendDueEndings();
    Optional<Terms> terms = context.terms();
    if (terms.isEmpty() || !context.read(state -> canSendConflictMessage(state, terms.get()))) {
      return false;
    }
    if (threads.nanoTime() - nextBurstNs < 0) {
      return true;
    }
    for (PairState pairState : conflictTracker.allPairStates()) {
      if (pairState.hasEnded()
          || !(pairState.assessment() instanceof ConflictAssessment.Exact(Conflict conflict))
          || hasSentConflictMessage(pairState, context.party())
          || arrangements.isArranged(pairState)) {
        continue;
      }
      Request request = requests.requestOf(pairState);
      if (!wasRefusedTooOften(request)
          && (!request.mustOwnNoticeMove() || hasAnsweredUnable(pairState))) {
        sendConflictMessage(pairState, request, conflict, terms.get());
      }
    }
    return false;
  }

  private boolean hasSentConflictMessage(PairState pairState, String party) {
    return !requests.messagesOf(pairState.own(), pairState.other(), party).isEmpty();
  }

  private boolean hasAnsweredUnable(PairState pairState) {
    return requests.messagesOf(pairState.own(), pairState.other(), pairState.otherParty()).stream()
        .flatMap(conflictMessage ->
            context.read(state -> state.messages().message(conflictMessage)).stream())
        .anyMatch(conflictMessage ->
            conflictMessage.isAddressedTo(context.party())
                && isAnsweredUnable(conflictMessage.deliveryTo(context.party())));
  }

  /** Returns whether a party's final answer to a message is UNABLE. */
  private static boolean isAnsweredUnable(Delivery delivery) {
    return delivery.finalAnswer().filter(answer -> answer.word() == Word.UNABLE).isPresent();
  }

  private boolean wasRefusedTooOften(Request request) {
    synchronized (refusalCountsByNoticePair) {
      return refusalCountsByNoticePair.getOrDefault(Set.of(request.own(), request.other()), 0)
          >= REFUSALS_PER_PAIR_MAX;
    }
  }

  /**
   * Returns whether the rules would accept a CONFLICT from this party now, given any suspensions
   * (docs/reference/rules.md).
   */
  private boolean canSendConflictMessage(LineState state, Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return terms.isAllowedWhileSuspended(Kind.CONFLICT)
        || state.statuses().blockingSuspensions(context.party(), nowUs, List.of(), terms).isEmpty();
  }

  private void sendConflictMessage(
      PairState pairState, Request request, Conflict conflict, Terms terms) {
    nextBurstNs = threads.nanoTime() + BURST_INTERVAL.toNanos();
    long replyByUs = Micros.fromInstant(context.clock().instant()) + terms.times().replyByUs();
    context
        .statements()
        .submitAsync(
            new MessageBody.Message(
                Kind.CONFLICT,
                List.of(new Address(pairState.otherParty(), Optional.empty())),
                Optional.of(replyByUs),
                Optional.empty(),
                Optional.empty(),
                Optional.of(conflict.place()),
                Optional.of(conflict.heights()),
                List.of(request.own(), request.other())))
        .ifPresent(id -> requests.add(request.own(), request.other(), id, context.party()));
  }
}
