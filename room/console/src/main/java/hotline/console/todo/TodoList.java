package hotline.console.todo;

import hotline.alarms.EndangeredAircraft;
import hotline.alarms.Gravity;
import hotline.alarms.UrgencyOrder;
import hotline.api.alarm.PagingTopic;
import hotline.api.alarm.TodoSection;
import hotline.api.alarm.WarningKind;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.StripViews;
import hotline.api.view.Views;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The to-do list as one screen presents it.
 *
 * @param items the items, the most urgent first
 * @param adviceMode how the cards of alerts treat their advice
 */
public record TodoList(List<TodoItem> items, AdviceMode adviceMode) {
  /** The session key that records that the officer heard no test sound when taking the watch. */
  public static final String SOUND_TEST_FAILED_SESSION_KEY = "deaf";

  /**
   * The number of items of each group that the sidebar shows. It also shows the group's first
   * sounding items, up to the same number.
   */
  private static final int SIDEBAR_ITEMS_PER_GROUP_MAX = 4;

  /** Reads the list of all open items. The list is empty only if all health checks pass. */
  public static TodoList of(PageContext page) {
    return of(page, TodoApi.Patience.LONG);
  }

  /** Reads the node's list, and adds the items that concern only this screen. */
  public static TodoList of(PageContext page, TodoApi.Patience patience) {
    TodoApi.Listing listing = readListing(page, patience);
    List<TodoItem> all = listing.items();
    boolean isUnconfirmed = page.visitor().unconfirmed();
    List<TodoItem> items = new ArrayList<>(isUnconfirmed ? UnconfirmedList.shownAmong(all) : all);
    if (!page.isReplay() && !listing.incompleteTopics().contains(PagingTopic.CONFLICT)) {
      page.cache().adoptOpenConflicts(conflictsOf(items));
    }
    if (page.request().kept().getOrDefault(SOUND_TEST_FAILED_SESSION_KEY, "").equals("yes")) {
      items.add(
          TodoItem.of(ItemKind.SOUND_TEST_FAILED, "todo.deaf:", null, Sentence.of("todo.deaf"))
              .inSection(TodoSection.ACT_NOW));
    }
    SignInItem.of(page)
        .map(item -> isUnconfirmed ? UnconfirmedList.withWithheldAlarms(page, item, all) : item)
        .ifPresent(items::add);
    items.sort(UrgencyOrder.MOST_URGENT_FIRST);
    return of(page, items);
  }

  /** Reads the node's whole list once for each page, whatever the visitor may see of it. */
  public static TodoApi.Listing readListing(PageContext page, TodoApi.Patience patience) {
    return page.cache().todoListing(() -> page.api().todo().readList(patience));
  }

  static TodoList of(PageContext page, List<TodoItem> items) {
    page.cache().adoptConflictNames(conflictsOf(items));
    for (TodoItem item : items) {
      if (item.subject() instanceof MessagingViews.Message message) {
        page.screenState().observe(message);
      }
    }
    return new TodoList(items, AdviceMode.INCLUDED);
  }

  /** Returns the items' conflicts, the earliest first. */
  private static List<FlightViews.Conflict> conflictsOf(List<TodoItem> items) {
    return items.stream()
        .filter(TodoItem::isConflict)
        .map(item -> item.subjectAs(FlightViews.Conflict.class))
        .sorted(
            Comparator.comparing(FlightViews.Conflict::overlapStart)
                .thenComparing(FlightViews.Conflict::reference))
        .toList();
  }

  /** Returns a copy for the alarm stream, which must not wait for advice. */
  public TodoList keepingAdvice() {
    return new TodoList(items, AdviceMode.KEPT);
  }

  /**
   * Returns the number of items that ask for attention, which excludes a count of crossings, an
   * idle keep-out and a silent alert between strangers.
   */
  public long attentionCount() {
    return items.stream()
        .filter(item -> item.kind() != ItemKind.CROSSINGS && !isIdleKeepOut(item))
        .filter(item -> !Card.of(item).isSilentAlertOfStrangers())
        .count();
  }

  private static boolean isIdleKeepOut(TodoItem item) {
    return item.kind() == ItemKind.KEEP_OUT
        && item.rank() != TodoItem.Rank.STOP
        && item.subject() instanceof KeepOutViews.KeepOut keepOut
        && keepOut.check() == KeepOutViews.KeepOutCheck.CHECKED
        && keepOut.message() != null;
  }

  /** Returns the place of an aircraft's worst open danger in the list, or else the last place. */
  public int placeOf(StripViews.AircraftStrip strip) {
    return IntStream.range(0, items.size())
        .filter(i ->
            Gravity.isOpenDanger(items.get(i))
                && EndangeredAircraft.of(items.get(i)).stream().anyMatch(each -> each.has(strip)))
        .findFirst()
        .orElse(items.size());
  }

  public boolean hasIdleKeepOut() {
    return items.stream().anyMatch(TodoList::isIdleKeepOut);
  }

  public Html renderBody(PageContext page, TodoItem item) {
    return ItemCard.body(page, item, adviceMode);
  }

  /**
   * Returns the items that appear beside every page; the page {@code /todo} has the rest. They
   * always include each other party's newest STOP and newest DISTRESS, and every flood. They also
   * include every answer of <i>Ready</i>, and every conflict, which {@link TodoLayout} limits for
   * each section.
   */
  public List<TodoItem> sidebarItems() {
    // The sender's clock can have been set back, so the last one to arrive is included as well.
    Set<String> newest = new HashSet<>(newestStopKeys(MessagingViews.Message::signed));
    newest.addAll(newestStopKeys(TodoList::arrivalTime));
    Map<String, Integer> countByGroup = new HashMap<>();
    Map<String, Integer> soundingCountByGroup = new HashMap<>();
    List<TodoItem> shown = new ArrayList<>();
    for (TodoItem item : items) {
      if (Card.of(item).isSilentAlertOfStrangers()) {
        continue;
      }
      boolean first =
          countByGroup.merge(item.groupKey(), 1, Integer::sum) <= SIDEBAR_ITEMS_PER_GROUP_MAX;
      boolean sounds =
          item.state() == TodoItem.State.UNACCEPTED
              && soundingCountByGroup.merge(item.groupKey(), 1, Integer::sum)
                  <= SIDEBAR_ITEMS_PER_GROUP_MAX;
      if (first
          || sounds
          || item.isConflict()
          || item.kind() == ItemKind.TAKE_OFF_CHECK
          || newest.contains(item.key())) {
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
  static Instant arrivalTime(MessagingViews.Message message) {
    return Objects.requireNonNullElse(message.delivery().delivered(), Instant.MAX);
  }

  /**
   * Returns the ids of the messages that this list displays for the first time. The receipt for a
   * routine message waits for the record, so the alarm stream must pass false for {@code
   * alsoRoutine}.
   */
  public List<String> newlyDisplayedMessageIds(boolean includeRoutine) {
    return sidebarItems().stream()
        .flatMap(TodoList::incomingMessagesOf)
        .filter(message ->
            (includeRoutine || message.urgent()) && message.delivery().displayed() == null)
        .map(MessagingViews.Message::id)
        .toList();
  }

  /** Returns the other party's messages whose content an item shows. */
  private static Stream<MessagingViews.Message> incomingMessagesOf(TodoItem item) {
    OpenItems.Flood flood = item.flood();
    return flood == null || flood.own()
        ? Stream.ofNullable(item.incomingMessage())
        : Stream.of(flood.oldest(), flood.newest());
  }

  /**
   * Returns the items that a handover passes on, which are all except the handover itself and the
   * lapse of this user's sign-in.
   */
  public List<TodoItem> itemsToHandOver() {
    return items.stream()
        .filter(item -> item.kind() != ItemKind.SIGN_IN_LAPSE)
        .filter(item ->
            !(item.subject() instanceof Views.Trouble warning
                && warning.id().kind() == WarningKind.HANDOVER_PENDING))
        .toList();
  }

  /** Returns a value that changes whenever a danger begins, sounds again or ends. */
  public String dangersVersion() {
    return Integer.toHexString(
        items.stream()
            .filter(TodoItem::isDanger)
            .mapToInt(item -> (item.kind() + item.key()).hashCode())
            .sum());
  }

  /** Returns the calls "clear of traffic". Like advice, they are not part of the alarm stream. */
  public Html renderClearOfTraffic(PageContext page) {
    boolean isComplete =
        items.stream()
            .noneMatch(item ->
                item.kind() == ItemKind.RULE_FAILED || item.kind() == ItemKind.RULE_PENDING);
    return isComplete && adviceMode == AdviceMode.INCLUDED
        ? ItemCard.withErrorFallback(page, Template.of("todo/clear", page))
        : Html.empty();
  }

  /** Returns the reminder that the area proximity warning is switched off, if it is. */
  public Html renderProximityOffReminder(PageContext page) {
    return page.visitor().unconfirmed()
        ? Html.empty()
        : ItemCard.withErrorFallback(page, Template.of("todo/exclusions", page));
  }

  public Html render(PageContext page) {
    return Template.of("todo/list", page, "list", this);
  }
}
