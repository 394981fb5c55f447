package hotline.node.outbox;

import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.node.store.FramedFile;
import hotline.record.merkle.Hash;
import hotline.record.signature.Signer;
import hotline.record.statement.Basis;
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
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Signs the statements of one routine-lane chain in sequence and adds them to the outbox.
 *
 * <p>Every start of a node begins a new chain, so that a node restored from a backup cannot sign a
 * second statement with a sequence number that it has already used. The chain's BEGIN is signed
 * together with its first statement. If a disk failure loses a statement, the chain is abandoned
 * and a new one begun: no sequence number is ever signed twice.
 *
 * <p>Times never decrease within a chain. If the clock is set back by more than ten seconds, a new
 * chain is begun, so that later statements do not inherit the wrong time.
 *
 * <p>This class is thread-safe.
 */
public final class ChainSigner {
  /**
   * The largest amount by which the clock may be set back without ending the current chain of
   * statements. Until the clock has caught up, statements repeat the time of the last one. A larger
   * change begins a new chain.
   */
  private static final long TOLERATED_CLOCK_SETBACK_US = 10_000_000;

  /**
   * The maximum number of new chains that this signer begins because the clock was set back.
   * Version 1 of the rules allows a node only 1,024 chains, and a clock that keeps jumping must not
   * use them all up.
   */
  private static final int MAX_NEW_CHAINS_FOR_CLOCK_SETBACK = 32;

  private final LineId line;
  private final Mode mode;
  private final Signer signer;
  private final Outbox outbox;
  private final InstantSource clock;
  private final Supplier<ChainBody.Begin> beginBodySupplier;
  private final SecureRandom random;
  private final String party;
  private final String node;

  /**
   * The random identifier of the current chain. This field, the sequence number and the previous
   * statement's ID are guarded by this object's lock.
   */
  private Incarnation incarnation;

  private long sequence;
  private @Nullable StatementId previousId;

  /**
   * The handle for the outbox's write of the chain's latest statement. It is used to detect that
   * the write has failed.
   */
  private FramedFile.@Nullable WriteTicket latestWriteTicket;

  /** Whether the chain cannot be continued, for example because the outbox lost a statement. */
  private boolean chainBroken;

  private volatile long lastStatementTimeUs;

  /** The number of chains that were abandoned because the clock was set back. */
  private final AtomicInteger clockSetbackCount = new AtomicInteger();

  /**
   * Creates a signer for {@code party}'s {@code node}.
   *
   * @param beginBodySupplier supplies the body of each BEGIN, which lists the heads of the known
   *     chains
   */
  public ChainSigner(
      LineId line,
      String party,
      String node,
      Mode mode,
      Signer signer,
      Outbox outbox,
      InstantSource clock,
      SecureRandom random,
      Supplier<ChainBody.Begin> beginBodySupplier) {
    this.line = line;
    this.party = party;
    this.node = node;
    this.mode = mode;
    this.signer = signer;
    this.outbox = outbox;
    this.clock = clock;
    this.beginBodySupplier = beginBodySupplier;
    this.random = random;
    this.incarnation = newIncarnation();
  }

  private Incarnation newIncarnation() {
    byte[] name = new byte[Incarnation.BYTES];
    random.nextBytes(name);
    return Incarnation.of(name);
  }

  /** The part of the record and the terms that the node had verified when it signed. */
  public record SigningBasis(@Nullable Basis basis, @Nullable Hash terms) {
    /**
     * The signing basis of a node that has not yet verified any part of the record or any terms.
     */
    public static final SigningBasis NONE = new SigningBasis(null, null);
  }

  /**
   * Signs {@code body}, adds it to the outbox and returns once it is durable.
   *
   * @throws IOException if the write fails, in which case the statement is not sent
   */
  public Statement submit(Body body, SigningBasis signingBasis) throws IOException {
    return submit(_ -> body, signingBasis);
  }

  /**
   * Works like {@link #submit(Body, SigningBasis)}, for a body that contains its own signing time.
   *
   * @param bodyForSigningTime creates the body for a given time, in microseconds since the Unix
   *     epoch
   */
  public Statement submit(
      LongFunction<? extends Body> bodyForSigningTime, SigningBasis signingBasis)
      throws IOException {
    Statement statement;
    FramedFile.WriteTicket ticket;
    synchronized (this) {
      ensureChainBegun();
      long timeUs = nextStatementTimeUs();
      statement = sign(bodyForSigningTime.apply(timeUs), timeUs, null, signingBasis);
      ticket = enqueue(statement);
    }
    outbox.awaitDurable(ticket);
    return statement;
  }

  /**
   * Works like {@link #submit(LongFunction, SigningBasis)}, and embeds an officer's signature in
   * the statement. The officer signed the body as it was created for the officer's own signing
   * time.
   *
   * @return the statement, or empty if the body would now be different and the officer must sign
   *     again
   */
  public Optional<Statement> submit(
      LongFunction<? extends Body> bodyForSigningTime,
      Officer officerSignature,
      SigningBasis signingBasis)
      throws IOException {
    Statement statement;
    FramedFile.WriteTicket ticket;
    synchronized (this) {
      ensureChainBegun();
      Body officerSignedBody = bodyForSigningTime.apply(officerSignature.timeUs());
      long timeUs = Math.max(nextStatementTimeUs(), officerSignature.timeUs());
      if (!bodyForSigningTime.apply(timeUs).content().equals(officerSignedBody.content())) {
        // The body contains its signing time, so the statement must carry the time that the officer
        // signed. That is impossible if the chain already has a later statement.
        if (officerSignature.timeUs() < lastStatementTimeUs) {
          return Optional.empty();
        }
        timeUs = officerSignature.timeUs();
      }
      statement = sign(officerSignedBody, timeUs, officerSignature, signingBasis);
      ticket = enqueue(statement);
    }
    outbox.awaitDurable(ticket);
    return Optional.of(statement);
  }

  /**
   * Returns the time that a statement signed now would have, in microseconds since the Unix epoch.
   * This method takes no lock, because an urgent statement needs it.
   */
  public long nowUs() {
    long clockUs = clockUs();
    return isClockSetBack(clockUs) ? clockUs : Math.max(lastStatementTimeUs, clockUs);
  }

  private long clockUs() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant());
  }

  private boolean isClockSetBack(long clockUs) {
    return lastStatementTimeUs - clockUs > TOLERATED_CLOCK_SETBACK_US
        && clockSetbackCount.get() < MAX_NEW_CHAINS_FOR_CLOCK_SETBACK;
  }

  /** Returns the time for the next statement of the present chain. */
  private long nextStatementTimeUs() {
    return Math.max(lastStatementTimeUs, clockUs());
  }

  /**
   * Returns the data that an officer's signature covers: the statement's kind, mode and content.
   */
  public Officer.Act toOfficerAct(Body body) {
    return new Officer.Act(body.kind().code(), mode, body.content());
  }

  /** Returns the line for which statements are signed. */
  public LineId line() {
    return line;
  }

  /**
   * Signs the BEGIN statement that opens the current chain, if the chain is still empty, and waits
   * until that statement is durable.
   */
  public void ensureBeginIsDurable() throws IOException {
    FramedFile.WriteTicket ticket;
    synchronized (this) {
      startNewChainIfBroken();
      if (sequence > 0) {
        return;
      }
      ticket = enqueue(signBegin());
    }
    outbox.awaitDurable(ticket);
  }

  /**
   * Withdraws a statement of this chain that is not yet in the record. It signs a WITHDRAW with the
   * same sequence number, which takes effect if the host orders it first. The original is no longer
   * sent.
   *
   * @return the WITHDRAW, or null if the statement has left the outbox or belongs to another chain
   */
  public @Nullable Statement withdraw(StatementId id) throws IOException {
    Statement withdraw;
    FramedFile.WriteTicket ticket;
    synchronized (this) {
      Statement original = outbox.findWaiting(id).orElse(null);
      if (original == null || !original.header().chain().equals(chain())) {
        return null;
      }
      withdraw = signWithdrawal(original);
      ticket = outbox.replace(id, withdraw).orElse(null);
      if (ticket == null) {
        return null;
      }
    }
    outbox.awaitDurable(ticket);
    return withdraw;
  }

  /**
   * Handles a statement that can never be recorded. If the statement belongs to the current chain,
   * no later statement can follow it, so the next statement begins a new chain.
   */
  public synchronized void onRefused(Statement statement) {
    chainBroken |= statement.header().chain().equals(chain());
  }

  private void ensureChainBegun() throws IOException {
    startNewChainIfBroken();
    if (sequence == 0) {
      // Do not wait for the disk here. The BEGIN statement is synced together with the statement
      // that follows it.
      enqueue(signBegin());
    }
  }

  private Statement signBegin() {
    return sign(beginBodySupplier.get(), nextStatementTimeUs(), null, SigningBasis.NONE);
  }

  private void startNewChainIfBroken() {
    if (isClockSetBack(clockUs())) {
      clockSetbackCount.incrementAndGet();
      lastStatementTimeUs = 0;
      chainBroken = true;
    }
    if (chainBroken || (latestWriteTicket != null && outbox.isWriteLost(latestWriteTicket))) {
      incarnation = newIncarnation();
      sequence = 0;
      previousId = null;
      latestWriteTicket = null;
      chainBroken = false;
    }
  }

  private FramedFile.WriteTicket enqueue(Statement statement) throws IOException {
    chainBroken = true;
    FramedFile.WriteTicket ticket =
        outbox
            .put(statement, latestWriteTicket)
            .orElseThrow(() ->
                new IOException(
                    "the disk failed while the statement was being written. Submit it again."));
    latestWriteTicket = ticket;
    chainBroken = false;
    return ticket;
  }

  /** Signs the next statement, at a time that is never before the previous one. */
  private Statement sign(
      Body body, long timeUs, @Nullable Officer officerSignature, SigningBasis signingBasis) {
    lastStatementTimeUs = timeUs;
    Header header =
        new Header(
            line,
            chain(),
            sequence,
            previousId,
            signingBasis.basis(),
            signingBasis.terms(),
            mode,
            body.kind().code(),
            timeUs);
    Statement statement = Statements.sign(signer, header, body.content(), officerSignature);
    // The sequence number is never rolled back, even if the statement is lost, so that no number is
    // ever signed twice.
    sequence++;
    previousId = statement.id();
    return statement;
  }

  /**
   * Signs the WITHDRAW statement that replaces the given statement in its chain. It carries the
   * original's time, so that times in the chain still never decrease.
   */
  private Statement signWithdrawal(Statement original) {
    ChainBody.Withdraw body = new ChainBody.Withdraw(original.id());
    Header before = original.header();
    return Statements.sign(
        signer,
        new Header(
            line,
            before.chain(),
            before.sequence(),
            before.previous(),
            null,
            null,
            before.mode(),
            body.kind().code(),
            before.timeUs()),
        body.content());
  }

  /**
   * Signs a statement that is to be embedded in another statement, which may be another party's. It
   * is signed in a separate chain, does not become an entry of the record by itself, and is not
   * added to the outbox.
   */
  public Statement signForEmbedding(Body body) {
    Incarnation detached;
    synchronized (this) {
      detached = newIncarnation();
    }
    Header header =
        new Header(
            line,
            new Chain(party, node, detached, Lane.ROUTINE),
            0,
            null,
            null,
            null,
            mode,
            body.kind().code(),
            nowUs());
    return Statements.sign(signer, header, body.content());
  }

  /** Returns the chain that is currently being signed. */
  public synchronized Chain chain() {
    return new Chain(party, node, incarnation, Lane.ROUTINE);
  }
}
