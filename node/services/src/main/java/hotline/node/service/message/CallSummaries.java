package hotline.node.service.message;

import hotline.api.view.CallViews;
import hotline.line.body.Body;
import hotline.line.body.MessageBody;
import hotline.node.message.CallMessages;
import hotline.node.message.MessageFinder;
import hotline.node.message.MessageStatus;
import hotline.node.message.OpenMessages;
import hotline.node.service.common.MessageContext;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the messages in which the parties summarise a voice call. */
public final class CallSummaries {
  private CallSummaries() {}

  /**
   * Returns the summaries that the two parties of a call have sent, oldest first. Only the messages
   * that the state of the line retains, and those that are not yet recorded, are searched.
   */
  public static List<StatementId> findIds(MessageContext context, CallViews.VoiceCall call) {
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
                each -> CallMessages.summarisedCall(each.body()).equals(wanted)))
        .filter(each -> CallMessages.summarisedCall(each.body()).equals(wanted))
        .filter(each -> each.party().equals(call.from()) || each.party().equals(call.to()))
        .sorted(OpenMessages.OLDEST_FIRST)
        .map(MessageStatus::id)
        .distinct()
        .toList();
  }
}
