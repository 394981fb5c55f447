package hotline.node.urgent;

import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.rule.Refusals;
import hotline.node.base.RateLimit;
import hotline.node.peer.PeerAnswers;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import java.time.Duration;
import java.util.Optional;

/**
 * Admits urgent statements of another party of this line under a valid key. While the keys are not
 * known for want of a record, a message comes in under an unknown key too. Thread-safe.
 */
final class UrgentAdmission {
  /** Each for alarms, officers' other statements, key statements and receipts. */
  private static final int RECEIVED_A_MINUTE = 600;

  private final UrgentLane.Identity self;
  private final UrgentLane.LaneContext around;
  private final RateLimit alarms;
  private final RateLimit words;
  private final RateLimit receipts;
  private final RateLimit keys;

  UrgentAdmission(UrgentLane.Identity self, UrgentLane.LaneContext around) {
    this.self = self;
    this.around = around;
    this.alarms = rate(around);
    this.words = rate(around);
    this.receipts = rate(around);
    this.keys = rate(around);
  }

  private static RateLimit rate(UrgentLane.LaneContext around) {
    return new RateLimit(RECEIVED_A_MINUTE, Duration.ofMinutes(1), around.threads()::nanoTime);
  }

  /** Why a statement that a peer brings is not taken; nothing if it is. */
  Optional<PeerReply> turnsAway(Statement statement) {
    Header header = statement.header();
    if (!header.line().equals(self.line())) {
      return no(422, "wrong-line", "This statement is of another line.");
    }
    if (header.chain().lane() != Lane.URGENT || UrgentLane.decode(statement).isEmpty()) {
      return no(422, "malformed", "This is not a statement of the urgent lane.");
    }
    if (header.chain().party().equals(self.party())) {
      return no(422, "wrong-party", "This is a statement of our own party.");
    }
    if (Kind.ofCode(header.kind()).map(Kind::isAboutKeys).orElse(false)
        && KeyBody.of(statement).isEmpty()) {
      Refusals why = Refusals.KEYS_BY_ROOT;
      return no(422, why.code(), why.sentence(header.chain().party()).toString());
    }
    if (around.isRevoked(statement)) {
      return no(422, "key-revoked", "Its party has revoked the key that it names.");
    }
    Optional<PublicKey> key = around.key(statement);
    if (key.isEmpty() && !around.knowsAllKeys() && isMessage(statement)) {
      // It may be true: it is shown as not verified, and nothing else comes of it.
      return Optional.empty();
    }
    if (key.isEmpty() && !around.isParty(header.chain().party())) {
      // The code asks for another try: its terms may be in force there first.
      return no(
          422,
          "signature",
          header.chain().party() + " is no party of this line here, and is not heard.");
    }
    if (key.filter(statement::signedBy).isEmpty()) {
      return no(422, "signature", "No key in force signed this statement.");
    }
    return Optional.empty();
  }

  private static boolean isMessage(Statement statement) {
    return Kind.ofCode(statement.header().kind()).filter(Kind::isMessage).isPresent();
  }

  /**
   * Counts a new statement against its party's rate. Repeats are free, because anyone can resend.
   */
  Optional<PeerReply> count(Statement statement) {
    RateLimit rate =
        switch (SendOrder.of(statement)) {
          // By the root key alone: the thief of a node key cannot use this up.
          case KEY -> keys;
          // Acknowledging a flood must not use up the rate of a STOP.
          case ALARM -> alarms;
          case WORD -> words;
          case RECEIPT -> receipts;
        };
    return rate.take(statement.header().chain().party())
        ? Optional.empty()
        : no(429, "busy", "Too many urgent statements. They are sent again.");
  }

  /** A message that was passed by voice or paper before was said then. */
  static long saidUs(Statement statement) {
    long signedUs = statement.header().timeUs();
    return UrgentLane.decode(statement).orElse(null) instanceof MessageBody.Message message
        ? message.issuedUs(signedUs)
        : signedUs;
  }

  private static Optional<PeerReply> no(int status, String code, String sentence) {
    return Optional.of(PeerAnswers.problem(status, code, sentence));
  }
}
