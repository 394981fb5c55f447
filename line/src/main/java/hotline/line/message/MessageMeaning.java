package hotline.line.message;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.StatementId;
import java.util.Optional;

/**
 * What a message means, as opposed to the kind under which it travels.
 *
 * <p>Some messages travel as a released kind with a fixed text, so that nodes of every version
 * deliver and show them. {@link #of} is the only place that recognises such texts. Code that
 * counts, lists or names messages uses its result instead of the kind or the text.
 */
public sealed interface MessageMeaning {
  /** A message that means what its kind says. */
  record Plain(Kind kind) implements MessageMeaning {}

  /**
   * The lifting of a STOP or DISTRESS, which travels as a WARNING. It takes effect only if the
   * named message has the same sender and mode, and the lifting reaches all its addressees.
   */
  record Lifting(StatementId stop) implements MessageMeaning {}

  /** Returns the message that this one claims to lift, if it is a lifting. */
  default Optional<StatementId> lifts() {
    return this instanceof Lifting(StatementId stop) ? Optional.of(stop) : Optional.empty();
  }

  /** Decodes a message. */
  static MessageMeaning of(MessageBody.Message message) {
    return LiftText.read(message)
        .<MessageMeaning>map(Lifting::new)
        .orElseGet(() -> new Plain(message.kind()));
  }
}
