package hotline.connectors.paging;

import hotline.api.page.AlarmList;
import hotline.api.view.LineMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the alarms that exist only on the console's to-do list, such as conflicts and suspensions.
 * Building that list is slow on a busy node, and can block while it waits for access to the node's
 * record (its signed log). It is therefore built in the background, and {@link #soundingAlarms}
 * answers from the latest result, so that building the list never delays paging for a STOP.
 *
 * <p>This class is not thread-safe.
 */
final class TodoAlarmReader {
  static final Set<PagedKind> ALARM_KINDS =
      EnumSet.of(
          PagedKind.OFF_PLAN,
          PagedKind.CONFLICT,
          PagedKind.SUSPENSION,
          PagedKind.FAULT,
          PagedKind.OTHER);

  /** How long building the to-do list may take before the reader reports a failure. */
  static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  // After each poll of the to-do list, the reader pauses for a multiple of the time that the poll
  // took, within a minimum and a maximum.
  private static final int POLL_PAUSE_TO_POLL_DURATION_RATIO = 20;
  private static final long POLL_PAUSE_MIN_NS = Duration.ofMillis(500).toNanos();
  private static final long POLL_PAUSE_MAX_NS = Duration.ofSeconds(10).toNanos();

  private static final int REMEMBERED_TODO_KEYS_MAX = 10_000;

  /**
   * The parts of the node that a {@link TodoAlarmReader} uses.
   *
   * @param list provides the to-do list's items that raise an alarm
   * @param recordIsOpen returns whether the node's record (its signed log) can currently be read
   * @param clock the wall clock
   * @param nanoTime the monotonic clock
   */
  record NodeAccess(
      AlarmList list, BooleanSupplier recordIsOpen, InstantSource clock, LongSupplier nanoTime) {}

  /**
   * The alarms that one read of the to-do list has found.
   *
   * @param isComplete false if the node's record (its signed log) was unavailable during the read,
   *     in which case alarms can be missing
   */
  private record ReadResult(Map<String, PagedAlarm> alarmsByKey, boolean isComplete, long endNs) {}

  private final NodeAccess node;
  private final Executor backgroundExecutor;
  private final LineMode nodeMode;
  private final String languageCode;
  private final boolean includeItemDescriptions;

  /**
   * Maps recent alarm ids to the keys of their to-do items. The keys are retained so that an
   * acknowledgement can still be found after its item has been removed from the to-do list.
   */
  private final SequencedMap<String, String> todoKeysByAlarmId = new LinkedHashMap<>();

  private ReadResult latestResult = new ReadResult(Map.of(), false, 0);
  private @Nullable Throwable lastReadFailure;
  private @Nullable CompletableFuture<ReadResult> pendingRead;

  /**
   * The monotonic time at which the current read of the to-do list started or, if none is in
   * progress, the time at which the next read is due.
   */
  private long currentOrNextReadAtNs;

  TodoAlarmReader(
      NodeAccess node,
      Executor backgroundExecutor,
      LineMode nodeMode,
      String languageCode,
      boolean includeItemDescriptions) {
    this.node = node;
    this.backgroundExecutor = backgroundExecutor;
    this.nodeMode = nodeMode;
    this.languageCode = languageCode;
    this.includeItemDescriptions = includeItemDescriptions;
    currentOrNextReadAtNs = node.nanoTime().getAsLong();
  }

  /**
   * Returns the alarms from the last read of the to-do list that are still unacknowledged, and
   * starts the next read if it is due.
   *
   * @throws IllegalStateException if the last read failed, or the read in progress has timed out
   */
  List<PagedAlarm> soundingAlarms() {
    long nowNs = node.nanoTime().getAsLong();
    if (pendingRead == null && nowNs - currentOrNextReadAtNs >= 0) {
      currentOrNextReadAtNs = nowNs;
      Map<String, PagedAlarm> previousAlarmsByKey = latestResult.alarmsByKey();
      pendingRead =
          CompletableFuture.supplyAsync(
              () -> readTodoList(previousAlarmsByKey), backgroundExecutor);
    }
    if (pendingRead != null && pendingRead.isDone()) {
      applyReadResult(pendingRead, nowNs);
      pendingRead = null;
    }
    if (lastReadFailure != null
        || (pendingRead != null && nowNs - currentOrNextReadAtNs > READ_TIMEOUT.toNanos())) {
      throw new IllegalStateException("the to-do list cannot be read", lastReadFailure);
    }
    return latestResult.alarmsByKey().entrySet().stream()
        .filter(each -> node.list().findAcknowledgement(each.getKey()).isEmpty())
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Returns whether the last read of the to-do list found all of its items. If so, an alarm that is
   * missing from {@link #soundingAlarms} has certainly ended.
   */
  boolean wasLastReadComplete() {
    return latestResult.isComplete();
  }

  /**
   * Returns the acknowledgement of an alarm, or empty if there is none. For the summary of a group
   * of alarms, returns the acknowledgement of the group's newest alarm.
   */
  Optional<AlarmOutcome> findOutcome(PagedAlarm alarm) {
    return Optional.ofNullable(todoKeysByAlarmId.get(alarm.source()))
        .flatMap(node.list()::findAcknowledgement)
        .map(each -> AlarmOutcome.acknowledged(each.officer(), each.at()));
  }

  private void applyReadResult(CompletableFuture<ReadResult> finished, long nowNs) {
    if (finished.isCompletedExceptionally()) {
      lastReadFailure = finished.exceptionNow();
      currentOrNextReadAtNs = nowNs + POLL_PAUSE_MIN_NS;
      return;
    }
    lastReadFailure = null;
    latestResult = finished.resultNow();
    long elapsedNs = latestResult.endNs() - currentOrNextReadAtNs;
    currentOrNextReadAtNs =
        latestResult.endNs()
            + Math.clamp(
                elapsedNs * POLL_PAUSE_TO_POLL_DURATION_RATIO,
                POLL_PAUSE_MIN_NS,
                POLL_PAUSE_MAX_NS);
    latestResult.alarmsByKey().forEach((key, alarm) -> todoKeysByAlarmId.putLast(alarm.id(), key));
    while (todoKeysByAlarmId.size() > REMEMBERED_TODO_KEYS_MAX) {
      todoKeysByAlarmId.pollFirstEntry();
    }
  }

  /**
   * Reads the to-do list, and converts its items to alarms. Alarms that the previous read found are
   * reused, so that they retain their start time. This method runs on a background thread.
   */
  private ReadResult readTodoList(Map<String, PagedAlarm> previousAlarmsByKey) {
    boolean recordWasOpen = node.recordIsOpen().getAsBoolean();
    List<AlarmList.Item> items = node.list().soundingItems(languageCode);
    Instant now = node.clock().instant();
    Map<String, PagedAlarm> alarmsByKey = new LinkedHashMap<>();
    for (AlarmList.Item item : items) {
      PagedAlarm alarm = previousAlarmsByKey.get(item.key());
      alarmsByKey.put(item.key(), alarm == null ? toAlarm(item, now) : alarm);
    }
    boolean isComplete = recordWasOpen && node.recordIsOpen().getAsBoolean();
    return new ReadResult(alarmsByKey, isComplete, node.nanoTime().getAsLong());
  }

  private PagedAlarm toAlarm(AlarmList.Item item, Instant now) {
    PagedKind kind =
        switch (item.topic()) {
          case CONFLICT -> PagedKind.CONFLICT;
          case OFF_PLAN -> PagedKind.OFF_PLAN;
          case SUSPENSION -> PagedKind.SUSPENSION;
          case FAULT -> PagedKind.FAULT;
          case OTHER -> PagedKind.OTHER;
        };
    // A to-do item's key can contain flight references and times, which must not be sent to
    // receivers. The alarm's id therefore contains only a hash of the key.
    String id =
        kind.externalName()
            + "-"
            + UUID.nameUUIDFromBytes(item.key().getBytes(StandardCharsets.UTF_8));
    List<String> details = includeItemDescriptions ? List.of(item.description().get()) : List.of();
    return new PagedAlarm(
        id,
        id,
        kind,
        PagedAlarm.Variant.PLAIN,
        item.party(),
        nodeMode,
        now,
        now,
        "/todo",
        1,
        details);
  }
}
