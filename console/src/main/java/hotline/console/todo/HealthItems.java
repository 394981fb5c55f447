package hotline.console.todo;

import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.view.CheckName;
import hotline.api.view.CheckState;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.todo.TodoItem.Rank;
import hotline.console.todo.TodoItem.State;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Creates an item for each health check that has not passed, so that the list is empty only if all
 * checks have passed. A check gets no item of its own if another item already reports its fault.
 */
public final class HealthItems {
  private static final String KEY_PREFIX = "health:";

  /**
   * How long a peer may be silent before its health item sounds. A working node raises its own
   * alarm well before this.
   */
  private static final long PEER_SILENCE_ALARM_MS = 30_000;

  private final PageContext page;
  private final List<TodoItem> otherItems;
  private final List<HealthCheck> unpassedChecks;

  private HealthItems(PageContext page, List<TodoItem> otherItems, List<HealthCheck> checks) {
    this.page = page;
    this.otherItems = otherItems;
    this.unpassedChecks = checks.stream().filter(check -> !check.passed()).toList();
  }

  /** Returns the node's checks, and a failed one for each name that the node has left out. */
  public static List<HealthCheck> allChecks(PageContext page) {
    List<HealthCheck> all = new ArrayList<>(page.api().health().checks());
    for (CheckName name : CheckName.values()) {
      if (all.stream().noneMatch(check -> check.name() == name)) {
        all.add(
            new HealthCheck(name, "", CheckState.FAILED, null, null, Sentence.of("health.error")));
      }
    }
    return all;
  }

  /** Returns the name of a check together with its subject. */
  public static Html label(PageContext page, HealthCheck check) {
    Html name = page.word("health.check", check.name());
    return switch (check.name()) {
      case CheckName _ when check.subject().isEmpty() -> name;
      case PEER, CLOCK, STATUS -> page.text("health.label", name, Format.party(check.subject()));
      default ->
          page.text(
              "health.label", name, new Template("todo/subject", Map.of("name", check.subject())));
    };
  }

  /** Returns the items for the checks whose faults are not reported by {@code otherItems}. */
  static List<TodoItem> of(PageContext page, List<TodoItem> otherItems) {
    return new HealthItems(page, otherItems, allChecks(page)).buildItems();
  }

  private List<TodoItem> buildItems() {
    List<TodoItem> items = new ArrayList<>();
    List<HealthCheck> pending = new ArrayList<>();
    List<HealthCheck> tasks = new ArrayList<>();
    for (HealthCheck check : unpassedChecks) {
      if (isReported(check)) {
        continue;
      }
      if (check.state() == CheckState.PENDING) {
        pending.add(check);
      } else if (check.name() == CheckName.TASK) {
        tasks.add(check);
      } else {
        items.add(failureItem(List.of(check), shouldSound(check)));
      }
    }
    if (!tasks.isEmpty()) {
      items.add(failureItem(tasks, true));
    }
    if (!pending.isEmpty()) {
      Html title = page.text("health.item.pending", labels(pending));
      items.add(
          new TodoItem(
              KEY_PREFIX + "pending", Rank.LATER, "p3", State.QUIET, title, renderBody(pending)));
    }
    return items;
  }

  /** Returns whether another item reports the fault, or the fault from which this one follows. */
  private boolean isReported(HealthCheck check) {
    String warning = check.warning();
    if (warning != null
        && otherItems.stream().anyMatch(item -> LineItems.isItemForWarning(item, warning))) {
      return true;
    }
    boolean urgentOnly = hasItem("urgent-only:");
    return switch (check.name()) {
      case PEER, PORT, CONNECTOR -> false;
      case CLOCK -> hasNotPassed(CheckName.PEER, check.subject());
      case RECORD -> urgentOnly || hasItem("record:");
      case STATUS -> hasItem("suspended:") || hasNotPassed(CheckName.RECORD, "");
      case WATCH -> urgentOnly || hasItem("todo.no-watch:") || hasItem("todo.no-terms:");
      // Only the browser knows whether sound works, and it displays "The sound is off" itself.
      case SOUND -> true;
      case FEED, TRAFFIC -> urgentOnly;
      case TASK -> check.subject().equals("traffic") && hasNotPassed(CheckName.TRAFFIC, "");
    };
  }

  private boolean hasItem(String prefix) {
    return otherItems.stream().anyMatch(item -> item.key().startsWith(prefix));
  }

  private boolean hasNotPassed(CheckName name, String subject) {
    return unpassedChecks.stream()
        .anyMatch(each -> each.name() == name && each.subject().equals(subject));
  }

  /**
   * Returns whether a failed check must sound here, because nothing else in the node would raise an
   * alarm for it.
   */
  private static boolean shouldSound(HealthCheck check) {
    return switch (check.name()) {
      case PORT, TRAFFIC, TASK -> true;
      case PEER ->
          check.subject().isEmpty()
              || Objects.requireNonNullElse(check.evidenceAgeMs(), 0L) > PEER_SILENCE_ALARM_MS;
      case CLOCK, RECORD, STATUS, WATCH, SOUND, FEED, CONNECTOR -> false;
    };
  }

  private TodoItem failureItem(List<HealthCheck> checks, boolean sounds) {
    String key =
        checks.stream()
            .map(check -> check.name() + "-" + check.subject())
            .collect(Collectors.joining(",", KEY_PREFIX, ""));
    Html title = page.text("health.item.failed", labels(checks));
    State state = sounds ? State.UNACCEPTED : State.QUIET;
    return new TodoItem(key, Rank.STANDING, "p2", state, title, renderBody(checks));
  }

  private List<Html> labels(List<HealthCheck> checks) {
    return checks.stream().map(check -> label(page, check)).toList();
  }

  private Html renderBody(List<HealthCheck> checks) {
    return Template.of("todo/health", page, "problem", page.localise(checks.getFirst().problem()));
  }

  /** Forgets the acknowledgement of each fault that is over, so that it sounds if it returns. */
  static void forgetResolved(PageContext page, List<TodoItem> current) {
    page.acknowledgedItems()
        .removeResolved(KEY_PREFIX, current.stream().map(TodoItem::key).toList());
  }
}
