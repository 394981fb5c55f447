package hotline.node.service.common;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.view.UrgentProfile;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.agreement.TermsInForce;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.rule.Refusal;
import hotline.line.rule.Refusals;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.direct.DirectStatement;
import hotline.node.facts.Confirmations;
import hotline.node.officer.OfficerSigner;
import hotline.node.outbox.ChainSigner;
import hotline.node.outbox.Outbox;
import hotline.node.outbox.OutboxSender;
import hotline.node.outbox.VerifiedRecord;
import hotline.node.record.ApplyResult;
import hotline.node.record.LocalRecord;
import hotline.node.urgent.UrgentLane;
import hotline.record.cbor.Defect;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs this party's statements, stores them in the outbox or passes them to the urgent lane, and
 * waits briefly for their outcome.
 */
public final class StatementService {
  private static final Logger LOG = LoggerFactory.getLogger(StatementService.class);

  /**
   * How long a caller waits for its statement to be recorded before it receives the reply QUEUED.
   */
  private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(3);

  /** How long {@link #awaitOutcomes} waits for all its statements together. */
  private static final Duration BATCH_OUTCOME_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration RECORD_TIMEOUT = Duration.ofSeconds(10);

  /** How long to wait before replying QUEUED when the host is unreachable. */
  private static final Duration UNREACHABLE_HOST_TIMEOUT = Duration.ofMillis(400);

  private static final long RESULT_POLL_INTERVAL_MS = 50;

  /**
   * The maximum number of times that an officer is asked to sign one statement. A further attempt
   * can be needed when the statement's content includes its signing time.
   */
  private static final int MAX_SIGNING_ATTEMPTS = 3;

  /**
   * The codes of the final refusals after which no later statement of the same chain can be
   * accepted. The refusal of a withdrawn statement is not among them.
   */
  private static final Set<String> CHAIN_BREAKING_REFUSAL_CODES =
      Set.of(
          Refusals.UNKNOWN_KEY.code(),
          Refusals.KEY_REVOKED.code(),
          Refusals.BAD_SIGNATURE.code(),
          ChainVerdict.NOT_BEGUN,
          ChainVerdict.WRONG_PREVIOUS);

  /** The first sentence of the reply that a user receives after sending an urgent statement. */
  public static final Sentence URGENT_SENT_MESSAGE = Sentence.of("reply.sent");

  private final SigningKeyCheck signingKeyCheck;
  private final Outbox outbox;
  private final OutboxSender outboxSender;
  private final ChainSigner nodeSigner;
  private final ChainSigner rootSigner;
  private final UrgentLane urgentLane;
  private final LocalRecord record;
  private final Confirmations confirmations;
  private final ChangeCounter changeCounter;
  private final Threads threads;
  private final Optional<UrgentProfile> urgentProfile;
  private final SubmissionResults submissionResults;
  private volatile Consumer<Statement> statementSignedListener = _ -> {};

  /**
   * The dependencies for signing and submitting statements.
   *
   * @param signingKeyCheck determines whether this node may sign
   */
  public record SigningSetup(
      Outbox outbox,
      OutboxSender sender,
      ChainSigner nodeSigner,
      ChainSigner rootSigner,
      UrgentLane urgent,
      LocalRecord record,
      Confirmations confirmations,
      ChangeCounter changes,
      Warnings warnings,
      Threads threads,
      SigningKeyCheck signingKeyCheck,
      Optional<UrgentProfile> urgentProfile) {}

  public StatementService(SigningSetup setup) {
    this.signingKeyCheck = setup.signingKeyCheck();
    this.outbox = setup.outbox();
    this.outboxSender = setup.sender();
    this.nodeSigner = setup.nodeSigner();
    this.rootSigner = setup.rootSigner();
    this.urgentLane = setup.urgent();
    this.record = setup.record();
    this.confirmations = setup.confirmations();
    this.changeCounter = setup.changes();
    this.threads = setup.threads();
    this.urgentProfile = setup.urgentProfile();
    this.submissionResults = new SubmissionResults(setup.warnings(), outbox.waitingStatements());
  }

  /** Sets the listener for statements that are refused after their caller was answered QUEUED. */
  public void onLateRefusal(BiConsumer<Statement, Reply> listener) {
    submissionResults.onLateRefusal(listener);
  }

  /** Sets the listener that is called once a routine statement is durable in the outbox. */
  public void onSigned(Consumer<Statement> listener) {
    statementSignedListener = listener;
  }

  /** Returns the object that checks whether this node may sign statements. */
  public SigningKeyCheck signingKeyCheck() {
    return signingKeyCheck;
  }

  /**
   * Signs a statement with the node key, submits it in the routine lane, and waits briefly for its
   * outcome.
   */
  public Reply submit(Body statementBody) {
    return submit(nodeSigner, _ -> statementBody);
  }

  /**
   * Signs and submits a routine statement whose content includes its own signing time, and waits
   * briefly for its outcome.
   *
   * @param bodyForSigningTime builds the content from the signing time, in µs since 1970 UTC
   */
  public Reply submit(LongFunction<Body> bodyForSigningTime) {
    return submit(nodeSigner, bodyForSigningTime);
  }

  /**
   * Submits a statement in the routine lane, signed with the root key. This is needed for terms
   * that change keys.
   */
  public Reply submitAsRoot(Body statementBody) {
    Optional<Reply> refusal = signingKeyCheck.rootKeyRefusal();
    return refusal.isPresent() ? refusal.get() : submit(rootSigner, _ -> statementBody);
  }

  /** Signs a statement with the root key, and passes it to {@code submitter} for submission. */
  public Reply signDetachedAsRoot(Body statementBody, Function<Statement, Reply> submitter) {
    Optional<Reply> refusal = signingKeyCheck.rootKeyRefusal();
    return refusal.isPresent()
        ? refusal.get()
        : submitter.apply(rootSigner.signForEmbedding(statementBody));
  }

  /** Waits a limited time for a condition on the record, and returns whether it is met. */
  public boolean awaitRecord(BooleanSupplier condition) throws InterruptedIOException {
    return changeCounter.awaitUntil(
        condition, threads.allowedBlockingTimeUntil(condition, RECORD_TIMEOUT));
  }

  /**
   * Signs and stores a routine statement without waiting for its outcome. The caller passes the
   * reply's ID to {@link #awaitOutcomes}.
   */
  public Reply enqueue(Body statementBody) {
    return submit(
        nodeSigner,
        _ -> statementBody,
        id -> Reply.queued(id.toString(), true, Sentence.of("reply.queued")));
  }

  /** Waits for the outcomes of several statements, and returns their replies in the same order. */
  public List<Reply> awaitOutcomes(List<StatementId> ids) {
    return awaitOutcomes(ids, BATCH_OUTCOME_TIMEOUT);
  }

  private List<Reply> awaitOutcomes(List<StatementId> ids, Duration timeout) {
    long waitStartNs = threads.nanoTime();
    return ids.stream().map(id -> awaitResult(id, waitStartNs, timeout)).toList();
  }

  /** Works like {@link #awaitOutcomes(List)}, but waits no longer than {@link #submit(Body)}. */
  public List<Reply> awaitOutcomesBriefly(List<StatementId> ids) {
    return awaitOutcomes(ids, OUTCOME_TIMEOUT);
  }

  private Reply submit(ChainSigner signer, LongFunction<Body> bodyForSigningTime) {
    return submit(
        signer, bodyForSigningTime, id -> awaitResult(id, threads.nanoTime(), OUTCOME_TIMEOUT));
  }

  private Reply submit(
      ChainSigner signer,
      LongFunction<Body> bodyForSigningTime,
      Function<StatementId, Reply> replyProvider) {
    Optional<Reply> refusal =
        signingKeyCheck
            .signingRefusal()
            .filter(_ -> signer != rootSigner || !signingKeyCheck.isNodeKeyRevoked())
            .or(() ->
                signer == nodeSigner ? signingKeyCheck.invalidKeyRefusal() : Optional.empty());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    // The signing time does not affect whether the content can be decoded, so validate the content
    // with a time of 0.
    Body trialBody = bodyForSigningTime.apply(0);
    Optional<Defect> defect = trialBody.kind().findDefect(trialBody.content());
    if (defect.isPresent()) {
      return undecodableContentRefusal(trialBody, defect.get());
    }
    try {
      Statement statement =
          signer == nodeSigner
              ? signWithNodeKey(bodyForSigningTime)
              : signer.submit(bodyForSigningTime, currentSigningBasis());
      statementSignedListener.accept(statement);
      outboxSender.wake();
      changeCounter.increment();
      return appendWhoSignedSentence(replyProvider.apply(statement.id()), statement);
    } catch (OfficerSigner.InvalidSignatureException e) {
      return Reply.refused(Refusals.OFFICER_SIGNATURE.code(), e.sentence());
    } catch (IOException e) {
      return diskFailureReply(e);
    }
  }

  /** Returns the refusal for content that other nodes could not decode. */
  private static Reply undecodableContentRefusal(Body statementBody, Defect defect) {
    return Reply.refused(
        Refusals.BAD_CONTENT.code(),
        Sentence.of(
            "reply.bad-content", statementBody.kind().displayName(), describeDefect(defect)));
  }

  /**
   * Describes why the content of a statement is invalid. Only the defects that user input commonly
   * causes have translated descriptions.
   */
  private static Sentence describeDefect(Defect defect) {
    return switch (defect) {
      case Defect.InvalidText(int max) -> Sentence.of("reply.text-too-long", Integer.toString(max));
      case Defect.BlankText() -> Sentence.of("reply.text-empty");
      case Defect.Other(String description) -> Sentence.verbatim(description);
    };
  }

  /**
   * Signs with the node key, and includes the acting officer's signature if the browser provides it
   * in time.
   */
  private Statement signWithNodeKey(LongFunction<Body> bodyForSigningTime)
      throws IOException, OfficerSigner.InvalidSignatureException {
    Optional<OfficerSigner> officerSigner = OfficerSigner.current();
    for (int attempt = 0; officerSigner.isPresent() && attempt < MAX_SIGNING_ATTEMPTS; attempt++) {
      long timeUs = nodeSigner.nowUs();
      Optional<Officer> officer =
          officerSigner
              .get()
              .sign(
                  nodeSigner.line(),
                  nodeSigner.toOfficerAct(bodyForSigningTime.apply(timeUs)),
                  timeUs,
                  false);
      if (officer.isEmpty()) {
        break;
      }
      Optional<Statement> signed =
          nodeSigner.submit(bodyForSigningTime, officer.get(), currentSigningBasis());
      if (signed.isPresent()) {
        return signed.get();
      }
    }
    return nodeSigner.submit(bodyForSigningTime, currentSigningBasis());
  }

  /**
   * Appends a sentence to the reply that says whether the officer signed the statement as well as
   * the node. The reply is unchanged if the acting officer has no key.
   */
  private static Reply appendWhoSignedSentence(Reply reply, Statement statement) {
    if (OfficerSigner.current().filter(OfficerSigner::hasKey).isEmpty()) {
      return reply;
    }
    String signers =
        statement.officer().isPresent() ? "reply.signed-by-both" : "reply.signed-by-node";
    return reply.withState(reply.state(), reply.sentence().followedBy(Sentence.of(signers)));
  }

  /**
   * Submits a routine statement without waiting for its outcome. Returns empty if this node may not
   * sign or cannot write its outbox.
   */
  public Optional<StatementId> submitAsync(Body statementBody) {
    if (signingKeyCheck.signingRefusal().isPresent()) {
      return Optional.empty();
    }
    try {
      Statement statement = nodeSigner.submit(statementBody, currentSigningBasis());
      statementSignedListener.accept(statement);
      outboxSender.wake();
      return Optional.of(statement.id());
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot submit the statement: writing the outbox failed");
      return Optional.empty();
    }
  }

  /**
   * Submits a statement in the urgent lane. Delivery to every peer has started when this method
   * returns.
   */
  public Reply submitUrgent(Body statementBody) {
    Optional<Reply> refusal = signingKeyCheck.signingRefusal();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Optional<Defect> defect = statementBody.kind().findDefect(statementBody.content());
    if (defect.isPresent()) {
      return undecodableContentRefusal(statementBody, defect.get());
    }
    UrgentLane.SendResult sent =
        urgentLane.submit(statementBody, officerSignature(statementBody).orElse(null));
    return appendWhoSignedSentence(
        Reply.queued(
            sent.statement().id().toString(),
            sent.durable(),
            sent.durable()
                ? URGENT_SENT_MESSAGE
                : URGENT_SENT_MESSAGE.followedBy(Sentence.of("reply.not-kept"))),
        sent.statement());
  }

  private Optional<Officer> officerSignature(Body statementBody) {
    Optional<OfficerSigner> officerSigner = OfficerSigner.current();
    if (officerSigner.isEmpty()) {
      return Optional.empty();
    }
    try {
      return officerSigner
          .get()
          .sign(
              nodeSigner.line(), nodeSigner.toOfficerAct(statementBody), nodeSigner.nowUs(), true);
    } catch (OfficerSigner.InvalidSignatureException e) {
      return Optional.empty();
    }
  }

  private static Reply diskFailureReply(IOException e) {
    return Reply.refused(RefusalCodes.DISK, Sentence.of("reply.disk", e.getMessage()));
  }

  /**
   * Withdraws a flight-planning statement that is still waiting in the outbox. The host may have
   * received the statement already, and can then record it instead of the withdrawal, so it is not
   * reported as refused.
   *
   * @return false if the statement is no longer waiting, or belongs to a chain from before the last
   *     restart
   */
  public boolean withdraw(Statement original) throws IOException {
    if (nodeSigner.withdraw(original.id()) == null) {
      return false;
    }
    outboxSender.wake();
    changeCounter.increment();
    return true;
  }

  /**
   * Returns the basis for a statement that is signed now: the part of the record that this node has
   * verified, and the hash of the terms in force.
   */
  private ChainSigner.SigningBasis currentSigningBasis() throws IOException {
    return new ChainSigner.SigningBasis(
        record.basis(),
        record
            .read(state -> state.agreement().termsInForce())
            .map(TermsInForce::hash)
            .orElse(null));
  }

  /** Waits for the statement's result, and returns QUEUED if there is none within the timeout. */
  private Reply awaitResult(StatementId id, long waitStartNs, Duration timeout) {
    BooleanSupplier isOver =
        () ->
            findResult(id).isPresent()
                || (threads.nanoTime() - waitStartNs > UNREACHABLE_HOST_TIMEOUT.toNanos()
                    && isSendingObstructed());
    Duration remaining = timeout.minusNanos(threads.nanoTime() - waitStartNs);
    long allowedNs = threads.allowedBlockingTimeUntil(isOver, remaining).toNanos();
    long deadlineNs = threads.nanoTime() + allowedNs;
    try {
      while (threads.nanoTime() < deadlineNs && !isOver.getAsBoolean()) {
        // Poll, because there is no notification when the host turns out to be unreachable.
        submissionResults.awaitResult(id, RESULT_POLL_INTERVAL_MS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return findResult(id).orElseGet(() -> markQueuedAndReply(id));
  }

  private boolean isSendingObstructed() {
    return !outboxSender.lastError().isEmpty() || outboxSender.unconfirmedRefusal().isPresent();
  }

  private Reply markQueuedAndReply(StatementId id) {
    Optional<Reply> result = submissionResults.getResultOrMarkQueued(id);
    if (result.isPresent()) {
      return result.get();
    }
    Optional<String> hostsWords = outboxSender.unconfirmedRefusal();
    if (hostsWords.isPresent()) {
      return Reply.queued(id.toString(), true, Sentence.of("reply.queued-held", hostsWords.get()));
    }
    String sendFailure = outboxSender.lastError();
    String key = sendFailure.isEmpty() ? "reply.queued" : "reply.queued-because";
    if (outbox.findWaiting(id).filter(DirectStatement::isEligible).isPresent()) {
      key = sendFailure.isEmpty() ? "reply.queued-direct" : "reply.queued-direct-because";
    }
    return Reply.queued(id.toString(), true, Sentence.of(key, sendFailure));
  }

  /** Returns the result of one of this node's statements, if it has one yet. */
  public Optional<Reply> findResult(StatementId id) {
    if (submissionResults.storedResult(id) == null && outbox.findWaiting(id).isPresent()) {
      return Optional.empty();
    }
    // The result is stored before the statement leaves the outbox, which may have happened since
    // the check above.
    Reply result = submissionResults.storedResult(id);
    return result == null
        ? findResultInRecord(id)
        : Optional.of(withConfirmedStateIfConfirmed(result));
  }

  private Optional<Reply> findResultInRecord(StatementId id) {
    OptionalLong index = record.indexOf(id);
    return index.isEmpty()
        ? Optional.empty()
        : Optional.of(
            withConfirmedStateIfConfirmed(
                new Reply(
                    true, Reply.State.RECORDED, Outcome.OK, "", id.toString(), index.getAsLong())));
  }

  private Reply withConfirmedStateIfConfirmed(Reply reply) {
    Long index = reply.index();
    boolean confirmed =
        index != null
            && reply.state() == Reply.State.RECORDED
            && index < confirmations.confirmedEntryCount();
    return confirmed
        ? reply.withState(Reply.State.CONFIRMED, Sentence.of("reply.confirmed"))
        : reply;
  }

  /** Stores the result of a recorded statement, if it is this party's. */
  public void onRecorded(ApplyResult.Recorded recorded) {
    if (!signingKeyCheck.isFromOwnParty(recorded.statement())) {
      return;
    }
    Outcome outcome = recorded.outcome();
    StatementId id = recorded.statement().id();
    boolean accepted = outcome.verdict() == Verdict.ACCEPTED;
    submissionResults.setResult(
        recorded.statement(),
        new Reply(
            accepted,
            accepted ? Reply.State.RECORDED : Reply.State.REFUSED,
            outcome.code(),
            accepted ? describeRecorded(recorded.statement()) : outcome.sentence(),
            id.toString(),
            recorded.index()));
    outboxSender.onRecorded(id);
  }

  private Sentence describeRecorded(Statement statement) {
    if (urgentProfile.isEmpty()) {
      return Sentence.of("reply.recorded");
    }
    Sentence recorded = Sentence.of("profile.recorded");
    int kind = statement.header().kind();
    if (kind == Kind.TERMS_PROPOSE.code()) {
      return recorded.followedBy(
          Sentence.of("profile.terms-file", urgentProfile.get().displayName()));
    }
    return kind == Kind.NOTICE.code() || kind == Kind.NOTICE_STATE.code()
        ? recorded.followedBy(urgentProfile.get().sentence())
        : recorded;
  }

  /** Wakes the thread, if any, that is waiting for the result of the given statement. */
  public void wakeThreadAwaitingResult(StatementId id) {
    submissionResults.wakeThreadAwaitingResult(id);
  }

  /** Handles one of this node's statements that can never be recorded. */
  public void onRefused(Statement statement, VerifiedRecord.FinalRefusal refusal) {
    if (CHAIN_BREAKING_REFUSAL_CODES.contains(refusal.code())) {
      nodeSigner.onRefused(statement);
      rootSigner.onRefused(statement);
    }
    submissionResults.setResult(
        statement,
        new Reply(
            false,
            Reply.State.REFUSED,
            refusal.code(),
            refusal.sentence(),
            statement.id().toString(),
            null));
    submissionResults.wakeThreadAwaitingResult(statement.id());
    changeCounter.increment();
  }

  /** Returns the reply for a request that the rules would refuse, before anything is signed. */
  public static Reply refused(Refusal refusal, Object... details) {
    return Reply.refused(refusal.code(), refusal.formatMessage(details));
  }
}
