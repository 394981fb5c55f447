package hotline.console.todo;

import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An item of the officer's to-do list.
 *
 * @param key identifies the item's cause; an item with a new key sounds again
 * @param priority {@code p1} (act now), {@code p2} (act soon) or {@code p3} (for information)
 * @param body the explanation and the buttons, which are rendered only if the item is displayed
 * @param time its deadline or its start; null if it has neither
 * @param statementId the id by which a handover refers to it, or null
 * @param incomingMessage the other party's message that is acknowledged with this item, or null
 * @param flood the flood that this item summarises, or null
 * @param display how the item appears in the list
 */
public record TodoItem(
    String key,
    Rank rank,
    String priority,
    State state,
    Html title,
    Html body,
    @Nullable Instant time,
    @Nullable String statementId,
    MessagingViews.@Nullable Message incomingMessage,
    OpenItems.@Nullable Flood flood,
    Display display) {
  /**
   * How an item appears in the list.
   *
   * @param section its section; null to derive the section from the item's rank and state
   * @param selectionKey what is selected on the map when the item is pressed, or null
   * @param number the number of a conflict; 0 for any other item
   * @param summary the line that replaces the body when the item is a row, or null
   */
  public record Display(
      @Nullable TodoSection section,
      @Nullable String selectionKey,
      int number,
      @Nullable Html summary) {
    static final Display DEFAULT = new Display(null, null, 0, null);
  }

  /**
   * Orders items by rank and then by time. Among immediate items, an unacknowledged STOP comes
   * first.
   */
  static final Comparator<TodoItem> URGENCY_ORDER =
      Comparator.comparing(TodoItem::effectiveRank)
          .thenComparing(item -> item.rank == Rank.IMMEDIATE ? item.priority : "")
          .thenComparing(item -> item.rank == Rank.IMMEDIATE && item.state != State.UNACCEPTED)
          .thenComparing(TodoItem::time, Comparator.nullsLast(Comparator.naturalOrder()));

  /** The degrees of urgency, in order. */
  public enum Rank {
    /** Unanswered alarms and losses of separation, which need action now. */
    IMMEDIATE,
    /** A STOP or DISTRESS that has been answered and is still in effect. */
    STOP,
    /** Everything that has a deadline. */
    DUE,
    /** Ongoing conditions without a deadline, such as a suspension or a fault. */
    STANDING,
    /** Items that can wait. */
    LATER,
    /** Events that ended without being acknowledged. */
    PAST
  }

  /** Whether an item sounds, and whether it can be acknowledged. */
  public enum State {
    /** Sounds until it is acknowledged. */
    UNACCEPTED,
    /** Is silent, and can be acknowledged. */
    UNSEEN,
    ACCEPTED,
    /** Is silent, and needs no acknowledgement. */
    QUIET
  }

  /** Creates an item that is not a flood. */
  public TodoItem(
      String key,
      Rank rank,
      String priority,
      State state,
      Html title,
      Html body,
      @Nullable Instant time,
      @Nullable String statementId,
      MessagingViews.@Nullable Message incomingMessage) {
    this(
        key,
        rank,
        priority,
        state,
        title,
        body,
        time,
        statementId,
        incomingMessage,
        null,
        Display.DEFAULT);
  }

  TodoItem(String key, Rank rank, String priority, State state, Html title, Html body) {
    this(key, rank, priority, state, title, body, null, null, null);
  }

  /** Returns the rank for sorting. An ongoing condition is ranked as due while it sounds. */
  private Rank effectiveRank() {
    return rank == Rank.STANDING && state == State.UNACCEPTED ? Rank.DUE : rank;
  }

  TodoItem withTime(@Nullable Instant due) {
    return new TodoItem(
        key, rank, priority, state, title, body, due, statementId, incomingMessage, flood, display);
  }

  TodoItem withStatement(@Nullable String id) {
    return new TodoItem(
        key, rank, priority, state, title, body, time, id, incomingMessage, flood, display);
  }

  TodoItem withState(State next) {
    return new TodoItem(
        key, rank, priority, next, title, body, time, statementId, incomingMessage, flood, display);
  }

  TodoItem withDisplay(Display next) {
    return new TodoItem(
        key, rank, priority, state, title, body, time, statementId, incomingMessage, flood, next);
  }

  /** Returns a copy that is listed in the given section, except while it sounds. */
  TodoItem inSection(TodoSection section) {
    return withDisplay(
        new Display(section, display.selectionKey(), display.number(), display.summary()));
  }

  TodoItem withSelection(@Nullable String selectionKey) {
    return withDisplay(
        new Display(display.section(), selectionKey, display.number(), display.summary()));
  }

  /**
   * Returns the section in which the item is listed. Every item that sounds is a card, except for
   * the conflicts that {@link ConflictItems#acknowledgeAllItem} represents.
   */
  public TodoSection section(Instant now) {
    if (state == State.UNACCEPTED && !isConflict()) {
      return TodoSection.ACT_NOW;
    }
    TodoSection chosen = display.section();
    if (chosen != null) {
      return chosen;
    }
    return switch (rank) {
      case IMMEDIATE, STOP -> TodoSection.ACT_NOW;
      case DUE ->
          time == null || TodoSection.isImminent(time, now)
              ? TodoSection.ACT_NOW
              : TodoSection.LATER;
      case STANDING -> state == State.UNSEEN ? TodoSection.ACT_NOW : TodoSection.ONGOING;
      case LATER, PAST -> TodoSection.LATER;
    };
  }

  /** Returns whether this is an incoming call that still sounds. */
  public boolean isRing() {
    return state == State.UNACCEPTED && key.startsWith(CallItems.KEY_PREFIX);
  }

  public boolean isConflict() {
    return key.startsWith(ConflictItems.KEY_PREFIX);
  }

  /**
   * Renders the body. If that fails, the title and the acknowledgement button are still displayed.
   */
  public Html renderBody(PageContext page) {
    return FaultIsolation.withErrorFallback(page, body);
  }

  /** Returns the other party's messages whose content this item shows. */
  Stream<MessagingViews.Message> incomingMessages() {
    return flood == null || flood.own()
        ? Stream.ofNullable(incomingMessage)
        : Stream.of(flood.oldest(), flood.newest());
  }

  public boolean canBeAcknowledged() {
    return state == State.UNACCEPTED || state == State.UNSEEN;
  }

  /**
   * Returns whether this is an unacknowledged alarm. Its acknowledgement is stored by the node's
   * urgent lane, not by the console.
   */
  public boolean isAlarm() {
    return incomingMessage != null && incomingMessage.alarm() == MessageAlarm.UNACCEPTED;
  }

  /**
   * Returns the key's prefix. Items with the same prefix share one quota of rows in the sidebar.
   */
  String groupKey() {
    return key.substring(0, key.indexOf(':'));
  }
}
