package hotline.node.urgent;

import hotline.api.alarm.WarningKind;
import hotline.line.base.UtcText;
import hotline.line.body.Kind;
import hotline.line.rule.Refusals;
import hotline.node.base.Backoff;
import hotline.node.base.Loop;
import hotline.node.peer.Submitter;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits urgent statements to the host so that they enter the record. This covers both this node's
 * statements and those received from other parties, whose nodes may be offline by then. All work is
 * done by one background loop.
 *
 * <p>A statement of this node is resubmitted until it is in the record. The recorder gives up only
 * if the host has refused the statement and its key can never become valid again. Nothing is
 * submitted until the line has terms.
 */
final class UrgentRecorder implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(UrgentRecorder.class);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(5);

  /** How long to wait for a submitted statement to appear in the record before resubmitting it. */
  private static final long RESUBMIT_DELAY_NS = Duration.ofSeconds(10).toNanos();

  private final UrgentLane.Identity identity;
  private final UrgentStore store;
  private final Submitter submitter;
  private final UrgentLane.LaneContext context;

  private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));
  private final Loop loop;

  /** The monotonic time at which each statement was last submitted. Accessed only by the loop. */
  private final Map<StatementId, Long> lastSubmittedNsByStatement = new HashMap<>();

  UrgentRecorder(
      UrgentLane.Identity identity,
      UrgentStore store,
      Submitter submitter,
      UrgentLane.LaneContext context) {
    this.identity = identity;

    this.store = store;
    this.submitter = submitter;
    this.context = context;
    this.loop = context.threads().newLoop("urgent to the record", this::submitUnrecorded);
  }

  void start() {
    loop.start();
  }

  void wake() {
    loop.wake();
  }

  private Duration submitUnrecorded() {

    if (!context.hasTerms()) {
      return IDLE_POLL_INTERVAL;
    }
    markAlreadyRecordedStatements();
    List<Statement> missing = statementsMissingFromRecord();
    long nowNs = context.threads().nanoTime();
    lastSubmittedNsByStatement.keySet().retainAll(missing.stream().map(Statement::id).toList());
    for (Statement each : missing) {
      Long previousSubmitNs = lastSubmittedNsByStatement.get(each.id());
      if (loop.isClosed()
          || (previousSubmitNs != null && nowNs - previousSubmitNs < RESUBMIT_DELAY_NS)) {
        continue;
      }
      try {
        if (submitter.submit(each.bytes())
            instanceof Submitter.SubmissionResult.Rejected rejection) {
          (previousSubmitNs == null ? LOG.atWarn() : LOG.atDebug())
              .addKeyValue("id", each.id())
              .addKeyValue("code", rejection.code())
              .log("the record refused an urgent statement: {}", rejection.sentence());
          if (store.findOwnStatement(each.id()).isPresent()
              && isKeyPermanentlyInvalid(each, rejection)) {
            abandonStatement(each);
          }
        }
        lastSubmittedNsByStatement.put(each.id(), context.threads().nanoTime());
        backoff.reset();
      } catch (IOException e) {
        return backoff.recordFailureAndGetDelay();
      }
    }
    return IDLE_POLL_INTERVAL;
  }

  /**
   * Marks this node's urgent statements as recorded if the record already contains them. This check
   * is needed because the record announces each entry only once. A key statement can be submitted
   * to this node after that announcement, either for a second time or after another party's node
   * has forwarded it to the host.
   */
  private void markAlreadyRecordedStatements() {
    for (Statement each : store.unrecordedOwnStatements()) {
      if (context.isRecorded(each.id())) {
        store.markRecordedOrAbandoned(each.id());
        context.onLaneStateChanged();
      }
    }
  }

  /**
   * Returns whether the signing key of a refused statement is permanently invalid, because it was
   * revoked or replaced or because this party has left the line. This node checks that itself,
   * because the host's reason for the refusal may be false. The node's current key does not count
   * as invalid merely because its enrolment has not been recorded yet.
   */
  private boolean isKeyPermanentlyInvalid(
      Statement statement, Submitter.SubmissionResult.Rejected refusal) {
    if (!context.areAllKeysKnown() || context.signingKeyOf(statement).isPresent()) {
      return false;
    }
    boolean replaced = !statement.keyId().equals(identity.signer().publicKey().id());
    boolean left =
        refusal.code().equals(Refusals.PARTY_LEFT.code()) && !context.isParty(identity.party());
    return context.isRevoked(statement) || replaced || left;
  }

  /** Stops submitting a statement, and warns the officers unless it is an automatic receipt. */
  private void abandonStatement(Statement statement) {
    if (SendPriority.of(statement) != SendPriority.RECEIPT) {
      String kind = Kind.ofCode(statement.header().kind()).orElseThrow().displayName();
      Instant signedAt = UtcText.toInstant(statement.header().timeUs());
      context
          .warnings()
          .raise(
              WarningKind.STATEMENT_REFUSED.about(kind.toLowerCase(Locale.ROOT)),
              Sentence.of(
                  "warning.refused-later", kind, signedAt, Sentence.of("warning.refused-key")));
    }
    store.markRecordedOrAbandoned(statement.id());
    context.onLaneStateChanged();
  }

  private List<Statement> statementsMissingFromRecord() {
    List<Statement> missing = new ArrayList<>(store.unrecordedOwnStatements());
    for (UrgentStore.ReceivedStatement each : store.receivedStatements()) {
      if (!each.byRecord() && !context.isRecorded(each.statement().id())) {
        missing.add(each.statement());
      }
    }
    return missing;
  }

  @Override
  public void close() {
    loop.close();
  }
}
