package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.Rank;
import hotline.api.query.TodoItem.State;
import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.view.MessagingViews;
import hotline.api.view.TermsViews;
import hotline.api.view.UnrecordedState;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The items for status changes, questions and answers that arrived directly and are not recorded.
 * They are shown in addition to the items of the record, and never replace or close one.
 */
final class UnrecordedItems {
  /** The number of one party's items of one kind above which they share a row. */
  private static final int SEPARATE_ROWS_MAX = 10;

  private UnrecordedItems() {}

  static List<TodoItem> of(RuleContext context) {
    record Group(String party, ItemKind kind) {}
    Map<Group, List<TodoItem>> itemsByGroup = new LinkedHashMap<>();
    for (Unrecorded each : context.api().unrecordedStatements().unrecorded()) {
      if (each.open()) {
        TodoItem item = toItem(context, each).withStatement(each.id()).withParty(each.party());
        itemsByGroup
            .computeIfAbsent(new Group(each.party(), item.kind()), _ -> new ArrayList<>())
            .add(item);
      }
    }
    return itemsByGroup.values().stream().flatMap(each -> collapseFlood(each).stream()).toList();
  }

  /**
   * Replaces too many items of one party and kind, given oldest first, with one row. The newest
   * suspension, and the last one of the whole line before it, retain their own rows.
   */
  private static List<TodoItem> collapseFlood(List<TodoItem> items) {
    if (items.size() <= SEPARATE_ROWS_MAX) {
      return items;
    }
    List<TodoItem> rest = new ArrayList<>(items.reversed());
    List<TodoItem> rows = new ArrayList<>();
    if (rest.getFirst().kind() == ItemKind.UNRECORDED_SUSPENSION) {
      rows.add(rest.removeFirst());
      rest.stream().filter(UnrecordedItems::suspendsWholeLine).findFirst().ifPresent(rows::add);
      rest.removeAll(rows);
    }
    // The row takes the key of its newest sounding item, so that each further one sounds again.
    TodoItem shown = rest.stream().filter(TodoItem::sounds).findFirst().orElse(rest.getFirst());
    Sentence title =
        Sentence.of(
            "todo.unrecorded.flood",
            rest.size(),
            TitleNames.party(shown.subjectAs(Unrecorded.class).party()));
    rows.add(shown.withTitle(title));
    return rows;
  }

  private static boolean suspendsWholeLine(TodoItem item) {
    return isWholeLine(Objects.requireNonNull(item.subjectAs(Unrecorded.class).status()));
  }

  static boolean isWholeLine(TermsViews.ChannelWord status) {
    return status.scope().zone() == null && status.scope().category() == null;
  }

  /**
   * Returns the item's key. It changes when the statement is withdrawn or refused, so that the item
   * sounds again.
   */
  private static String itemKey(Unrecorded statement) {
    String group =
        statement.state().isWaiting() ? statement.kind().toLowerCase(Locale.ROOT) : "ended";
    return "unrecorded-" + group + "-" + statement.party() + ":" + statement.id();
  }

  private static TodoItem toItem(RuleContext context, Unrecorded statement) {
    String party = TitleNames.party(statement.party());
    String key = itemKey(statement);
    if (!statement.state().isWaiting()) {
      boolean withdrawn = statement.state() == UnrecordedState.WITHDRAWN;
      Sentence title =
          Sentence.of(withdrawn ? "todo.unrecorded.withdrawn" : "todo.unrecorded.refused", party);
      return TodoItem.of(ItemKind.UNRECORDED_ENDED, key, statement, title)
          .withTime(statement.received());
    }
    if (statement.announcesSuspension()) {
      return suspensionItem(context, statement);
    }
    if (statement.status() != null) {
      Sentence title = Sentence.of("todo.unrecorded.status", party);
      return TodoItem.of(ItemKind.UNRECORDED_STATUS, key, statement, title)
          .withTime(statement.received());
    }
    if (statement.word() != null) {
      Sentence title = Sentence.of("todo.unrecorded.answer", party);
      return TodoItem.of(ItemKind.UNRECORDED_ANSWER, key, statement, title)
          .withTime(statement.received());
    }
    MessagingViews.Message question = context.api().messages().message(statement.id()).orElse(null);
    boolean answered = question != null && question.delivery().answered() != null;
    Sentence title = Sentence.of("todo.unrecorded.query", party);
    TodoItem item = TodoItem.of(ItemKind.UNRECORDED_QUESTION, key, statement, title);
    return answered
        ? item.withRank(Rank.STANDING)
            .withSeverity(Severity.MINOR)
            .withState(State.QUIET)
            .withTime(statement.received())
        : item.withTime(question == null ? null : question.replyBy());
  }

  /**
   * Returns the item for an unrecorded suspension. It has the key that the recorded suspension will
   * have, so that it does not sound twice.
   */
  private static TodoItem suspensionItem(RuleContext context, Unrecorded statement) {
    TermsViews.ChannelWord status = Objects.requireNonNull(statement.status());
    boolean wholeLine = isWholeLine(status);
    boolean later =
        status.effective().isAfter(context.now()) && !status.effective().equals(status.said());
    String title = wholeLine ? "todo.unrecorded.suspended" : "todo.unrecorded.suspended.part";
    return TodoItem.of(
            ItemKind.UNRECORDED_SUSPENSION,
            LineItems.suspensionKey(statement.id(), wholeLine, later),
            statement,
            Sentence.of(
                later ? "todo.unrecorded.will-suspend" : title,
                TitleNames.party(statement.party())))
        .withRank(later ? Rank.DUE : Rank.STANDING)
        .withRaised(status.said())
        .withTime(status.effective());
  }
}
