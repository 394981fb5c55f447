package hotline.console.todo;

import hotline.api.view.MessagingViews;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The officer's to-do list at one instant.
 *
 * @param items the items, the most urgent first
 */
public record TodoList(List<TodoItem> items) {
  /**
   * The number of items of each group that the sidebar shows. It also shows the group's first
   * sounding items, up to the same number.
   */
  private static final int SIDEBAR_ITEMS_PER_GROUP_MAX = 4;

  /** Builds the list of all open items. The list is empty only if all health checks pass. */
  public static TodoList of(PageContext page) {
    List<TodoItem> open =
        Stream.of(
                FaultIsolation.itemsOrFailureItem(page, "messages", MessageItems::of),
                FaultIsolation.itemsOrFailureItem(page, "calls", CallItems::of),
                FaultIsolation.itemsOrFailureItem(page, "unrecorded", UnrecordedItems::of),
                FaultIsolation.itemsOrFailureItem(page, "conflicts", ConflictItems::of),
                FaultIsolation.itemsOrFailureItem(
                    page, "off-plan", UncheckedFlightItems::offPlanItems),
                FaultIsolation.itemsOrFailureItem(
                    page, "undeclared", UncheckedFlightItems::undeclaredItems),
                FaultIsolation.itemsOrFailureItem(page, "traffic", FlightItems::alertItems),
                FaultIsolation.itemsOrFailureItem(page, "proximity", ProximityItems::of),
                FaultIsolation.itemsOrFailureItem(page, "casework", CaseworkItems::of),
                FaultIsolation.itemsOrFailureItem(page, "line", LineItems::of))
            .flatMap(List::stream)
            .toList();
    List<TodoItem> health =
        FaultIsolation.itemsOrFailureItem(page, "health", _ -> HealthItems.of(page, open));
    HealthItems.forgetResolved(page, health);
    return new TodoList(
        Stream.concat(open.stream(), health.stream())
            .map(item -> applyAcknowledgement(page, item))
            .sorted(TodoItem.URGENCY_ORDER)
            .toList());
  }

  private static TodoItem applyAcknowledgement(PageContext page, TodoItem item) {
    if (page.isObserver()) {
      return item.withState(TodoItem.State.QUIET);
    }
    return item.canBeAcknowledged()
            && !item.isAlarm()
            && page.acknowledgedItems().contains(item.key())
        ? item.withState(TodoItem.State.ACCEPTED)
        : item;
  }

  /**
   * Returns the items that appear beside every page; the page {@code /todo} has the rest. They
   * always include each other party's newest STOP and newest DISTRESS, and every flood. They also
   * include every conflict, which {@link TodoLayout} limits for each section.
   */
  public List<TodoItem> sidebarItems() {
    // The sender's clock can have been set back, so the last one to arrive is included as well.
    Set<String> newest = new HashSet<>(newestStopKeys(MessagingViews.Message::signed));
    newest.addAll(newestStopKeys(TodoList::arrivalTime));
    Map<String, Integer> countByGroup = new HashMap<>();
    Map<String, Integer> soundingCountByGroup = new HashMap<>();
    List<TodoItem> shown = new ArrayList<>();
    for (TodoItem item : items) {
      boolean first =
          countByGroup.merge(item.groupKey(), 1, Integer::sum) <= SIDEBAR_ITEMS_PER_GROUP_MAX;
      boolean sounds =
          item.state() == TodoItem.State.UNACCEPTED
              && soundingCountByGroup.merge(item.groupKey(), 1, Integer::sum)
                  <= SIDEBAR_ITEMS_PER_GROUP_MAX;
      if (first || sounds || item.isConflict() || newest.contains(item.key())) {
        shown.add(item);
      }
    }
    return shown;
  }

  /** Returns the key of the newest item in each group of incoming STOP or DISTRESS messages. */
  private Set<String> newestStopKeys(Function<MessagingViews.Message, Instant> timeOf) {
    Map<String, Instant> times = new HashMap<>();
    Map<String, String> keys = new HashMap<>();
    for (TodoItem item : items) {
      MessagingViews.Message message = item.incomingMessage();
      if (message != null
          && message.kind().isInEffectUntilLifted()
          && !timeOf.apply(message).isBefore(times.getOrDefault(item.groupKey(), Instant.MIN))) {
        times.put(item.groupKey(), timeOf.apply(message));
        keys.put(item.groupKey(), item.key());
      }
    }
    return Set.copyOf(keys.values());
  }

  /** Returns when this node confirmed a message's delivery, or the latest time if it has not. */
  private static Instant arrivalTime(MessagingViews.Message message) {
    return Objects.requireNonNullElse(message.delivery().delivered(), Instant.MAX);
  }

  /**
   * Returns the ids of the messages that this list displays for the first time. The receipt for a
   * routine message waits for the record, so the alarm stream must pass false for {@code
   * alsoRoutine}.
   */
  public List<String> newlyDisplayedMessageIds(boolean includeRoutine) {
    return sidebarItems().stream()
        .flatMap(TodoItem::incomingMessages)
        .filter(message ->
            (includeRoutine || message.urgent()) && message.delivery().displayed() == null)
        .map(MessagingViews.Message::id)
        .toList();
  }

  /** Returns the items that a handover passes on, which are all except the handover itself. */
  public List<TodoItem> itemsToHandOver() {
    return items.stream().filter(item -> !item.key().startsWith("handover:")).toList();
  }

  /** Returns the reminder that the area proximity warning is switched off, if it is. */
  public Html renderProximityOffReminder(PageContext page) {
    return FaultIsolation.withErrorFallback(page, Template.of("todo/exclusions", page));
  }

  public Html render(PageContext page) {
    return Template.of("todo/list", page, "list", this);
  }
}
