package hotline.console.frame;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.todo.ItemCard;
import hotline.console.todo.TodoList;
import java.util.List;

/**
 * The full-width banner of an incoming STOP or DISTRESS that nobody has acknowledged. It shows the
 * first such item of the to-do list, and counts the others.
 */
public record AlarmBanner(List<TodoItem> items) {
  /** Selects the banner's items from the to-do list. */
  public static AlarmBanner of(TodoList list) {
    return new AlarmBanner(
        list.items().stream()
            .filter(item -> item.kind() == ItemKind.STOP || item.kind() == ItemKind.DISTRESS)
            .filter(TodoItem::sounds)
            .toList());
  }

  /** Returns the text that precedes the browser tab's title; empty if there is no banner. */
  public String title(PageContext page) {
    return items.isEmpty() ? "" : ItemCard.title(page, items.getFirst()).toPlainText();
  }

  /** Renders the banner's live region, which is empty if there is no such alarm. */
  public Html render(PageContext page) {
    return Template.of("frame/banner", page, "items", items);
  }
}
