package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.alarm.WarningKind;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.Rank;
import hotline.api.query.TodoItem.State;
import hotline.api.view.CallViews;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.OpenItems.Flood;
import hotline.api.view.OpenItems.FloodStage;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Creates the to-do items for messages: alarms, STOPs in effect, questions and unread texts. */
public final class MessageItems {
  private static final int EXAMINED_FLOOD_SIZE_MAX = 200;

  private MessageItems() {}

  /**
   * Returns the items for the selected messages. Those of other parties depend on no query other
   * than that for the open messages.
   */
  static List<TodoItem> of(RuleContext context, Predicate<MessagingViews.Message> selection) {
    OpenItems items = context.openItems();
    return Stream.concat(
            items.messages().stream()
                .filter(
                    message -> selection.test(message) && !isObsoleteLineCheck(context, message))
                .filter(message -> !KeepOutItems.isSettled(message))
                .map(message -> toMessageItem(context, message)),
            items.floods().stream()
                .filter(flood ->
                    selection.test(flood.newest()) && !isObsoleteLineCheck(context, flood.newest()))
                .filter(flood -> !isFloodOfSettledKeepOuts(flood))
                .map(flood -> toFloodItem(context, flood)))
        .toList();
  }

  /** Returns the items for routine messages, except those that a conflict's card shows. */
  static List<TodoItem> ofRoutine(RuleContext context) {
    List<TodoItem> items = of(context, each -> !each.urgent());
    if (items.stream()
        .allMatch(each -> each.subjectAs(MessagingViews.Message.class).notices().isEmpty())) {
      return items;
    }
    Set<String> hidden =
        IfRecordOpen.queryOrEmpty(
                () -> Optional.of(context.api().conflicts().proposalsShownOnConflicts()))
            .orElse(Set.of());
    return items.stream().filter(item -> !isCoveredBy(hidden, context, item)).toList();
  }

  /** Returns whether an item's message, or every message of its flood, has one of the given ids. */
  private static boolean isCoveredBy(Set<String> ids, RuleContext context, TodoItem item) {
    Flood flood = item.flood();
    return ids.contains(item.subjectAs(MessagingViews.Message.class).id())
        && (flood == null
            || (flood.count() <= EXAMINED_FLOOD_SIZE_MAX
                && context
                    .api()
                    .messages()
                    .floodMessages(flood.key(), 0, EXAMINED_FLOOD_SIZE_MAX)
                    .stream()
                    .allMatch(each -> ids.contains(each.id()))));
  }

  private static boolean isFloodOfSettledKeepOuts(Flood flood) {
    return flood.stage() == FloodStage.ANSWERED && flood.newest().understood().keepOut() != null;
  }

  /** Returns a flood's key. It changes with each further message, so that the row sounds again. */
  private static String floodItemKey(RuleContext context, Flood flood) {
    String prefix =
        flood.own()
            ? "own-flood-" + isReportedUnacknowledged(context, flood.oldest()) + "-"
            : "flood-";
    return prefix + flood.key() + ":" + flood.through();
  }

  /**
   * Returns a flood's item, which is in the more urgent of the states of its oldest and newest
   * messages.
   */
  private static TodoItem toFloodItem(RuleContext context, Flood flood) {
    TodoItem oldest = toMessageItem(context, flood.oldest());
    TodoItem newest = toMessageItem(context, flood.newest());
    State state = oldest.state().compareTo(newest.state()) < 0 ? oldest.state() : newest.state();
    if (!flood.own() && flood.stage() == FloodStage.UNACKNOWLEDGED && state == State.ACCEPTED) {
      // The oldest and newest messages were acknowledged individually, but those between them were
      // not.
      state = State.UNACCEPTED;
    }
    String party = TitleNames.party(flood.from());
    Sentence title =
        flood.lifting() && !flood.own()
            ? Sentence.of("todo.flood.liftings", flood.count(), party)
            : Sentence.of("todo.flood", flood.count(), kindName(flood.newest()), party);
    return TodoItem.of(newest.kind(), floodItemKey(context, flood), flood.newest(), title)
        .withRank(newest.rank())
        .withSeverity(newest.severity())
        .withState(state)
        .withRaised(newest.facts().raised())
        .withTime(oldest.time())
        .withParty(newest.facts().party())
        .withStatement(flood.newest().id())
        .withFlood(flood);
  }

  /**
   * Returns whether the message is a line check from this party that is obsolete, because each
   * awaited party has answered a later one.
   */
  private static boolean isObsoleteLineCheck(RuleContext context, MessagingViews.Message message) {
    return message.own()
        && message.kind() == MessageKind.LINE_CHECK
        && context.otherParties().stream()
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
   * Returns a message's key. It changes with each refusal, when a refused message goes
   * unacknowledged, and when the answer to a STOP becomes overdue, so that the item sounds again.
   */
  private static String messageItemKey(RuleContext context, MessageProgress progress) {
    MessagingViews.Message message = progress.message();
    String plain = message.understood().keepOut() == null ? message.kind().word() : "keep-out";
    String meaning = message.understood().lifts() == null ? plain : "lifting";
    String kind = isAnsweredOwnMessage(message) ? "answer" : meaning;
    String key =
        kind
            + "-"
            + message.from()
            + ":"
            + message.id()
            + (progress.isUnansweredOwnStop() ? "-unanswered" : "");
    int refusals = progress.refusingParties().size();
    return refusals == 0
        ? key
        : key + "-" + refusals + "-" + isReportedUnacknowledged(context, message);
  }

  private static TodoItem toMessageItem(RuleContext context, MessagingViews.Message message) {
    boolean awaitsReply = message.replyBy() != null && message.delivery().answered() == null;
    MessageProgress progress = new MessageProgress(message, awaitsReply, context.now());
    Rank rank = rank(message);
    Sentence title =
        message.own()
            ? Sentence.of("message.title.own", kindName(message))
            : Sentence.of("message.from", kindName(message), TitleNames.party(message.from()));
    TodoItem item =
        TodoItem.of(
                kindOf(message),
                messageItemKey(context, progress),
                message,
                KeepOutTitles.of(message).orElse(title))
            .withRank(rank)
            .withState(state(context, progress))
            .withTime(progress.timerInstant())
            .withStatement(message.id());
    if (!message.own()) {
      return item.withRaised(message.signed()).withParty(message.from());
    }
    if (message.kind().isInEffectUntilLifted()) {
      return item.withSeverity(Severity.CRITICAL);
    }
    if (progress.isDeliveredLifting() && progress.refusingParties().isEmpty()) {
      return item.inSection(TodoSection.WAITING);
    }
    if (rank == Rank.IMMEDIATE || !progress.refusingParties().isEmpty()) {
      return item.withSeverity(Severity.MAJOR);
    }
    return rank == Rank.DUE && !progress.isReplyOverdue()
        ? item.inSection(TodoSection.WAITING)
        : item;
  }

  private static ItemKind kindOf(MessagingViews.Message message) {
    if (message.own()) {
      return isAnsweredOwnMessage(message) ? ItemKind.ANSWER : ItemKind.OWN_MESSAGE;
    }
    return switch (message.kind()) {
      case STOP -> ItemKind.STOP;
      case DISTRESS -> ItemKind.DISTRESS;
      case WARNING -> ItemKind.WARNING;
      case QUERY, LINE_CHECK, CONFLICT, TEXT ->
          message.replyBy() == null ? ItemKind.TEXT : ItemKind.QUESTION;
    };
  }

  /** Returns the name of a message's kind, for use in a sentence. */
  public static Sentence kindName(MessagingViews.Message message) {
    CallViews.CallLink call = message.understood().call();
    if (call != null) {
      return Sentence.displayNameOf("call.part", call.part());
    }
    if (message.understood().keepOut() != null) {
      return Sentence.of("keep-out.name");
    }
    return message.understood().lifts() != null
        ? Sentence.of("message.lifting")
        : Sentence.displayNameOf("message.kind", message.kind());
  }

  private static Rank rank(MessagingViews.Message message) {
    if (message.delivery().answered() != null) {
      return message.kind().isInEffectUntilLifted() ? Rank.STOP : Rank.STANDING;
    }
    if (message.kind().raisesAlarm()) {
      return Rank.IMMEDIATE;
    }
    return message.replyBy() == null ? Rank.LATER : Rank.DUE;
  }

  private static State state(RuleContext context, MessageProgress progress) {
    MessagingViews.Message message = progress.message();
    if (!progress.refusingParties().isEmpty() || progress.isUnansweredOwnStop()) {
      return State.UNACCEPTED;
    }
    if (isAnsweredOwnMessage(message)) {
      return State.UNSEEN;
    }
    if (progress.isAcknowledged()) {
      return State.ACCEPTED;
    }
    if (message.own()) {
      return isReportedUnacknowledged(context, message) && !progress.isDeliveredLifting()
          ? State.UNACCEPTED
          : State.QUIET;
    }
    boolean sounds =
        message.late()
            ? message.alarm() == MessageAlarm.UNACCEPTED
            : message.kind().raisesAlarm() || message.replyBy() != null;
    return sounds ? State.UNACCEPTED : State.UNSEEN;
  }

  private static boolean isReportedUnacknowledged(
      RuleContext context, MessagingViews.Message message) {
    return context.findWarning(WarningKind.UNACKNOWLEDGED_MESSAGE.about(message.id())).isPresent();
  }
}
