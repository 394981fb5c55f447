package hotline.alarms;

import hotline.alarms.AcknowledgedItems.Entry;
import hotline.api.alarm.Ending;
import hotline.api.alarm.PagingTopic;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi.Acknowledgement;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.State;
import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.view.MessagingViews.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long an acknowledgement counts. The rules report only what needs attention now.
 *
 * <p>An <em>occurrence</em> begins when an item begins to need attention, and ends when a complete
 * evaluation of its rule no longer finds that need. An acknowledgement belongs to one occurrence,
 * and covers it until the item becomes more severe or begins to sound. A danger that returns
 * therefore sounds again, unless {@link HoverFilter} finds that it merely hovers at a threshold.
 *
 * <p>This class is not thread-safe.
 */
final class Occurrences {
  /**
   * How long a suspension or a cause may be missing while it passes from one rule to another. Rules
   * are not evaluated at the same instant.
   */
  static final Duration HANDOVER_GAP_MAX = Duration.ofMinutes(1);

  /** How long the acknowledgement of an ended occurrence can still be found by a pager. */
  private static final Duration ENDED_RETENTION = Duration.ofMinutes(1);

  /**
   * How long the item for unreliable traffic stays acknowledged while it is absent. Its key changes
   * whenever it must sound again, so a return under the same key is intermittent jamming.
   */
  private static final Duration UNRELIABLE_GAP_MAX = Duration.ofMinutes(20);

  /** The latest appearance of an acknowledged occurrence. */
  private record Sighting(TodoItem item, List<Rule> rules, long atNs) {}

  private record Ended(Acknowledgement acknowledgement, long atNs) {}

  private final AcknowledgedItems acknowledged;
  private final HoverFilter hoverFilter = new HoverFilter();
  private final ConflictMemory conflicts = new ConflictMemory();
  private final Map<String, Sighting> sightingsById = new HashMap<>();
  private final Map<String, Ended> endedById = new HashMap<>();

  /** The key of the item that sounds for each cause. It stays the same for as long as possible. */
  private Map<String, String> soundingKeyByCause = Map.of();

  Occurrences(AcknowledgedItems acknowledged) {
    this.acknowledged = acknowledged;
  }

  /**
   * Ends the occurrences that are over, and returns the open items with the acknowledged ones
   * silenced or, if acknowledging ends them, removed.
   */
  List<TodoItem> update(Evaluation evaluation, Instant now, long nowNs) {
    endedById.values().removeIf(each -> nowNs - each.atNs() > ENDED_RETENTION.toNanos());
    if (!acknowledged.isEmpty()) {
      endOccurrences(evaluation, nowNs);
    }
    conflicts
        .update(evaluation.items(), now, nowNs)
        .forEach(each -> acknowledged.remove(each.occurrenceId()));
    List<TodoItem> result = new ArrayList<>();
    for (TodoItem item : evaluation.items()) {
      if (!item.canBeAcknowledged() || item.isAlarm() || !isCovered(item, evaluation, nowNs)) {
        result.add(conflicts.unlessInDoubt(item, nowNs));
      } else if (item.kind().ending() != Ending.ACKNOWLEDGEMENT) {
        result.add(item.withState(State.ACCEPTED));
      }
    }
    return soundOnceForEachCause(result);
  }

  private boolean isCovered(TodoItem item, Evaluation evaluation, long nowNs) {
    Entry entry = acknowledged.isEmpty() ? null : acknowledged.find(item.occurrenceId());
    if (entry != null) {
      if (hoverFilter.pollLapsed(entry.occurrenceId(), nowNs)) {
        acknowledged.remove(entry.occurrenceId());
        return false;
      }
      conflicts.onCovered(item, entry);
      // An alert begins a new occurrence whenever it must sound again, so its severity may rise in
      // silence.
      return entry.covers(
          item.topic() == PagingTopic.TRAFFIC ? item.withSeverity(entry.severity()) : item);
    }
    if (!endedById.isEmpty()) {
      endedById.remove(item.occurrenceId());
    }
    Entry earlier = item.isConflict() ? conflicts.resume(item) : hoverFilter.resume(item, nowNs);
    if (earlier != null) {
      // No officer has seen this return, so it is not stored, and sounds after a restart.
      String id = item.occurrenceId();
      acknowledged.put(
          new Entry(id, item.severity(), item.sounds(), earlier.acknowledgement()), false);
      sightingsById.put(id, new Sighting(item, evaluation.rulesOf(item), nowNs));
    }
    return earlier != null;
  }

  private void endOccurrences(Evaluation evaluation, long nowNs) {
    Set<String> open = new HashSet<>();
    for (TodoItem item : evaluation.items()) {
      if (item.state() == State.QUIET) {
        continue;
      }
      for (String id :
          Stream.concat(Stream.of(item.occurrenceId()), Stream.ofNullable(causeIdOf(item)))
              .toList()) {
        if (acknowledged.find(id) != null) {
          open.add(id);
          sightingsById.put(id, new Sighting(item, evaluation.rulesOf(item), nowNs));
        }
      }
    }
    for (Entry entry : acknowledged.all()) {
      String id = entry.occurrenceId();
      Sighting last = sightingsById.get(id);
      if (!open.contains(id) && isOver(id, last, evaluation, nowNs)) {
        acknowledged.remove(id);
        endedById.put(id, new Ended(entry.acknowledgement(), nowNs));
        if (last != null && id.equals(last.item().occurrenceId())) {
          hoverFilter.onEnded(last.item(), entry, nowNs);
        }
      }
    }
    sightingsById.keySet().removeIf(id -> acknowledged.find(id) == null);
  }

  /** Returns whether the absence of an item proves that its occurrence has ended. */
  private static boolean isOver(
      String id, @Nullable Sighting last, Evaluation evaluation, long nowNs) {
    if (last == null) {
      return possibleRulesOf(id).allMatch(evaluation::isComplete);
    }
    ItemKind kind = last.item().kind();
    if (kind == ItemKind.UNRELIABLE_TRAFFIC) {
      return nowNs - last.atNs() > UNRELIABLE_GAP_MAX.toNanos();
    }
    boolean passesBetweenRules =
        kind == ItemKind.UNRECORDED_SUSPENSION || id.equals(causeIdOf(last.item()));
    if (kind.endsWithProcess()) {
      // These faults do not depend on the record, so they can end while it is closed.
      return last.rules().stream().noneMatch(evaluation::hasFailed);
    }
    return last.rules().stream().allMatch(evaluation::isComplete)
        && !mayBeInFlood(last.item(), evaluation)
        && (!passesBetweenRules || nowNs - last.atNs() > HANDOVER_GAP_MAX.toNanos());
  }

  /** Returns whether a row that stands for many statements may have absorbed a missing item. */
  private static boolean mayBeInFlood(TodoItem item, Evaluation evaluation) {
    return switch (item.subject()) {
      case Unrecorded _ ->
          evaluation.items().stream()
              .anyMatch(each ->
                  each.kind() == item.kind()
                      && Objects.equals(each.facts().party(), item.facts().party()));
      case Message message when item.flood() == null ->
          evaluation.items().stream()
              .flatMap(each -> Stream.ofNullable(each.flood()))
              .anyMatch(flood ->
                  flood.from().equals(message.from()) && flood.newest().kind() == message.kind());
      case null, default -> false;
    };
  }

  /** Returns the rules that could yield an item that was acknowledged before the node started. */
  private static Stream<Rule> possibleRulesOf(String id) {
    // Any rule may yield items of the topic OTHER without declaring it.
    Optional<PagingTopic> topic =
        Stream.of(PagingTopic.values())
            .filter(each -> each != PagingTopic.OTHER && id.startsWith(TodoItem.idPrefixOf(each)))
            .findAny();
    return Stream.of(Rule.values())
        .filter(rule -> topic.isEmpty() || rule.topics().contains(topic.get()));
  }

  private List<TodoItem> soundOnceForEachCause(List<TodoItem> items) {
    Map<String, String> soundingKeys = new HashMap<>();
    items.stream()
        .filter(item -> item.sounds() && item.facts().cause() != null)
        .sorted(UrgencyOrder.MOST_URGENT_FIRST)
        .forEach(item -> {
          String cause = causeIdOf(item);
          Entry entry = cause == null ? null : acknowledged.find(cause);
          if (cause != null
              && (entry == null || !entry.covers(item))
              && (!soundingKeys.containsKey(cause)
                  || item.key().equals(soundingKeyByCause.get(cause)))) {
            soundingKeys.put(cause, item.key());
          }
        });
    soundingKeyByCause = soundingKeys;
    return items.stream()
        .map(item ->
            item.sounds() && item.facts().cause() != null && !soundingKeys.containsValue(item.key())
                ? item.withState(State.UNSEEN)
                : item)
        .toList();
  }

  private static @Nullable String causeIdOf(TodoItem item) {
    String cause = item.facts().cause();
    return cause == null
        ? null
        : "cause-" + UUID.nameUUIDFromBytes(cause.getBytes(StandardCharsets.UTF_8));
  }

  /** Acknowledges an item in the state in which its rule reported it, and also its cause. */
  void acknowledge(TodoItem item, Acknowledgement by, Evaluation evaluation, long nowNs) {
    put(item.occurrenceId(), item, by, evaluation, nowNs);
    hoverFilter.onAcknowledged(item, nowNs);
    conflicts.onAcknowledged(
        item, new Entry(item.occurrenceId(), item.severity(), item.sounds(), by));

    String cause = causeIdOf(item);
    if (cause != null && item.sounds()) {
      put(cause, item, by, evaluation, nowNs);
    }
  }

  private void put(
      String id, TodoItem item, Acknowledgement by, Evaluation evaluation, long nowNs) {
    // A pilot who has been told needs no reminder at the take-off.
    boolean coversSound = item.sounds() || item.kind() == ItemKind.ARRANGEMENT_FOR_PILOT;
    // After a restart, every danger has a new revision.
    acknowledged.put(
        new Entry(id, item.severity(), coversSound, by),
        !item.kind().endsWithProcess() && !item.isDanger());
    sightingsById.put(id, new Sighting(item, evaluation.rulesOf(item), nowNs));
  }

  /** Returns the acknowledgement of an occurrence that is open, or has just ended. */
  Optional<Acknowledgement> findAcknowledgement(String occurrenceId) {
    return Optional.ofNullable(acknowledged.find(occurrenceId))
        .map(Entry::acknowledgement)
        .or(() -> Optional.ofNullable(endedById.get(occurrenceId)).map(Ended::acknowledgement));
  }
}
