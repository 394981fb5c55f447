package hotline.node.direct;

import hotline.api.alarm.WarningKind;
import hotline.api.view.UnrecordedState;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.facts.Confirmations;
import hotline.node.outbox.Outbox;
import hotline.node.peer.PeerDirectory;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.node.peer.Submitter;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.statement.Header;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends and receives status changes, questions and answers directly between nodes, and raises a
 * warning while the host is not recording them.
 *
 * <p>A statement of this node that is not recorded within {@link #RECORDING_GRACE_PERIOD} is copied
 * to the {@link DirectStore} and sent from there. It is therefore delivered even if the host
 * refuses to admit it. On a healthy line nothing is stored or sent.
 *
 * <p>This class is thread-safe.
 */
public final class DirectExchange implements Closeable {
  /**
   * How long this node waits for the host to record a statement before it also sends the statement
   * directly to the other parties.
   */
  static final Duration RECORDING_GRACE_PERIOD = Duration.ofMillis(500);

  private static final Duration RECORDING_CHECK_INTERVAL = Duration.ofSeconds(2);

  /**
   * The maximum number of statements that can be waiting for {@link #RECORDING_GRACE_PERIOD} to end
   * before they are sent directly. It equals the capacity of the outbox.
   */
  private static final int GRACE_QUEUE_CAPACITY = 10_000;

  /**
   * The dependencies of direct delivery.
   *
   * @param urgentWaiting returns this node's urgent statements that are not yet recorded
   * @param resubmit signs and submits content; returns false if that is currently impossible
   * @param changed called when the list of received statements may have changed
   */
  public record DirectDependencies(
      LineId line,
      Mode mode,
      PeerDirectory config,
      DirectStore store,
      LocalRecord record,
      Keyring keyring,
      Confirmations confirmations,
      Outbox outbox,
      Supplier<List<Statement>> urgentWaiting,
      Predicate<Body> resubmit,
      Submitter submitter,
      PeerTransport transport,
      InstantSource clock,
      SettledClock settledClock,
      Threads threads,
      Warnings warnings,
      Runnable changed) {}

  /**
   * A statement received from another party that has not taken effect in the record.
   *
   * @param open whether it still needs an officer's attention
   */
  public record ReceivedStatement(DirectStatement direct, UnrecordedState state, boolean open) {}

  /**
   * One of this node's statements, and the time at which it will be sent directly unless the host
   * has recorded it by then.
   */
  private record PendingOwnStatement(DirectStatement direct, long dueNs) {}

  private final DirectDependencies dependencies;
  private final DirectStore store;
  private final RecordingStatusResolver statusResolver;
  private final DirectAddressees addressees;
  private final DirectReceiver receiver;
  private final ReceivedStatementRecorder recorder;
  private final DirectWarnings receiverWarnings;
  private final OrderingMonitor orderingMonitor;
  private final List<DirectSender> senders;
  private final Queue<PendingOwnStatement> gracePeriodQueue =
      new LinkedBlockingQueue<>(GRACE_QUEUE_CAPACITY);
  private final Loop loop;

  /**
   * Whether the warning that the host is not recording statements is active. While it is, each new
   * record entry triggers a check of whether it can be cleared.
   */
  private volatile boolean orderingWarningRaised;

  /** Creates the exchange; it sends nothing before {@link #start}. */
  public DirectExchange(DirectDependencies dependencies) {
    this.dependencies = dependencies;
    this.store = dependencies.store();
    this.statusResolver =
        new RecordingStatusResolver(
            dependencies.record(), dependencies.keyring(), dependencies.clock());
    this.addressees = new DirectAddressees(dependencies);
    this.recorder = new ReceivedStatementRecorder(dependencies, this::receivedStatements);
    this.receiverWarnings = new DirectWarnings(dependencies.warnings(), recorder::isHeldByHost);
    this.orderingMonitor =
        new OrderingMonitor(
            dependencies.warnings(),
            id -> dependencies.record().indexOf(id).isPresent(),
            party -> dependencies.transport().linkStatus(party).roundTrip());
    // The batching delay of 50 ms limits how often the loop runs while many entries are being
    // recorded.
    this.loop =
        dependencies
            .threads()
            .newLoop("direct", Duration.ofMillis(50), this::reconcileStatementsAndWarnings);
    this.receiver =
        new DirectReceiver(dependencies, statusResolver, addressees, this::onStatementStored);
    this.senders =
        dependencies.config().peers().keySet().stream()
            .filter(dependencies.config()::runsFullNode)
            .sorted()
            .map(party ->
                new DirectSender(
                    party,
                    () -> statementsToSendTo(party),
                    dependencies.transport(),
                    dependencies.threads()))
            .toList();
  }

  /**
   * Starts direct delivery, beginning with the statements that were still in the outbox when the
   * node last stopped.
   */
  public void start() {
    dependencies.outbox().waitingStatements().forEach(this::onSigned);
    loop.start();
    recorder.start();
    senders.forEach(DirectSender::start);
  }

  /**
   * Schedules one of this node's routine statements for direct delivery, in case the host does not
   * record it within {@link #RECORDING_GRACE_PERIOD}. Call this method once the statement is
   * durable in the outbox.
   */
  public void onSigned(Statement statement) {
    DirectStatement direct =
        DirectStatement.of(statement, dependencies.clock().instant()).orElse(null);
    if (direct == null) {
      return;
    }
    if (direct.body() instanceof MessageBody.Answer answer
        && dependencies.record().indexOf(answer.message()).isEmpty()
        && store.add(direct, this::hasLeftOutbox)) {
      // The question is not in the record yet, so the host may record this answer first. The answer
      // then has no effect and leaves the outbox at once. Store a copy now, so that it can be
      // signed and submitted again.
      syncStoreOrWarn();
      senders.forEach(DirectSender::wake);
      return;
    }
    boolean first = gracePeriodQueue.isEmpty();
    if (gracePeriodQueue.offer(
            new PendingOwnStatement(
                direct, dependencies.threads().nanoTime() + RECORDING_GRACE_PERIOD.toNanos()))
        && first) {
      loop.wake();
    }
  }

  /** Updates the stored statements and the warnings after a new entry is recorded. */
  public void onRecorded(Statement statement) {
    StatementId withdrawn =
        statement.header().kind() == Header.WITHDRAW ? statement.claim().withdraws() : null;
    if (withdrawn != null
        && store
            .get(withdrawn)
            .filter(each -> hasSameChainAndSequence(each, statement))
            .isPresent()) {
      store.recordFinalFailure(withdrawn, statusResolver.createWithdrawnFailure());
    }
    if (orderingWarningRaised || !store.isEmpty()) {
      loop.wake();
    }
  }

  /**
   * Returns whether both statements have the same chain and sequence number. A WITHDRAW can name
   * any ID, but withdraws only the statement whose number it takes.
   */
  private static boolean hasSameChainAndSequence(DirectStatement original, Statement withdraw) {
    Header header = original.statement().header();
    return header.chain().equals(withdraw.header().chain())
        && header.sequence() == withdraw.header().sequence();
  }

  /**
   * Handles a statement that another party's node has sent directly, through the {@code direct}
   * endpoint of the peer API.
   */
  public PeerReply receive(byte[] body) {
    return receiver.receive(body);
  }

  private void onStatementStored() {
    loop.wake();
    dependencies.changed().run();
  }

  /** Returns the other parties' statements that have not taken effect, in order of arrival. */
  public List<ReceivedStatement> receivedStatements() {
    return store.allStatements().stream()
        .filter(each -> !isOwnStatement(each))
        .flatMap(each -> statusResolver.assessIfNotInEffect(each).stream())
        .toList();
  }

  private boolean isOwnStatement(DirectStatement direct) {
    return direct.party().equals(dependencies.config().party());
  }

  private List<DirectStatement> statementsToSendTo(String party) {
    return store.allStatements().stream()
        .filter(each -> isOwnStatement(each) && addressees.isAddressee(each, party))
        .toList();
  }

  private boolean hasLeftOutbox(DirectStatement own) {
    return dependencies.outbox().findWaiting(own.id()).isEmpty();
  }

  private Duration reconcileStatementsAndWarnings() {
    store.allStatements().forEach(this::reconcileWithRecord);
    boolean added = storeOverdueOwnStatements();
    syncStoreOrWarn();
    if (added) {
      senders.forEach(DirectSender::wake);
    }
    List<ReceivedStatement> received = receivedStatements();
    recorder.wakeIfDue(received);
    receiverWarnings.updateWarnings(received);
    // The record admits no urgent statement before the first terms, which is not the host's fault.
    List<Statement> urgentWaiting =
        dependencies.keyring().epoch() == 0 ? List.of() : dependencies.urgentWaiting().get();
    orderingWarningRaised =
        orderingMonitor.update(
            Stream.concat(
                    dependencies.outbox().waitingStatements().stream(), urgentWaiting.stream())
                .toList(),
            dependencies.keyring().host(),
            dependencies.clock().instant(),
            this::partiesWithUndeliveredStatements);
    PendingOwnStatement next = gracePeriodQueue.peek();
    long untilDueNs = next == null ? 0 : next.dueNs() - dependencies.threads().nanoTime();
    return untilDueNs > 0 ? Duration.ofNanos(untilDueNs) : RECORDING_CHECK_INTERVAL;
  }

  private List<String> partiesWithUndeliveredStatements(Instant before) {
    return senders.stream()
        .filter(each -> each.hasUndeliveredStatementBefore(before))
        .map(DirectSender::recipientParty)
        .toList();
  }

  /**
   * Copies this node's statements that the host has not recorded within {@link
   * #RECORDING_GRACE_PERIOD} to the store from which they are sent directly. Returns whether any
   * statement was added.
   */
  private boolean storeOverdueOwnStatements() {
    long nowNs = dependencies.threads().nanoTime();
    boolean added = false;
    Set<Kind> fullKinds = EnumSet.noneOf(Kind.class);
    List<PendingOwnStatement> withoutRoom = new ArrayList<>();
    for (PendingOwnStatement next = gracePeriodQueue.peek();
        next != null && next.dueNs() - nowNs <= 0;
        next = gracePeriodQueue.peek()) {
      gracePeriodQueue.remove();
      if (fullKinds.contains(next.direct().body().kind())) {
        withoutRoom.add(next);
        continue;
      }
      RecordingStatusResolver.RecordingStatus result = publishedStatusOf(next.direct());
      if (result instanceof RecordingStatusResolver.Recorded
          || result instanceof RecordingStatusResolver.Ended) {
        continue;
      }
      if (store.add(next.direct(), this::hasLeftOutbox)) {
        added = true;
      } else {
        fullKinds.add(next.direct().body().kind());
        withoutRoom.add(next);
      }
    }
    withoutRoom.forEach(gracePeriodQueue::offer);
    return added;
  }

  /**
   * Checks what has become of a stored statement in the record, and removes it from the store or
   * marks it as failed where appropriate.
   */
  private void reconcileWithRecord(DirectStatement direct) {
    boolean own = isOwnStatement(direct);
    switch (own ? publishedStatusOf(direct) : statusResolver.statusOf(direct)) {
      case RecordingStatusResolver.Recorded(long index) -> {
        // Retain another party's statement as evidence until its record entry is confirmed.
        if (own || index < dependencies.confirmations().confirmedEntryCount()) {
          store.remove(direct.id());
        }
      }
      case RecordingStatusResolver.Ended(DirectStatement.FinalFailure ending) -> {
        if (own) {
          store.remove(direct.id());
        } else {
          store.recordFinalFailure(direct.id(), ending);
        }
      }
      case RecordingStatusResolver.AnsweredEarly _ -> {
        if (own
            && (isAlreadyResubmitted(direct.body())
                || dependencies.resubmit().test(direct.body()))) {
          store.remove(direct.id());
        }
      }
      case RecordingStatusResolver.Waiting _ -> {
        Instant expires = direct.at().plus(RecordingStatusResolver.OFFICER_ATTENTION_PERIOD);
        if (own
            && expires.isBefore(dependencies.settledClock().instant())
            && hasLeftOutbox(direct)) {
          store.remove(direct.id());
        }
      }
    }
  }

  /**
   * Returns whether the outbox already holds an answer with the same content. This happens if the
   * node crashed after it had signed the answer again.
   */
  private boolean isAlreadyResubmitted(Body answer) {
    return dependencies.outbox().waitingStatements().stream()
        .filter(each -> each.header().kind() == answer.kind().code())
        .anyMatch(each -> each.content().equals(answer.content()));
  }

  /**
   * Returns the status of one of this node's statements as the other parties can see it. They
   * cannot see an entry that this node has recorded as the host, but has failed to publish.
   */
  private RecordingStatusResolver.RecordingStatus publishedStatusOf(DirectStatement own) {
    RecordingStatusResolver.RecordingStatus status = statusResolver.statusOf(own);
    return status instanceof RecordingStatusResolver.Recorded(long index)
            && dependencies.keyring().host().equals(own.party())
            && index >= dependencies.record().entries().publishedSize()
        ? new RecordingStatusResolver.Waiting()
        : status;
  }

  private void syncStoreOrWarn() {
    Optional<String> failure = store.openFailure();
    try {
      store.sync();
    } catch (IOException e) {
      failure = failure.or(() -> Optional.of(String.valueOf(e.getMessage())));
    }
    failure.ifPresentOrElse(
        reason ->
            dependencies
                .warnings()
                .raise(
                    WarningKind.DIRECT_NOT_STORED,
                    Sentence.of("warning.direct-not-stored", reason)),
        () -> dependencies.warnings().clear(WarningKind.DIRECT_NOT_STORED));
  }

  /**
   * Stops direct delivery and clears its warnings, which would otherwise never be updated again.
   */
  @Override
  public void close() {
    loop.close();
    recorder.close();
    senders.forEach(DirectSender::close);
    receiverWarnings.updateWarnings(List.of());
    dependencies.warnings().clear(WarningKind.NOT_ORDERED);
  }
}
