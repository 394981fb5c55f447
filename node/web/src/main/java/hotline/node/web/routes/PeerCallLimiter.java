package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.line.disclosure.Document;
import hotline.node.base.RateLimit;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.StatementBatch;
import hotline.voice.stream.VoiceBatch;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * Limits the calls that other parties make to this node, after TLS has authenticated the caller.
 * Each party has its own rate and concurrency limits, and may request exact volumes only in its own
 * name. Any party may relay statements and checkpoints, because they are signed. This class is
 * thread-safe.
 */
public final class PeerCallLimiter {
  /** The maximum number of concurrent routine calls of one party. */
  static final int ROUTINE_CONCURRENT_CALLS_MAX = 32;

  /**
   * The maximum number of concurrent urgent calls, counted separately so that routine calls cannot
   * block them.
   */
  static final int URGENT_CONCURRENT_CALLS_MAX = 8;

  /**
   * The size of the largest allowed burst of calls, expressed as a number of seconds of calls at
   * the average rate limit.
   */
  static final int BURST_DURATION_S = 10;

  /**
   * The maximum number of tiles and checkpoints that one party may read per second. Two files
   * contain 256 entries, so a follower can catch up at 256,000 entries per second. A follower that
   * is up to date reads about ten files for each checkpoint.
   */
  static final int FILE_READS_PER_SECOND_MAX = 2_000;

  /** The system property with which a benchmark raises the limit on one party's statements. */
  public static final String STATEMENT_RATE_PROPERTY = "hotline.statementsPerSecond";

  private static final int STATEMENTS_PER_SECOND_MAX =
      Integer.getInteger(STATEMENT_RATE_PROPERTY, 2_000);

  /**
   * A separate rate limit for each kind of call, so that a flood of one kind cannot block another.
   */
  private final Map<Call, RateLimit> rateLimitsByCall = new EnumMap<>(Call.class);

  private final RateLimit fileRateLimit;
  private final Map<String, Semaphore> routinePermitsByParty = new ConcurrentHashMap<>();
  private final Map<String, Semaphore> urgentPermitsByParty = new ConcurrentHashMap<>();

  /** Creates a limiter that uses the system's monotonic clock. */
  public PeerCallLimiter() {
    this(System::nanoTime);
  }

  PeerCallLimiter(LongSupplier nanoTime) {
    for (Call call : Call.values()) {
      rateLimitsByCall.put(call, newRateLimit(allowedCallsPerSecond(call), nanoTime));
    }
    this.fileRateLimit = newRateLimit(FILE_READS_PER_SECOND_MAX, nanoTime);
  }

  /**
   * Returns the average calls per second allowed to one party. The limits are far above what an
   * honest node needs, and a refused call is retried.
   */
  static int allowedCallsPerSecond(Call call) {
    return switch (call) {
      // This allows a single party to submit statements at the full rate for which a line is
      // designed.
      case STATEMENTS, BATCH, NEXT_BATCH -> STATEMENTS_PER_SECOND_MAX;
      // Each of ten parties may sign 600 urgent statements per minute. This is twice the rate that
      // one party needs to relay all of them.
      case URGENT -> 200;
      // A low limit is sufficient, because officers write these statements by hand. The receiver
      // also limits the number of new statements from each party.
      case DIRECT -> 20;
      // This allows a new checkpoint of each of the two logs every millisecond.
      case ADD_CHECKPOINT -> 2_000;
      // Each request for exact volumes covers up to 64 notices. The terms set a further limit on
      // how many are answered.
      case DETAILS -> 100;
      // This allows a thousand aircraft to report their positions every ten seconds.
      case TELEMETRY -> 100;
      // The terms allow at most one batch of positions per second.
      case POSITIONS -> 10;
      // On average, a node sends at most one batch of speech every 15 ms.
      case VOICE -> 100;
      // This allows the largest file to arrive in about five seconds.
      case EVIDENCE -> 100;
    };
  }

  private static RateLimit newRateLimit(int averageCallsPerSecond, LongSupplier nanoTime) {
    return new RateLimit(
        averageCallsPerSecond * BURST_DURATION_S, Duration.ofSeconds(BURST_DURATION_S), nanoTime);
  }

  /**
   * Admits a call of {@code party}, or returns empty if the party is over its limits.
   *
   * @param call the kind of call, or empty for reading a file
   */
  public Optional<Permit> tryAdmit(String party, Optional<Call> call) {
    RateLimit rate = call.map(rateLimitsByCall::get).orElse(fileRateLimit);
    if (!rate.tryAcquire(party)) {
      return Optional.empty();
    }
    Semaphore permits =
        call.filter(Call.URGENT::equals).isPresent()
            ? urgentPermitsByParty.computeIfAbsent(
                party, _ -> new Semaphore(URGENT_CONCURRENT_CALLS_MAX))
            : routinePermitsByParty.computeIfAbsent(
                party, _ -> new Semaphore(ROUTINE_CONCURRENT_CALLS_MAX));
    return permits.tryAcquire() ? Optional.of(permits::release) : Optional.empty();
  }

  /** The permit of an admitted call, which must be closed when the call ends. */
  @FunctionalInterface
  public interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  /** Checks a call's body, and returns the error reply if the party may not make this call. */
  public Optional<PeerReply> findRefusalForBody(String party, Call call, byte[] body) {
    return switch (call) {
      case STATEMENTS, URGENT, DIRECT, ADD_CHECKPOINT, TELEMETRY, POSITIONS -> Optional.empty();
      // Statements in a batch count against the same limit as single ones.
      case BATCH, NEXT_BATCH ->
          Objects.requireNonNull(rateLimitsByCall.get(Call.STATEMENTS))
                  .tryAcquireAll(party, StatementBatch.splitIntoStatementBytes(body).size())
              ? Optional.empty()
              : Optional.of(
                  PeerProblems.problem(
                      429, RefusalCodes.BUSY, "This party has sent too many statements."));
      // An invalid batch ends its call, so no other party may send one.
      case VOICE ->
          VoiceBatch.decode(body)
              .filter(batch -> !batch.signer().party().equals(party))
              .map(_ ->
                  PeerProblems.problem(
                      403, RefusalCodes.WRONG_PARTY, "This is the stream of another party."));
      case DETAILS ->
          refuseIfSignedByAnother(
              party,
              body,
              RefusalCodes.NOT_THE_ASKER,
              "Another party signed this request for details.");
      case EVIDENCE ->
          refuseIfSignedByAnother(
              party, body, RefusalCodes.WRONG_PARTY, "Another party signed this part of a file.");
    };
  }

  private static Optional<PeerReply> refuseIfSignedByAnother(
      String party, byte[] body, String code, String detail) {
    return Document.parse(body)
        .toOptional()
        .filter(document -> !document.header().from().equals(party))
        .map(_ -> PeerProblems.problem(403, code, detail));
  }
}
