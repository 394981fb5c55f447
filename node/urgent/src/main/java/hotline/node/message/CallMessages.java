package hotline.node.message;

import hotline.api.view.CallViews;
import hotline.api.view.CallViews.CallLink;
import hotline.api.view.CallViews.CallPart;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.MessageMeaning;
import java.util.Optional;

/** Recognises the messages that belong to a voice call. */
public final class CallMessages {
  private CallMessages() {}

  /**
   * Returns whether a message begins or ends a call. Such a message is sent as a WARNING, but must
   * not be treated as one.
   */
  static boolean isSignal(MessageStatus message) {
    return MessageMeaning.of(message.body()).isCallSignal();
  }

  /** Returns the call to which a message belongs, if any. */
  static Optional<CallLink> linkOf(MessageStatus message) {
    return switch (MessageMeaning.of(message.body())) {
      case MessageMeaning.CallRing _ ->
          Optional.of(new CallLink(message.id().toString(), CallPart.RING));
      case MessageMeaning.CallEnd end ->
          Optional.of(new CallLink(end.call().toString(), CallPart.END));
      case MessageMeaning.Plain _,
          MessageMeaning.KeepOut _,
          MessageMeaning.Lifting _,
          MessageMeaning.ArrangementProposal _,
          MessageMeaning.ArrangementEnd _ ->
          summarisedCall(message.body()).map(call -> new CallLink(call, CallPart.SUMMARY));
    };
  }

  /** Returns the ID of the call that a message summarises, if any. */
  public static Optional<String> summarisedCall(MessageBody.Message body) {
    return body.text().filter(_ -> body.kind() == Kind.QUERY).flatMap(CallViews::summarisedCall);
  }
}
