package hotline.simulator.duty;

import hotline.api.alarm.PagingTopic;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews;
import hotline.api.view.OpenItems.Flood;
import hotline.api.view.Views;
import hotline.simulator.world.Machine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The actual to-do list of one node at one instant, as its pages and pagers read it. This is the
 * only class of the model that knows how the list identifies its items.
 */
final class TodoListSnapshot {

  private final Machine machine;
  private final Consumer<String> violationReporter;
  private final List<TodoItem> items;
  private final Map<String, TodoItem> itemsByMessageId = new HashMap<>();
  private final Set<List<String>> shownConflictEntityPairs = new HashSet<>();
  private boolean violationReported;

  TodoListSnapshot(
      Machine machine, FloodMessageReader floodReader, Consumer<String> violationReporter) {
    this.machine = machine;
    this.violationReporter = violationReporter;
    items = machine.api().todo().readList(TodoApi.Patience.LONG).items();
    for (TodoItem item : items) {
      if (item.statementId() != null) {
        registerMessageItem(item.statementId(), item);
      }
      if (item.subject() instanceof FlightViews.Conflict conflict) {
        shownConflictEntityPairs.add(List.of(conflict.ownEntity(), conflict.otherEntity()));
      }
      Flood flood = item.flood();
      if (flood != null) {
        List<String> ids = floodReader.readMessageIds(machine, flood);
        assertShown(ids.size() == flood.count(), "the true count of " + flood.key());
        ids.forEach(id -> registerMessageItem(id, item));
      }
    }
    assertNotShown(
        items.stream().anyMatch(item -> item.kind() == ItemKind.RULE_FAILED),
        "a part that failed with an exception");
  }

  /**
   * Associates a to-do item with a message. If the message has several items, one that sounds an
   * alarm takes precedence.
   */
  private void registerMessageItem(String id, TodoItem item) {
    itemsByMessageId.merge(
        id, item, (first, second) -> isSoundingAlarm(Optional.of(first)) ? first : second);
  }

  Machine machine() {
    return machine;
  }

  /**
   * Reports a violation if {@code shown} is false, which means that the to-do list lacks the
   * described item.
   */
  void assertShown(boolean shown, Object description) {
    if (!shown) {
      reportViolation(" lacks " + description);
    }
  }

  /**
   * Reports a violation if {@code shown} is true, which means that the to-do list wrongly contains
   * the described item.
   */
  void assertNotShown(boolean shown, Object description) {
    if (shown) {
      reportViolation(" shows " + description);
    }
  }

  /**
   * Reports a violation in this to-do list, unless one has already been reported. A message flood
   * would otherwise repeat the same violation hundreds of times.
   */
  private void reportViolation(String problem) {
    if (!violationReported) {
      violationReported = true;
      List<String> keys = items.stream().map(TodoListSnapshot::summariseItem).limit(20).toList();
      violationReporter.accept(
          "the list of " + machine.party() + problem + "; its first items are " + keys);
    }
  }

  private static String summariseItem(TodoItem item) {
    return item.key().replaceAll("([0-9a-f]{8})[0-9a-f]{24,}", "$1") + " " + item.state();
  }

  boolean hasMessage(String id) {
    return itemsByMessageId.containsKey(id);
  }

  boolean hasAlarmForMessage(String id) {
    return isSoundingAlarm(Optional.ofNullable(itemsByMessageId.get(id)));
  }

  boolean hasConflict(String ownEntity, String otherEntity) {
    return shownConflictEntityPairs.contains(List.of(ownEntity, otherEntity));
  }

  boolean hasUnreachablePeerItem(String party) {
    return findWarning(WarningKind.NOT_REACHABLE.about(party)).isPresent();
  }

  boolean hasOffPlanFlight(String party, String entity) {
    return findOffPlanItem(party, entity).isPresent();
  }

  boolean hasAlarmForOffPlanFlight(String party, String entity) {
    return isSoundingAlarm(findOffPlanItem(party, entity));
  }

  private Optional<TodoItem> findOffPlanItem(String party, String entity) {
    return findItemByKeyPrefix("off-plan-" + party + ":" + entity + "-");
  }

  boolean hasAlarmForUnrecordedFlight(String id) {
    return isSoundingAlarm(findItemByKeyPrefix("undeclared:" + id));
  }

  boolean hasSilentFeedItem(String feedName) {
    return findFeedWarning(feedName)
        .or(() -> findItemByKeyPrefix("health:FEED-" + feedName))
        .isPresent();
  }

  boolean hasAlarmForFeed(String feedName) {
    return isSoundingAlarm(findFeedWarning(feedName));
  }

  private Optional<TodoItem> findFeedWarning(String feedName) {
    return findWarning(WarningKind.FEED_FAULT.about(feedName));
  }

  /** Returns whether an item sounds whose title tells the officer that flights may be missed. */
  boolean hasAlarmForUncheckedFlights() {
    return items.stream()
        .filter(item -> item.sounds() && item.topic() == PagingTopic.FAULT)
        .map(item -> item.title().toString())
        .anyMatch(title ->
            title.contains("are not being checked")
                || title.contains("flights do not get through"));
  }

  /** Returns whether the node has caught the host cheating, and no longer copies its record. */
  boolean hasStoppedFollowing() {
    return Stream.of(
            WarningKind.TWO_HISTORIES,
            WarningKind.FORGED_ENTRY,
            WarningKind.WRONG_OUTCOMES,
            WarningKind.EVIDENCE_STANDS)
        .anyMatch(kind -> findWarning(kind).isPresent());
  }

  boolean hasStalledHostWarning() {
    return findWarning(WarningKind.NOT_ORDERED).isPresent();
  }

  private static boolean isSoundingAlarm(Optional<TodoItem> item) {
    return item.filter(each -> each.state() == TodoItem.State.UNACCEPTED).isPresent();
  }

  private Optional<TodoItem> findItemByKeyPrefix(String keyPrefix) {
    return items.stream().filter(each -> each.key().startsWith(keyPrefix)).findFirst();
  }

  private Optional<TodoItem> findWarning(WarningId id) {
    return items.stream()
        .filter(each -> each.subject() instanceof Views.Trouble warning && warning.id().equals(id))
        .findFirst();
  }
}
