package hotline.node.service.plan;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.line.base.NoticeRef;
import hotline.node.details.ConflictTracker;
import hotline.node.service.message.MessageService;
import hotline.node.service.message.MessageViews;
import java.util.List;
import java.util.Optional;

/** Finds and answers the CONFLICT messages that other parties have sent to this party. */
record ConflictAnswers(
    String party, ConflictTracker book, MessageViews views, MessageService sender) {
  /**
   * Returns the IDs of the CONFLICT messages that this party has not answered and that concern
   * exactly the notice versions in {@code conflicts}.
   */
  List<String> unansweredMessageIds(List<ProposedPlan.ConflictPair> conflicts) {
    return conflicts.stream()
        .flatMap(each ->
            book.requests().messagesOf(each.own(), each.other(), each.otherParty()).stream())
        .filter(id ->
            views
                .find(id)
                .flatMap(message -> message.progressOf(party))
                .filter(steps -> steps.finalAnswer().isEmpty())
                .isPresent())
        .map(Object::toString)
        .toList();
  }

  /**
   * Answers a CONFLICT message with WILCO, and names the amended version of the notice that
   * resolves the conflict. It does not wait until the answer is recorded.
   */
  Reply enqueueWilco(String messageId, NoticeRef amendedNotice) {
    return sender.enqueueAnswer(
        new MessageRequest.Answer(messageId, AnswerWord.WILCO, null), Optional.of(amendedNotice));
  }

  Reply answerUnable(String messageId) {
    return sender.answerMessage(
        new MessageRequest.Answer(messageId, AnswerWord.UNABLE, null), Optional.empty());
  }
}
