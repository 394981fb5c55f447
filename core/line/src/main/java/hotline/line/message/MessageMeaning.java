package hotline.line.message;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.StatementId;
import java.util.Map;
import java.util.Optional;

/**
 * The meaning of a message, which may differ from the kind of statement that carries it.
 *
 * <p>Some messages are sent as an existing kind with a fixed text, so that nodes of every version
 * deliver and show them. {@link #of} is the only place that recognises such texts. Code that
 * counts, lists or names messages uses its result instead of the kind or the text.
 */
public sealed interface MessageMeaning {
  /** An ordinary message, whose meaning is given by its kind. */
  record Plain(Kind kind) implements MessageMeaning {}

  /**
   * A message that lifts a STOP or DISTRESS. It is sent as a WARNING. It takes effect only if it
   * has the same sender and mode as the lifted message, and is addressed to all of that message's
   * addressees.
   */
  record Lifting(StatementId stop) implements MessageMeaning {}

  /**
   * A STOP that asks the addressees to keep out of an area. It remains a STOP wherever messages are
   * counted or exported.
   *
   * @param replaces the version that it claims to replace. The claim holds only for a keep-out with
   *     the same sender, mode and addressees.
   */
  record KeepOut(KeepOutArea area, Optional<StatementId> replaces) implements MessageMeaning {}

  /**
   * A message that starts a voice call by ringing every post of {@code party}. It is sent as a
   * WARNING.
   */
  record CallRing(String party) implements MessageMeaning {}

  /**
   * A message that ends a voice call. It is sent as a WARNING.
   *
   * @param call the id of the message that started the call
   * @param reason why the call ended, such as {@code hung-up}
   * @param sealsByParty for each party's audio stream, the latest signature (seal) that the sender
   *     has
   */
  record CallEnd(StatementId call, String reason, Map<String, String> sealsByParty)
      implements MessageMeaning {}

  /**
   * A QUERY that proposes an arrangement to {@code party}. It counts only if its sender and that
   * party own the flights that it assigns to them.
   */
  record ArrangementProposal(Arrangement arrangement, String party) implements MessageMeaning {}

  /** A message that ends an arrangement. It counts only if one of its two parties has sent it. */
  record ArrangementEnd(StatementId proposal, Arrangement.EndReason reason)
      implements MessageMeaning {}

  /** Returns whether this message starts or ends a voice call. */
  default boolean isCallSignal() {
    return this instanceof CallRing || this instanceof CallEnd;
  }

  /**
   * Returns the id of the STOP or DISTRESS that this message claims to lift, or empty for an
   * ordinary message.
   */
  default Optional<StatementId> liftedMessageId() {
    return this instanceof Lifting(StatementId stop) ? Optional.of(stop) : Optional.empty();
  }

  /** Returns the keep-out that a message carries, if any. */
  static Optional<KeepOut> keepOutOf(MessageBody.Message message) {
    return KeepOutText.parse(message);
  }

  /** Returns the meaning of a message that proposes or ends an arrangement. */
  static Optional<MessageMeaning> aboutArrangement(MessageBody.Message message) {
    return ArrangementText.parse(message);
  }

  /** Determines the meaning of a message from its kind and text. */
  static MessageMeaning of(MessageBody.Message message) {
    return LiftText.parseLiftedMessageId(message)
        .<MessageMeaning>map(Lifting::new)
        .or(() -> CallText.parse(message))
        .or(() -> keepOutOf(message))
        .or(() -> aboutArrangement(message))
        .orElseGet(() -> new Plain(message.kind()));
  }
}
