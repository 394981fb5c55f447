package hotline.console.todo;

import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.node.api.RecordUnavailableException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Confines an exception to one part of the list. The list is on every page and in the stream of
 * alarms, so an exception that left it would hide every STOP.
 */
final class Faults {
  private static final System.Logger LOG = System.getLogger(Faults.class.getName());

  /** The list is drawn every second; each class of exception is logged once for each part. */
  private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

  private Faults() {}

  /** The items of a part, or one sounding item that says that they are missing. */
  static List<TodoItem> items(
      PageContext page, String part, Function<PageContext, List<TodoItem>> source) {
    try {
      return source.apply(page);
    } catch (RecordUnavailableException closed) {
      // The item "urgent-only" reports this.
      return List.of();
    } catch (RuntimeException fault) {
      log(part, fault);
      return List.of(
          new TodoItem(
              "fault:" + part,
              TodoItem.Rank.IMMEDIATE,
              "p2",
              TodoItem.State.UNACCEPTED,
              page.text("todo.warning.other"),
              page.text("todo.fault")));
    }
  }

  /** An item's body, or a sentence that says that it is missing. */
  static Html body(PageContext page, Html body) {
    return new Html.Guarded(
        body,
        fault -> {
          log("body", fault);
          return page.text("todo.fault");
        });
  }

  private static void log(String part, RuntimeException fault) {
    if (LOGGED.add(part + " " + fault.getClass().getName())) {
      LOG.log(System.Logger.Level.ERROR, "A part of the list cannot be shown: " + part, fault);
    }
  }
}
