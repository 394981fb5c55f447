package hotline.node.direct;

import hotline.api.RefusalCodes;
import hotline.node.base.RateLimit;
import hotline.node.direct.DirectExchange.DirectDependencies;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Verifies and stores the routine statements that other nodes send directly. A statement is shown
 * before it is written, and acknowledged only once it is durable. Receiving is idempotent.
 */
final class DirectReceiver {
  /**
   * The refusal code for a statement that is not signed with a key in force. It is the only refusal
   * with HTTP status 422 after which the sender retries.
   */
  static final String SIGNATURE_REFUSAL_CODE = "signature";

  /**
   * The maximum number of new statements of one kind that are accepted from one party per minute.
   */
  static final int NEW_STATEMENTS_PER_MINUTE_MAX = 60;

  private final DirectDependencies dependencies;
  private final RecordingStatusResolver statusResolver;
  private final DirectAddressees addressees;
  private final Runnable onStatementStored;
  private final RateLimit rateLimit;

  DirectReceiver(
      DirectDependencies dependencies,
      RecordingStatusResolver statusResolver,
      DirectAddressees addressees,
      Runnable onStatementStored) {
    this.dependencies = dependencies;
    this.statusResolver = statusResolver;
    this.addressees = addressees;
    this.onStatementStored = onStatementStored;
    this.rateLimit =
        new RateLimit(
            NEW_STATEMENTS_PER_MINUTE_MAX, Duration.ofMinutes(1), dependencies.threads()::nanoTime);
  }

  PeerReply receive(byte[] bytes) {
    DirectStatement direct =
        Statements.parse(bytes) instanceof Statement statement
            ? DirectStatement.of(statement, dependencies.clock().instant()).orElse(null)
            : null;
    if (direct == null) {
      return PeerProblems.problem(
          422, RefusalCodes.MALFORMED, "This is not a routine status change, question or answer.");
    }
    Optional<PeerReply> refusal = findRefusal(direct);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (dependencies.store().get(direct.id()).isEmpty()) {
      if (isDecidedInRecord(direct)) {
        return PeerReply.empty(204);
      }
      // Only new statements count towards the rate limit. Anyone can replay an old statement, and
      // could otherwise exhaust its signer's limit.
      if (!rateLimit.tryAcquire(direct.party() + " " + direct.body().kind())
          || !dependencies.store().add(direct, this::isEvictable)) {
        return PeerProblems.problem(
            429, RefusalCodes.BUSY, "Too many unrecorded statements of this kind.");
      }
      onStatementStored.run();
    }
    try {
      dependencies.store().sync();
      return PeerReply.empty(204);
    } catch (IOException e) {
      return PeerProblems.problem(
          503, RefusalCodes.DISK, "The statement is shown, but it cannot be stored.");
    }
  }

  private boolean isDecidedInRecord(DirectStatement direct) {
    return dependencies.record().indexOf(direct.id()).isPresent()
        && switch (statusResolver.statusOf(direct)) {
          case RecordingStatusResolver.Recorded _, RecordingStatusResolver.Ended _ -> true;
          case RecordingStatusResolver.Waiting _, RecordingStatusResolver.AnsweredEarly _ -> false;
        };
  }

  private boolean isEvictable(DirectStatement storedStatement) {
    return statusResolver
        .assessIfNotInEffect(storedStatement)
        .filter(DirectExchange.ReceivedStatement::open)
        .isEmpty();
  }

  private Optional<PeerReply> findRefusal(DirectStatement direct) {
    Statement statement = direct.statement();
    Header header = statement.header();
    Chain chain = header.chain();
    if (!header.line().equals(dependencies.line())) {
      return refusalReply("wrong-line", "This statement belongs to another line.");
    }
    if (dependencies.keyring().isRevoked(chain.party(), statement.keyId())) {
      return refusalReply("key-revoked", "The key that signed this statement has been revoked.");
    }
    if (dependencies
        .keyring()
        .keyForDirectStatement(chain.party(), chain.node(), statement.keyId())
        .filter(statement::signedBy)
        .isEmpty()) {
      return refusalReply(
          SIGNATURE_REFUSAL_CODE, "This statement is not signed with a key in force.");
    }
    if (header.mode() != dependencies.mode()) {
      return refusalReply("wrong-mode", "The statement's mode differs from this node's mode.");
    }
    return addressees.isAddressee(direct, dependencies.config().party())
        ? Optional.empty()
        : refusalReply("not-addressed", "This statement is not addressed to this party.");
  }

  private static Optional<PeerReply> refusalReply(String code, String sentence) {
    return Optional.of(PeerProblems.problem(422, code, sentence));
  }
}
