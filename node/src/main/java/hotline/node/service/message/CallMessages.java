package hotline.node.service.message;

import hotline.api.view.CallViews;
import hotline.api.view.CallViews.CallLink;
import hotline.api.view.CallViews.CallPart;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.MessageMeaning;
import hotline.node.service.common.MessageContext;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
      case MessageMeaning.Plain _, MessageMeaning.KeepOut _, MessageMeaning.Lifting _ ->
          summarisedCall(message.body()).map(call -> new CallLink(call, CallPart.SUMMARY));
    };
  }

  private static Optional<String> summarisedCall(MessageBody.Message body) {
    return body.text().filter(_ -> body.kind() == Kind.QUERY).flatMap(CallViews::summarisedCall);
  }

  /**
   * Returns the summaries that the two parties of a call have sent, oldest first. Only the messages
   * that the state of the line retains, and those that are not yet recorded, are searched.
   */
  public static List<StatementId> findSummaryIds(MessageContext context, CallViews.VoiceCall call) {
    MessageFinder finder = new MessageFinder(RecordArchive.sourcesOf(context));
    Optional<String> wanted = Optional.of(call.id());
    Stream<MessageStatus> unrecorded =
        context
            .view()
            .directQuestions()
            .filter(each ->
                Body.of(each, MessageBody.Message.class)
                    .flatMap(CallMessages::summarisedCall)
                    .equals(wanted))
            .flatMap(each -> finder.find(each.id()).stream())
            .toList()
            .stream();
    return Stream.concat(
            unrecorded,
            finder.findMatchingOrUnrecordedMessages(
                each -> summarisedCall(each.body()).equals(wanted)))
        .filter(each -> summarisedCall(each.body()).equals(wanted))
        .filter(each -> each.party().equals(call.from()) || each.party().equals(call.to()))
        .sorted(OpenMessages.OLDEST_FIRST)
        .map(MessageStatus::id)
        .distinct()
        .toList();
  }
}
