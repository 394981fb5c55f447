package hotline.alarms;

import hotline.alarms.AcknowledgedItems.Entry;
import hotline.api.alarm.Consequence;
import hotline.api.alarm.Ending;
import hotline.api.alarm.WarningKind;
import hotline.api.query.TodoItem;
import hotline.api.view.Views;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a measured value that hovers at its threshold from sounding repeatedly.
 *
 * <p>The first return of an acknowledged item always sounds, because it cannot be told from a new
 * danger. If it is acknowledged again within {@link #SETTLING_TIME} of its end, it is hovering. Its
 * further returns are then listed as acknowledged, until it has been absent for that time. A return
 * that lasts for {@link #SILENT_RETURN_MAX} is no longer hovering, and sounds.
 *
 * <p>This applies only to measurements. What a party declares does not hover, and the dangers of
 * live traffic have a hysteresis of their own. This class is not thread-safe.
 */
final class HoverFilter {
  static final Duration SETTLING_TIME = Duration.ofMinutes(1);
  private static final Duration SILENT_RETURN_MAX = Duration.ofSeconds(30);

  /** An occurrence that lasts longer than this is a steady condition, whose return sounds. */
  private static final Duration HOVERING_OCCURRENCE_MAX = Duration.ofMinutes(5);

  private record Ended(Entry entry, long atNs, boolean wasHovering) {}

  private final Map<String, Ended> endedByMeasurement = new HashMap<>();
  private final Map<String, Long> hoveringSinceNsByMeasurement = new HashMap<>();

  /** When each occurrence began that only an earlier acknowledgement covers. */
  private final Map<String, Long> resumedAtNsById = new HashMap<>();

  /** Identifies what an item measures, whatever its key; returns null if it is no measurement. */
  private static @Nullable String measurementOf(TodoItem item) {
    return switch (item.subject()) {
      case Views.Trouble warning -> {
        WarningKind kind = warning.id().kind();
        boolean isCondition =
            kind.ending() == Ending.CAUSE_GONE || kind.ending() == Ending.CAUSE_GONE_OR_RELOAD;
        // A warning that demands an action reports an event, such as a party's statement.
        yield isCondition && kind.consequence() != Consequence.ACTION ? warning.code() : null;
      }
      case null, default -> item.kind().endsWithProcess() ? item.key() : null;
    };
  }

  void onAcknowledged(TodoItem item, long nowNs) {
    forgetSettled(nowNs);
    resumedAtNsById.remove(item.occurrenceId());
    String measurement = measurementOf(item);
    if (measurement != null && endedByMeasurement.remove(measurement) != null) {
      hoveringSinceNsByMeasurement.put(measurement, nowNs);
    }
  }

  /** Notes the end of an acknowledged occurrence. */
  void onEnded(TodoItem item, Entry entry, long nowNs) {
    forgetSettled(nowNs);
    resumedAtNsById.remove(item.occurrenceId());
    String measurement = measurementOf(item);
    if (measurement == null) {
      return;
    }
    Long sinceNs = hoveringSinceNsByMeasurement.remove(measurement);
    boolean wasHovering = sinceNs != null && nowNs - sinceNs <= HOVERING_OCCURRENCE_MAX.toNanos();
    endedByMeasurement.put(measurement, new Ended(entry, nowNs, wasHovering));
  }

  /** Returns the acknowledgement that still covers an item because it is hovering, or null. */
  @Nullable Entry resume(TodoItem item, long nowNs) {
    forgetSettled(nowNs);
    String measurement = endedByMeasurement.isEmpty() ? null : measurementOf(item);
    Ended ended = measurement == null ? null : endedByMeasurement.get(measurement);
    if (measurement == null
        || ended == null
        || !ended.wasHovering()
        || !ended.entry().covers(item)) {
      return null;
    }
    endedByMeasurement.remove(measurement);
    hoveringSinceNsByMeasurement.put(measurement, nowNs);
    resumedAtNsById.put(item.occurrenceId(), nowNs);
    return ended.entry();
  }

  /** Returns true, once, when a return that was silenced has lasted too long to be hovering. */
  boolean pollLapsed(String occurrenceId, long nowNs) {
    Long resumedAtNs = resumedAtNsById.get(occurrenceId);
    return resumedAtNs != null
        && nowNs - resumedAtNs >= SILENT_RETURN_MAX.toNanos()
        && resumedAtNsById.remove(occurrenceId, resumedAtNs);
  }

  private void forgetSettled(long nowNs) {
    endedByMeasurement.values().removeIf(each -> nowNs - each.atNs() > SETTLING_TIME.toNanos());
  }
}
