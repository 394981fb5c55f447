package hotline.console.todo;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.OpenItems;
import hotline.console.message.MessageText;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The full-width rows of incoming STOPs, keep-outs and DISTRESS messages. A message keeps its row
 * until it is answered, so that neither its acknowledgement nor a further alarm moves its answers.
 * The list below omits these rows, and has the messages for which there is no row.
 *
 * @param furtherAlarms the number of such messages that sound in the list
 */
public record AlarmBanner(TodoList list, List<TodoItem> rows, int furtherAlarms) {
  private static final int ROWS_MAX = 2;

  /** An acknowledgement does not change this order. */
  private static final Comparator<TodoItem> STOPS_FIRST_IN_ORDER_OF_ARRIVAL =
      Comparator.comparing(TodoItem::isKeepOut)
          .thenComparing(item -> TodoList.arrivalTime(item.subjectAs(Message.class)))
          .thenComparing(TodoItem::key);

  /** Selects the rows. If any such message sounds, at least one row does. */
  public static AlarmBanner of(PageContext page, TodoList list) {
    List<TodoItem> all =
        list.items().stream()
            .filter(item -> item.kind() == ItemKind.STOP || item.kind() == ItemKind.DISTRESS)
            .sorted(STOPS_FIRST_IN_ORDER_OF_ARRIVAL)
            .toList();
    List<TodoItem> sounding = all.stream().filter(TodoItem::sounds).toList();
    List<TodoItem> unanswered = all.stream().filter(item -> awaitsAnswer(page, item)).toList();
    List<TodoItem> rows =
        Stream.of(unanswered.stream().limit(1), sounding.stream(), unanswered.stream().skip(1))
            .flatMap(each -> each)
            .limit(ROWS_MAX)
            .sorted(STOPS_FIRST_IN_ORDER_OF_ARRIVAL)
            .toList();
    return new AlarmBanner(
        list, rows, sounding.size() - (int) rows.stream().filter(TodoItem::sounds).count());
  }

  private static boolean awaitsAnswer(PageContext page, TodoItem item) {
    Message message = item.incomingMessage();
    return message != null
        && item.state() == TodoItem.State.ACCEPTED
        && message.alarm() == MessageAlarm.ACCEPTED
        && message.delivery().answered() == null
        && message.understood().lifted() == null
        && page.isInCurrentMode(message)
        && fits(page, item);
  }

  /**
   * Returns whether a row has room for the item's texts. The end of a text can reverse its
   * beginning, so it is shown in full or not at all, and is never answered unread.
   */
  public static boolean fits(PageContext page, TodoItem item) {
    OpenItems.Flood flood = item.flood();
    return flood == null
        ? item.isKeepOut() || new MessageText(page, item.subjectAs(Message.class)).fitsBanner()
        : Stream.of(flood.oldest(), flood.newest())
            .allMatch(each -> new MessageText(page, each).fitsBanner());
  }

  boolean shows(TodoItem item) {
    return rows.stream().anyMatch(row -> row.key().equals(item.key()));
  }

  /** Returns whether the item is the first row that sounds, which F2 acknowledges. */
  public boolean isNext(TodoItem item) {
    return rows.stream().filter(TodoItem::sounds).limit(1).anyMatch(item::equals);
  }

  /** Returns the text that precedes the browser tab's title; empty if no row sounds. */
  public String title(PageContext page) {
    return rows.stream()
        .filter(TodoItem::sounds)
        .findFirst()
        .map(item -> ItemCard.title(page, item).toPlainText())
        .orElse("");
  }

  /** Renders the banner's live region, which may be empty. */
  public Html render(PageContext page) {
    return Template.of("frame/banner", page, "banner", this);
  }

  public Html renderRow(PageContext page, TodoItem item) {
    return ItemCard.orPlainItem(
        page,
        item,
        new Template("todo/bannerRow", Map.of("page", page, "banner", this, "item", item)));
  }
}
