package hotline.simulator.duty;

import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Models the messages that each party's to-do list must show. A STOP or DISTRESS must be shown to
 * its sender and its addressees until it is lifted, and must sound at each addressee, however late
 * it arrives, until it is acknowledged. A WARNING, QUERY or line check must be shown to each
 * addressee until that addressee has answered it.
 */
final class MessageModel {
  private static final Set<MessageKind> LIFTABLE_MESSAGE_KINDS =
      Set.of(MessageKind.STOP, MessageKind.DISTRESS);

  private final World world;
  private final PropagationModel propagation;
  private final StalledHostModel stalledHost;
  private final List<ModelledMessage> messages = new ArrayList<>();

  /**
   * A message that an officer has sent, with the later requests that lift, answer or acknowledge
   * it.
   *
   * @param acknowledgements the requests that silence the message's alarm, including answers
   */
  private record ModelledMessage(
      OfficerAction sent,
      MessageKind kind,
      List<String> addressees,
      List<OfficerAction> liftings,
      List<OfficerAction> answers,
      List<OfficerAction> acknowledgements) {
    @Override
    public String toString() {
      return "the " + kind + " of " + sent.sender.party() + " (" + sent.statementId + ")";
    }
  }

  MessageModel(World world, PropagationModel propagation, StalledHostModel stalledHost) {
    this.world = world;
    this.propagation = propagation;
    this.stalledHost = stalledHost;
  }

  /**
   * Registers a message request that an officer is about to submit. Returns empty if the model does
   * not track the message concerned, as with plain text messages.
   */
  Optional<OfficerAction> onRequest(Machine machine, MessageRequest request) {
    return switch (request) {
      case MessageRequest.Send send when send.kind() != MessageKind.TEXT ->
          Optional.of(registerSentMessage(machine, send));
      case MessageRequest.Lift lift ->
          findMessage(lift.message())
              .map(message -> registerRelatedAction(machine, message, message.liftings()));
      case MessageRequest.Accept accept ->
          findMessage(accept.message())
              .map(each -> registerRelatedAction(machine, each, each.acknowledgements()));
      case MessageRequest.Answer answer ->
          findMessage(answer.message())
              .map(message -> registerAnswer(machine, message, answer.word()));
      default -> Optional.empty();
    };
  }

  private OfficerAction registerSentMessage(Machine machine, MessageRequest.Send request) {
    OfficerAction sent =
        new OfficerAction(machine, request.kind() != MessageKind.QUERY, world.eventQueue().nowNs());
    List<String> otherParties =
        world.parties().stream().filter(each -> !each.equals(machine.party())).toList();
    List<String> namedParties =
        otherParties.stream()
            .filter(each -> request.to().stream().anyMatch(each::equalsIgnoreCase))
            .toList();
    // If none of the addressees is another party on the line, the message goes to all other
    // parties, so that it is not lost.
    List<String> addressees = namedParties.isEmpty() ? otherParties : namedParties;
    messages.add(
        new ModelledMessage(
            sent,
            request.kind(),
            addressees,
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>()));
    return sent;
  }

  private OfficerAction registerAnswer(Machine machine, ModelledMessage message, AnswerWord word) {
    OfficerAction action = registerRelatedAction(machine, message, message.acknowledgements());
    if (word != AnswerWord.STANDBY) {
      message.answers().add(action);
    }
    return action;
  }

  private OfficerAction registerRelatedAction(
      Machine machine, ModelledMessage message, List<OfficerAction> relatedActions) {
    OfficerAction action =
        new OfficerAction(machine, message.sent().urgent, world.eventQueue().nowNs());
    relatedActions.add(action);
    return action;
  }

  private Optional<ModelledMessage> findMessage(String id) {
    return messages.stream().filter(each -> id.equals(each.sent().statementId)).findFirst();
  }

  void checkTodoList(TodoListSnapshot todoList) {
    for (ModelledMessage message : messages) {
      String id = message.sent().statementId;
      if (id == null) {
        continue;
      }
      boolean isOwnMessage = message.sent().sender == todoList.machine();
      if (!isOwnMessage && !message.addressees().contains(todoList.machine().party())) {
        todoList.assertNotShown(todoList.hasMessage(id), "a message for other parties: " + message);
      } else if (LIFTABLE_MESSAGE_KINDS.contains(message.kind())) {
        checkStopItem(todoList, message, id, isOwnMessage);
      } else if (!isOwnMessage) {
        checkQuestionItem(todoList, message, id);
      }
    }
  }

  private void checkStopItem(
      TodoListSnapshot todoList, ModelledMessage stop, String id, boolean isOwnMessage) {
    Machine machine = todoList.machine();
    if (stop.liftings().stream()
        .anyMatch(each -> propagation.mustHaveRemovedMessageFromTodoList(each, machine))) {
      todoList.assertNotShown(todoList.hasMessage(id), "what was lifted: " + stop);
    } else if (stop.liftings().stream().allMatch(each -> each.refused)
        && propagation.mustHaveReached(stop.sent(), machine)) {
      todoList.assertShown(todoList.hasMessage(id), "what is in effect: " + stop);
      if (!isOwnMessage && !hasSubmittedAnyOf(machine, stop.acknowledgements())) {
        todoList.assertShown(todoList.hasAlarmForMessage(id), "the alarm for " + stop);
      }
    }
  }

  private void checkQuestionItem(TodoListSnapshot todoList, ModelledMessage question, String id) {
    Machine machine = todoList.machine();
    // An answer cannot close a routine question that the record does not contain yet.
    boolean canBeClosed =
        question.sent().urgent || propagation.mustHaveReached(question.sent(), machine);
    if (canBeClosed
        && question.answers().stream()
            .anyMatch(each ->
                each.sender == machine
                    && (question.sent().urgent
                        || propagation.mustBeRecordedAfterQuestion(
                            each, question.sent(), stalledHost.sequencerRunningSinceNs()))
                    && propagation.mustHaveRemovedMessageFromTodoList(each, machine))) {
      todoList.assertNotShown(todoList.hasMessage(id), "what was answered: " + question);
    } else if (!hasSubmittedAnyOf(machine, question.answers())
        && propagation.mustHaveReached(question.sent(), machine)) {
      todoList.assertShown(todoList.hasMessage(id), "what is unanswered: " + question);
    }
  }

  private static boolean hasSubmittedAnyOf(Machine machine, List<OfficerAction> actions) {
    return actions.stream().anyMatch(each -> each.sender == machine);
  }
}
