package hotline.line.message;

import hotline.line.rule.Effect;
import hotline.record.statement.StatementId;

/** A change to the line's messages or their replies. */
public sealed interface MessageEffect extends Effect {
  /** A message has been recorded. */
  @Tag("message")
  record MessageArrived(LineMessage message) implements MessageEffect {}

  /**
   * A party has replied to a message that was addressed to it.
   *
   * @param delivery all of this party's replies to the message so far
   */
  @Tag("delivery")
  record DeliveryChanged(StatementId message, Delivery delivery) implements MessageEffect {}

  /**
   * A party has replied to an urgent message that is not yet in the record. The reply is held until
   * the message is recorded.
   */
  @Tag("early")
  record RepliedEarly(EarlyReply reply) implements MessageEffect {}

  /**
   * A party has answered a line check, which proves that messages reach that party from end to end.
   */
  @Tag("line-proven")
  record LineProven(String party, StatementId check, long timeUs) implements MessageEffect {}
}
