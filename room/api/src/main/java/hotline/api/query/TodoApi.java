package hotline.api.query;

import hotline.api.Reply;
import hotline.api.alarm.PagingTopic;
import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.request.TodoRequest;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The officers' to-do list, from which the pages, the pagers and the command line learn what
 * sounds. It is available while the record is closed. Only {@link #todoItems} and {@link
 * #acknowledge} are published over HTTP.
 */
public interface TodoApi {
  /** Returns the items of the list, the most urgent first. */
  @Query(
      value = "/todo",
      summary = "The officers' to-do list, with every alarm that is sounding",
      urgent = true)
  List<ListedItem> todoItems();

  /**
   * Reads the list. A part that takes longer than {@code patience} to compute is represented by its
   * previous result, so that it does not delay the other parts.
   */
  Listing readList(Patience patience);

  /**
   * Acknowledges the items that a request names, as they were last computed. It does not wait for
   * the rules, unless the list does not contain an item yet. {@link LineApi#submit} calls this.
   */
  Reply acknowledge(TodoRequest.AcknowledgeItems request);

  /**
   * Records in the list itself that these occurrences have been acknowledged at their present
   * severity. Unlike {@link #acknowledge}, it signs no receipt .
   */
  void acknowledgeItems(List<TodoItem> items, Acknowledgement acknowledgement);

  /** Returns the acknowledgement for a {@link TodoItem#occurrenceId}, without blocking. */
  Optional<Acknowledgement> findAcknowledgement(String occurrenceId);

  /** Counts the items that have begun to sound in the last hour. */
  RecentAlarms recentAlarms();

  /** A number of alarms; {@code since} is when the node started, if that was within the hour. */
  record RecentAlarms(int count, @Nullable Instant since) {}

  /** How long a reader waits for a slow part of the list. */
  enum Patience {
    /** A fraction of a second, for a reader that delivers alarms and reads again every second. */
    BRIEF,
    /** Several seconds, for a reader that reads once. */
    LONG
  }

  /**
   * The list at one instant.
   *
   * @param items the items, the most urgent first
   * @param incompleteTopics the topics of which an item may be missing although its cause persists
   */
  record Listing(List<TodoItem> items, Set<PagingTopic> incompleteTopics) {}

  /** The acknowledgement of an item; {@code officer} is null if the name is not known. */
  record Acknowledgement(@Nullable String officer, Instant at) {}

  /**
   * An item of the to-do list.
   *
   * @param id identifies the item, here and in the messages of every pager
   * @param key identifies the item as it is listed now, for {@code POST /todo/acknowledge}
   * @param sounding whether the item sounds an alarm now
   * @param party the party whose message, call, flight or suspension it is, if any
   * @param warning the code of the warning that the item shows, if any
   * @param raised when the item began; for a message, when it was signed
   * @param time the deadline or start to which the item's timer counts, if any
   */
  record ListedItem(
      String id,
      String key,
      ItemKind kind,
      PagingTopic topic,
      Severity severity,
      boolean sounding,
      TodoSection section,
      Sentence title,
      @Nullable String party,
      @Nullable String warning,
      Instant raised,
      @Nullable Instant time) {}
}
