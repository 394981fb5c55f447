package hotline.node.urgent;

import hotline.api.RefusalCodes;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.rule.Refusals;
import hotline.node.base.RateLimit;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides which incoming urgent statements are admitted. A statement must come from another party
 * of this line and be signed with a valid key. While the record is unavailable and not all keys are
 * known, a message with an unknown key is admitted too. This class is thread-safe.
 */
final class UrgentAdmission {
  /**
   * The maximum number of new urgent statements that one party may send per minute. The limit
   * applies separately to each {@link SendPriority}.
   */
  private static final int STATEMENTS_PER_MINUTE_MAX = 600;

  private final UrgentLane.Identity identity;
  private final UrgentLane.LaneContext context;
  private final RateLimit alarmRateLimit;
  private final RateLimit keepOutRateLimit;
  private final RateLimit officerStatementRateLimit;
  private final RateLimit receiptRateLimit;
  private final RateLimit keyStatementRateLimit;
  private final RateLimit unreadableRateLimit;

  UrgentAdmission(UrgentLane.Identity identity, UrgentLane.LaneContext context) {
    this.identity = identity;
    this.context = context;
    this.alarmRateLimit = newRateLimit(context);
    this.keepOutRateLimit = newRateLimit(context);
    this.officerStatementRateLimit = newRateLimit(context);
    this.receiptRateLimit = newRateLimit(context);
    this.keyStatementRateLimit = newRateLimit(context);
    this.unreadableRateLimit = newRateLimit(context);
  }

  private static RateLimit newRateLimit(UrgentLane.LaneContext context) {
    return new RateLimit(
        STATEMENTS_PER_MINUTE_MAX, Duration.ofMinutes(1), context.threads()::nanoTime);
  }

  /** Returns the error reply for a statement that must be rejected, or empty if it is admitted. */
  Optional<PeerReply> findRejection(Statement statement) {
    Header header = statement.header();
    if (!header.line().equals(identity.line())) {
      return rejectionReply(
          422, Refusals.WRONG_LINE.code(), "This statement belongs to a different line.");
    }
    Kind kind = Kind.ofCode(header.kind()).orElse(null);
    if (header.chain().lane() != Lane.URGENT
        || kind == null
        || kind.allowedLanes() == Kind.Lanes.ROUTINE) {
      return rejectionReply(
          422, RefusalCodes.MALFORMED, "This is not a statement of the urgent lane.");
    }
    if (UrgentLane.decodeUrgentBody(statement).isEmpty()) {
      return rejectionReply(
          422, RefusalCodes.MALFORMED, UnreadableContent.describe(kind, statement));
    }
    if (header.chain().party().equals(identity.party())) {
      return rejectionReply(
          422, RefusalCodes.WRONG_PARTY, "This statement is from the receiving node's own party.");
    }
    if (Kind.ofCode(header.kind()).map(Kind::isAboutKeys).orElse(false)
        && KeyBody.of(statement).isEmpty()) {
      Refusals refusal = Refusals.KEYS_BY_ROOT;
      return rejectionReply(
          422, refusal.code(), refusal.formatMessage(header.chain().party()).toString());
    }
    if (context.isRevoked(statement)) {
      return rejectionReply(
          422,
          Refusals.KEY_REVOKED.code(),
          "The statement's party has revoked the key that signed it.");
    }
    Optional<PublicKey> key = context.signingKeyOf(statement);
    if (key.isEmpty() && !context.areAllKeysKnown() && isMessage(statement)) {
      // The key is unknown only because the record is unavailable, so the message may be genuine.
      // It is displayed as unverified and has no other effect.
      return Optional.empty();
    }
    if (key.isEmpty() && !context.isParty(header.chain().party())) {
      // This error code makes the sender retry. New terms that add the sender as a party may have
      // taken effect at its node before they do here.
      return rejectionReply(
          422,
          RefusalCodes.SIGNATURE,
          header.chain().party() + " is not a party of this line according to the receiving node.");
    }
    if (key.filter(statement::signedBy).isEmpty()) {
      return rejectionReply(
          422,
          RefusalCodes.SIGNATURE,
          "This statement is not signed with a key that is currently valid.");
    }
    return Optional.empty();
  }

  /** Returns whether another party has signed a statement for this line, with a valid key. */
  boolean isVerified(Statement statement) {
    Header header = statement.header();
    return header.line().equals(identity.line())
        && !header.chain().party().equals(identity.party())
        && !context.isRevoked(statement)
        && context.signingKeyOf(statement).filter(statement::signedBy).isPresent();
  }

  /** Counts a new unreadable alarm against its party's limit, and returns whether it is within. */
  boolean tryCountUnreadableAlarm(Statement statement) {
    return unreadableRateLimit.tryAcquire(statement.header().chain().party());
  }

  private static boolean isMessage(Statement statement) {
    return Kind.ofCode(statement.header().kind()).filter(Kind::isMessage).isPresent();
  }

  /**
   * Counts a new statement against its party's rate limit, and returns an error reply if the limit
   * is exceeded. Repeated statements are not counted, because anyone can resend them.
   */
  Optional<PeerReply> findRateLimitRejection(Statement statement) {
    RateLimit rateLimit =
        switch (SendPriority.of(statement)) {
          // Only a root key can sign key statements, so a stolen node key cannot exhaust this
          // limit.
          case KEY -> keyStatementRateLimit;
          // Alarms have their own limit, so that a flood of receipts cannot block a STOP.
          case ALARM -> alarmRateLimit;
          case KEEP_OUT -> keepOutRateLimit;
          case WORD -> officerStatementRateLimit;
          case RECEIPT -> receiptRateLimit;
        };
    return rateLimit.tryAcquire(statement.header().chain().party())
        ? Optional.empty()
        : rejectionReply(
            429, RefusalCodes.BUSY, "Too many urgent statements. They will be resent.");
  }

  /**
   * Returns when a statement was issued, in microseconds since the Unix epoch. This is normally its
   * signing time, but is earlier for a message that was first passed by voice or on paper.
   */
  static long issueTimeUs(Statement statement) {
    long signedUs = statement.header().timeUs();
    return UrgentLane.decodeUrgentBody(statement).orElse(null)
            instanceof MessageBody.Message message
        ? message.firstIssuedAtUs(signedUs)
        : signedUs;
  }

  private static Optional<PeerReply> rejectionReply(int status, String code, String detail) {
    return Optional.of(PeerProblems.problem(status, code, detail));
  }
}
