package hotline.alarms;

import hotline.alarms.AcknowledgedItems.Entry;
import hotline.api.query.TodoItem;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.ConflictPeriod;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Carries the acknowledgement of a conflict across an amendment of the other party's flight. That
 * party then has to move, so a conflict that is no worse tells this room nothing new. Neither does
 * one that is distant again because a flight has taken off.
 *
 * <p>This class is not thread-safe.
 */
final class ConflictHandover {
  /** How long the nodes may take to compare the flights again. A longer doubt sounds. */
  private static final Duration GAP_MAX = Duration.ofSeconds(15);

  /** How much a conflict may grow at either end, because volumes are cut anew. */
  private static final Duration GROWTH_MAX = Duration.ofMinutes(1);

  private record Ended(Conflict conflict, String urgency, Entry entry, long atNs) {}

  private final Map<List<String>, Ended> endedByPair = new HashMap<>();

  /**
   * The acknowledgements that have just ended, by the keys that their conflicts have if distant.
   */
  private final Map<String, Entry> endedByDistantKey = new HashMap<>();

  void onEnded(TodoItem item, Entry entry, long nowNs) {
    if (item.subject() instanceof Conflict conflict) {
      endedByDistantKey.put(
          ConflictItems.keyOf(conflict, ConflictDeadline.Urgency.DISTANT.token), entry);
    }
    if (item.subject() instanceof Conflict conflict && conflict.certainty() == Certainty.EXACT) {
      endedByPair.put(
          pairOf(conflict), new Ended(conflict, urgencyOf(item, conflict), entry, nowNs));
    }
  }

  /** Forgets the conflicts that have been absent, because a danger that returns sounds again. */
  void retainPresent(List<TodoItem> items, long nowNs) {
    endedByDistantKey
        .keySet()
        .removeIf(key ->
            items.stream().noneMatch(item -> item.canBeAcknowledged() && item.key().equals(key)));
    endedByPair
        .entrySet()
        .removeIf(each ->
            nowNs - each.getValue().atNs > GAP_MAX.toNanos()
                || items.stream()
                    .noneMatch(item ->
                        item.subject() instanceof Conflict conflict
                            && pairOf(conflict).equals(each.getKey())));
  }

  /** Returns whether an item stands for an acknowledged conflict that is being compared again. */
  boolean isPending(TodoItem item) {
    return item.subject() instanceof Conflict conflict
        && conflict.certainty() != Certainty.EXACT
        && find(item, conflict) != null;
  }

  /** Returns the acknowledgement that continues to cover an item, or null. */
  @Nullable Entry resume(TodoItem item) {
    if (!(item.subject() instanceof Conflict conflict)) {
      return null;
    }
    Entry relaxed = endedByDistantKey.remove(item.key());
    if (relaxed != null) {
      return relaxed;
    }
    Ended ended = find(item, conflict);
    return ended != null
            && conflict.certainty() == Certainty.EXACT
            && conflict.meetings().stream().allMatch(each -> isWithin(each, ended.conflict))
        ? ended.entry
        : null;
  }

  private static boolean isWithin(ConflictPeriod meeting, Conflict earlier) {
    return earlier.meetings().stream()
        .anyMatch(each ->
            !meeting.start().isBefore(each.start().minus(GROWTH_MAX))
                && !meeting.end().isAfter(each.end().plus(GROWTH_MAX)));
  }

  private @Nullable Ended find(TodoItem item, Conflict conflict) {
    Ended ended = endedByPair.get(pairOf(conflict));
    return ended != null
            && !ConflictItems.isForThisParty(conflict)
            && ended.urgency.equals(urgencyOf(item, conflict))
            && ended.entry.covers(item)
        ? ended
        : null;
  }

  private static List<String> pairOf(Conflict conflict) {
    return List.of(conflict.ownEntity(), conflict.otherEntity());
  }

  /** Returns the end of the item's key, which changes whenever any room has something to learn. */
  private static String urgencyOf(TodoItem item, Conflict conflict) {
    String start = conflict.overlapStart().toString();
    return item.key().substring(item.key().indexOf(start) + start.length());
  }
}
