package hotline.console.todo;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.OpenItems.Flood;
import hotline.api.view.OpenItems.FloodStage;
import hotline.console.message.MessageText;
import hotline.console.page.AlarmShapes;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.todo.TodoItem.Rank;
import hotline.console.todo.TodoItem.State;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Creates the to-do items for messages: alarms, STOPs in effect, questions and unread texts. */
final class MessageItems {
  /**
   * The code prefix of the node's warning that a message is unacknowledged; the message's id
   * follows it.
   */
  static final String UNACKNOWLEDGED_CODE_PREFIX = "unheard-";

  private static final String FLOOD_KEY_PREFIX = "flood-";
  private static final Pattern FLOOD_KEY_PATTERN =
      Pattern.compile(FLOOD_KEY_PREFIX + "([^:]+):([0-9]{1,18})");

  private MessageItems() {}

  static List<TodoItem> of(PageContext page) {
    OpenItems items = page.api().messages().openItems();
    List<MessagingViews.Message> open =
        Stream.concat(items.messages().stream(), items.floods().stream().map(Flood::newest))
            .toList();
    return Stream.concat(
            items.messages().stream()
                .filter(message -> !isObsoleteLineCheck(page, message))
                .filter(message ->
                    !isAnsweredOwnMessage(message)
                        || !page.acknowledgedItems().contains(messageItemKey(page, message)))
                .map(message -> toMessageItem(page, message, open)),
            items.floods().stream()
                .filter(flood -> !isObsoleteLineCheck(page, flood.newest()))
                .filter(flood ->
                    !isAnsweredOwnMessage(flood.newest())
                        || !page.acknowledgedItems().contains(floodItemKey(page, flood)))
                .map(flood -> toFloodItem(page, flood, open)))
        .toList();
  }

  /** Returns a flood's key. It changes with each further message, so that the row sounds again. */
  private static String floodItemKey(PageContext page, Flood flood) {
    String prefix =
        flood.own()
            ? "own-flood-" + isReportedUnacknowledged(page, flood.oldest()) + "-"
            : FLOOD_KEY_PREFIX;
    return prefix + flood.key() + ":" + flood.through();
  }

  /**
   * Returns the request that acknowledges the messages counted in a flood's item, or empty if the
   * key does not belong to a flood.
   */
  static Optional<MessageRequest> floodAcknowledgement(String key, String post, String officer) {
    return Optional.of(FLOOD_KEY_PATTERN.matcher(key))
        .filter(Matcher::matches)
        .map(parts ->
            new MessageRequest.AcceptFlood(
                parts.group(1), Long.parseLong(parts.group(2)), post, officer));
  }

  /**
   * Returns a flood's item, which is in the more urgent of the states of its oldest and newest
   * messages.
   */
  private static TodoItem toFloodItem(
      PageContext page, Flood flood, List<MessagingViews.Message> open) {
    TodoItem oldest = toMessageItem(page, flood.oldest(), open);
    TodoItem newest = toMessageItem(page, flood.newest(), open);
    State state = oldest.state().compareTo(newest.state()) < 0 ? oldest.state() : newest.state();
    if (!flood.own() && flood.stage() == FloodStage.UNACKNOWLEDGED && state == State.ACCEPTED) {
      // The oldest and newest messages were acknowledged individually, but those between them were
      // not.
      state = State.UNACCEPTED;
    }
    Html name = new MessageText(page, flood.newest()).kindName();
    return new TodoItem(
        floodItemKey(page, flood),
        newest.rank(),
        newest.priority(),
        state,
        flood.lifting() && !flood.own()
            ? page.text("todo.flood.liftings", flood.count(), Format.party(flood.from()))
            : page.text("todo.flood", flood.count(), name, Format.party(flood.from())),
        Template.of("todo/flood", page, "flood", flood),
        oldest.time(),
        flood.newest().id(),
        null,
        flood,
        TodoItem.Display.DEFAULT);
  }

  /**
   * Returns whether the message is a line check from this party that is obsolete, because each
   * awaited party has answered a later one.
   */
  private static boolean isObsoleteLineCheck(PageContext page, MessagingViews.Message message) {
    return message.own()
        && message.kind() == MessageKind.LINE_CHECK
        && page.otherParties().stream()
            .filter(party -> message.understood().awaited().contains(party.party()))
            .allMatch(party -> party.tested() != null && party.tested().isAfter(message.signed()));
  }

  /**
   * Returns whether the message was sent by this party and has been answered. It stays listed until
   * an officer has seen the answer.
   */
  private static boolean isAnsweredOwnMessage(MessagingViews.Message message) {
    return message.own()
        && message.delivery().answered() != null
        && !message.kind().isInEffectUntilLifted();
  }

  /**
   * Returns a message's key. It changes with each refusal, and when a refused message goes
   * unacknowledged, so that the item sounds again.
   */
  private static String messageItemKey(PageContext page, MessagingViews.Message message) {
    String meaning = message.understood().lifts() == null ? message.kind().word() : "lifting";
    String kind = isAnsweredOwnMessage(message) ? "answer" : meaning;
    String key = kind + "-" + message.from() + ":" + message.id();
    int refusals = new MessageText(page, message).refusingParties().size();
    return refusals == 0
        ? key
        : key + "-" + refusals + "-" + isReportedUnacknowledged(page, message);
  }

  private static TodoItem toMessageItem(
      PageContext page, MessagingViews.Message message, List<MessagingViews.Message> open) {
    MessageText text = new MessageText(page, message);
    Rank rank = rank(text.kind(), message);
    TodoItem item =
        new TodoItem(
                messageItemKey(page, message),
                rank,
                rank == Rank.LATER
                        || (rank == Rank.DUE && message.own())
                        || isAnsweredOwnMessage(message)
                    ? "p3"
                    : AlarmShapes.priorityOf(text.kind()),
                state(page, text),
                title(page, text, open),
                Template.of("todo/message", page, "text", text),
                text.timerInstant(),
                message.id(),
                message.own() ? null : message)
            .withSelection(message.place() == null ? null : "message:" + message.id());
    return message.own() && rank == Rank.DUE && text.partiesToCall().isEmpty()
        ? item.inSection(TodoSection.WAITING)
        : item;
  }

  /**
   * Returns an item's title. A message that lifts a STOP must not read as "all clear" while another
   * STOP or DISTRESS of the same party is in effect.
   */
  private static Html title(PageContext page, MessageText text, List<MessagingViews.Message> open) {
    String from = text.message().from();
    if (!text.isLifting() || text.message().own()) {
      return text.headlineWithSubject();
    }
    return open.stream()
        .filter(each -> each.kind().isInEffectUntilLifted() && each.from().equals(from))
        .findFirst()
        .map(each -> new MessageText(page, each).kindName())
        .map(name -> page.text("message.has-lifted.one", Format.party(from), name))
        .orElseGet(text::headline);
  }

  private static Rank rank(MessageKind kind, MessagingViews.Message message) {
    if (message.delivery().answered() != null) {
      return kind.isInEffectUntilLifted() ? Rank.STOP : Rank.STANDING;
    }
    if (kind.raisesAlarm()) {
      return Rank.IMMEDIATE;
    }
    return message.replyBy() == null ? Rank.LATER : Rank.DUE;
  }

  private static State state(PageContext page, MessageText text) {
    MessagingViews.Message message = text.message();
    if (!text.refusingParties().isEmpty()) {
      return State.UNACCEPTED;
    }
    if (isAnsweredOwnMessage(message)) {
      return State.UNSEEN;
    }
    if (text.isAcknowledged()) {
      return State.ACCEPTED;
    }
    if (message.own()) {
      return isReportedUnacknowledged(page, message) ? State.UNACCEPTED : State.QUIET;
    }
    boolean sounds = text.kind().raisesAlarm() || message.replyBy() != null;
    return sounds && !message.late() ? State.UNACCEPTED : State.UNSEEN;
  }

  private static boolean isReportedUnacknowledged(
      PageContext page, MessagingViews.Message message) {
    return page.line().troubles().stream()
        .anyMatch(each -> each.code().equals(UNACKNOWLEDGED_CODE_PREFIX + message.id()));
  }
}
