package hotline.node.record.host;

import hotline.line.VerifiedSignature;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.disclosure.Nonce;
import hotline.line.rule.Refusals;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.order.NotOrderedException;
import hotline.node.order.Sequencer;
import hotline.node.peer.Submitter;
import hotline.node.record.CheckedEntry;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import hotline.record.statement.Malformed;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;

/**
 * Accepts statements at the host and passes them to the sequencer. Signatures are verified
 * beforehand on the caller's thread, so they do not slow the sequencer. This class is thread-safe.
 */
public final class StatementIntake implements Submitter {
  private static final Duration ENTRY_APPLY_TIMEOUT = Duration.ofSeconds(2);

  /**
   * How long a batch waits for the preceding batch of its chain. It is shorter than the sending
   * node's timeout for the call.
   */
  private static final Duration PREVIOUS_BATCH_TIMEOUT = Duration.ofSeconds(3);

  /** Limits concurrent signature checks, so that one core remains free for the urgent lane. */
  private final Semaphore signatureCheckPermits =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() - 1), true);

  private final LineId line;
  private final LocalRecord record;
  private final Keyring keys;
  private final Sequencer sequencer;
  private final String party;
  private final String node;
  private final Signer logSigner;
  private final InstantSource clock;
  private final Threads threads;
  private final BatchOrderer batchOrderer;
  private final ChangeCounter recordedEntryCounter = new ChangeCounter();

  /**
   * Creates an intake that submits to {@code sequencer} and signs promises with {@code logSigner}.
   */
  public StatementIntake(
      LocalRecord record,
      Keyring keys,
      Sequencer sequencer,
      String party,
      String node,
      Signer logSigner,
      InstantSource clock,
      Threads threads) {
    this.line = record.line();
    this.record = record;
    this.keys = keys;
    this.sequencer = sequencer;
    this.party = party;
    this.node = node;
    this.logSigner = logSigner;
    this.clock = clock;
    this.threads = threads;
    this.batchOrderer =
        new BatchOrderer(
            id -> record.indexOf(id).isPresent(),
            threads.allowedBlockingTime(PREVIOUS_BATCH_TIMEOUT));
    record.addRecordedListener(_ -> recordedEntryCounter.increment());
  }

  /**
   * Submits one statement. The future completes when the statement is durable or has been refused,
   * and fails with {@link NotOrderedException} otherwise.
   */
  public CompletableFuture<SubmissionResult> submitAsync(byte[] bytes) {
    return switch (Statements.parse(bytes)) {
      case Malformed(String code, String message) ->
          CompletableFuture.completedFuture(new SubmissionResult.Rejected(code, message));
      case Statement statement -> submitAsync(statement);
    };
  }

  /** Submits a statement that has already been parsed. */
  public CompletableFuture<SubmissionResult> submitAsync(Statement statement) {
    return orderStatement(statement).thenApply(StatementIntake::toSubmissionResult);
  }

  private static SubmissionResult toSubmissionResult(RecordMachine.Placement answer) {
    return switch (answer) {
      case RecordMachine.Placement.Placed(long index, Optional<Hash> _) ->
          new SubmissionResult.Ordered(index);
      case RecordMachine.Placement.NotPlaced(String code, String message) ->
          new SubmissionResult.Rejected(code, message);
    };
  }

  /**
   * Submits a statement like {@link #submitAsync(Statement)}, but the result also contains the
   * Merkle leaf hash of a newly recorded statement.
   */
  public CompletableFuture<RecordMachine.Placement> orderStatement(Statement statement) {
    PrecheckResult checked = precheckUntilFirstRefusal(List.of(statement)).getFirst();
    CompletableFuture<RecordMachine.Placement> answer = orderStatement(checked);
    if (checked instanceof PrecheckResult.ReadyToOrder) {
      batchOrderer.onSubmitted(statement.id(), answer);
    }
    return answer;
  }

  private CompletableFuture<RecordMachine.Placement> orderStatement(PrecheckResult checked) {
    return switch (checked) {
      case PrecheckResult.Answered answered -> answered.answer();
      case PrecheckResult.ReadyToOrder(CheckedEntry entry) ->
          sequencer.submit(entry.statement().bytes(), entry).thenApply(RecordMachine::decodeResult);
    };
  }

  /** The result of checking a statement before it is passed to the sequencer. */
  private sealed interface PrecheckResult {
    record Answered(CompletableFuture<RecordMachine.Placement> answer) implements PrecheckResult {}

    record ReadyToOrder(CheckedEntry entry) implements PrecheckResult {}
  }

  /**
   * Checks a statement's line, key and signature before it is ordered.
   *
   * @param recordedIndex the statement's index, if it is already in the record
   */
  private PrecheckResult precheck(Statement statement, OptionalLong recordedIndex) {
    // Skip the key check if exactly these bytes are already recorded, because the key may have been
    // replaced since then.
    if (recordedIndex.isPresent() && isRecordedAt(recordedIndex.getAsLong(), statement.bytes())) {
      return alreadyRecordedPrecheck(recordedIndex.getAsLong());
    }
    if (!statement.header().line().equals(line)) {
      return refusedPrecheck(
          Refusals.WRONG_LINE.code(), "This statement belongs to a different line.");
    }
    Optional<PublicKey> key = keys.key(statement);
    if (key.isEmpty() && !sequencer.isLeading()) {
      String message =
          "This machine of the host may not know the statement's key yet. Send it to the leader.";
      return new PrecheckResult.Answered(
          CompletableFuture.failedFuture(
              new NotOrderedException(NotOrderedException.Reason.UNKNOWN, message, null)));
    }
    String signerParty = statement.header().chain().party();
    if (key.isEmpty() && keys.hasLeft(signerParty)) {
      return refusedPrecheck(
          Refusals.PARTY_LEFT.code(), Refusals.PARTY_LEFT.formatMessage(signerParty).toString());
    }
    if (key.isEmpty()) {
      return keys.isRevoked(statement.header().chain().party(), statement.keyId())
          ? refusedPrecheck(
              Refusals.KEY_REVOKED.code(),
              "The statement's party has revoked the key that signed it.")
          : refusedPrecheck(
              Refusals.UNKNOWN_KEY.code(),
              "This party and node have no valid key with the statement's key ID.");
    }
    if (!statement.signedBy(key.get())) {
      return refusedPrecheck(Refusals.BAD_SIGNATURE.code(), "The signature is invalid.");
    }
    if (recordedIndex.isPresent()) {
      return alreadyRecordedPrecheck(recordedIndex.getAsLong());
    }
    return new PrecheckResult.ReadyToOrder(
        new CheckedEntry(statement, new VerifiedSignature(statement.id(), key.get())));
  }

  /**
   * Orders the statements of a batch together, so that they share disk syncs. Returns the
   * placements of the statements before the first one that was not recorded.
   *
   * @param pipelined whether to wait first for the preceding statement of the batch's chain
   */
  List<RecordMachine.Placement.Placed> orderBatch(List<Statement> batch, boolean pipelined) {
    List<CompletableFuture<RecordMachine.Placement>> answers = new ArrayList<>();
    // Check all statements before submitting any, because the sequencer syncs its log to disk
    // whenever its queue is empty.
    List<PrecheckResult> checked =
        precheckUntilFirstRefusal(sequencer.isLeading() ? batch : List.of());
    if (checked.isEmpty() || (pipelined && !awaitTurn(checked.getFirst()))) {
      return List.of();
    }
    for (PrecheckResult each : checked) {
      // Only the leader preserves the order of its submissions.
      if (!sequencer.isLeading()) {
        break;
      }
      CompletableFuture<RecordMachine.Placement> answer = orderStatement(each);
      if (answer.isDone() && awaitPlacement(answer).isEmpty()) {
        break;
      }
      answers.add(answer);
    }
    if (!answers.isEmpty()) {
      batchOrderer.onSubmitted(batch.get(answers.size() - 1).id(), answers.getLast());
      // Wait for the last result first, so that this thread is woken only once.
      var _ = awaitPlacement(answers.getLast());
    }
    return answers.stream()
        .map(StatementIntake::awaitPlacement)
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }

  private boolean awaitTurn(PrecheckResult first) {
    if (!(first instanceof PrecheckResult.ReadyToOrder(CheckedEntry entry))) {
      return true;
    }
    StatementId previous = entry.statement().header().previous();
    return previous == null
        || batchOrderer.awaitTurn(entry.statement().header().chain().party(), previous);
  }

  /**
   * Checks statements in order, up to and including the first that is refused. The record's read
   * lock and the permit for signature checks are each acquired once for the whole list. Both are
   * fair, so acquiring them for every statement would cause a thread switch each time.
   */
  private List<PrecheckResult> precheckUntilFirstRefusal(List<Statement> batch) {
    List<OptionalLong> indexes =
        record.read(_ -> batch.stream().map(each -> record.indexOf(each.id())).toList());
    List<PrecheckResult> results = new ArrayList<>();
    signatureCheckPermits.acquireUninterruptibly();
    try {
      for (int i = 0; i < batch.size(); i++) {
        PrecheckResult checked = precheck(batch.get(i), indexes.get(i));
        results.add(checked);
        if (checked instanceof PrecheckResult.Answered known
            && awaitPlacement(known.answer()).isEmpty()) {
          break;
        }
      }
    } finally {
      signatureCheckPermits.release();
    }
    return results;
  }

  private static Optional<RecordMachine.Placement.Placed> awaitPlacement(
      CompletableFuture<RecordMachine.Placement> answer) {
    try {
      return answer.join() instanceof RecordMachine.Placement.Placed placed
          ? Optional.of(placed)
          : Optional.empty();
    } catch (CompletionException e) {
      return Optional.empty();
    }
  }

  @Override
  public int submitBatch(List<Statement> batch) {
    return orderBatch(batch, false).size();
  }

  @Override
  public int submitPipelinedBatch(List<Statement> batch) {
    return orderBatch(batch, true).size();
  }

  private boolean isRecordedAt(long index, byte[] bytes) {
    try {
      return record.entries().leafHash(index).equals(Merkle.leaf(bytes));
    } catch (IOException e) {
      return false;
    }
  }

  private static PrecheckResult alreadyRecordedPrecheck(long index) {
    return completedPrecheck(new RecordMachine.Placement.Placed(index, Optional.empty()));
  }

  private static PrecheckResult refusedPrecheck(String code, String message) {
    return completedPrecheck(new RecordMachine.Placement.NotPlaced(code, message));
  }

  private static PrecheckResult completedPrecheck(RecordMachine.Placement answer) {
    return new PrecheckResult.Answered(CompletableFuture.completedFuture(answer));
  }

  @Override
  public SubmissionResult submit(byte[] statement) throws IOException {
    try {
      return submitAsync(statement).join();
    } catch (CompletionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new IOException(cause.getMessage(), cause);
    }
  }

  /**
   * Returns an entry's leaf hash. If another machine ordered the entry, waits until it is applied
   * here.
   */
  private Hash awaitLeafHash(long index) throws IOException {
    if (!recordedEntryCounter.awaitUntil(
        () -> record.size() > index, threads.allowedBlockingTime(ENTRY_APPLY_TIMEOUT))) {
      throw new IOException("this machine has not applied the entry yet; resend the statement");
    }
    return record.entries().leafHash(index);
  }

  /**
   * Returns the host's signed promise for an entry. On a given machine, repeated calls return the
   * same bytes. The promise contains the recorded leaf hash, never a hash of the submitted bytes: a
   * statement can be resubmitted with a different signature, and a promise for that would be proof
   * against the host.
   *
   * @param recipientParty the party that signed the statement
   * @param knownLeafHash the leaf hash, if the machine that ordered the entry has reported it
   * @throws IOException if the record cannot be read
   */
  public byte[] signPromise(String recipientParty, long index, Optional<Hash> knownLeafHash)
      throws IOException {
    Hash leaf = knownLeafHash.isPresent() ? knownLeafHash.get() : awaitLeafHash(index);
    Instant fallbackTime = record.size() > index ? Instant.EPOCH : clock.instant();
    InclusionPromise promise =
        new InclusionPromise(
            keys.epoch(),
            index,
            leaf,
            Micros.fromInstant(record.receivedAt(index).orElse(fallbackTime)));
    byte[] nonce =
        Arrays.copyOf(Merkle.plain(promise.toPayload().encode()).bytes(), Nonce.LENGTH_BYTES);
    Document.Header header =
        new Document.Header(
            line,
            party,
            node,
            recipientParty,
            DocumentType.PROMISE,
            Nonce.of(nonce),
            promise.hostTimeUs());
    return Document.sign(logSigner, header, promise.toPayload()).bytes();
  }
}
