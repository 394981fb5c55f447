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
 * Reads the alarms that exist only on the officer's to-do list, such as conflicts and suspensions.
 * Building that list is slow on a busy line and can wait for the record. It is therefore built in
 * the background, and {@link #soundingAlarms} answers from the latest result, so that the list
 * never delays the page for a STOP.
 *
 * <p>This class is not thread-safe.
 */
final class ListAlarmReader {
  static final Set<PagedKind> KINDS =
      EnumSet.of(
          PagedKind.OFF_PLAN,
          PagedKind.CONFLICT,
          PagedKind.SUSPENSION,
          PagedKind.FAULT,
          PagedKind.OTHER);

  /** How long building the to-do list may take before the reader reports a failure. */
  static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  // The pause between two reads of the list is this multiple of the last read's duration, clamped
  // to the following limits.
  private static final int PAUSE_TO_READ_TIME_RATIO = 20;
  private static final long PAUSE_MIN_NS = Duration.ofMillis(500).toNanos();
  private static final long PAUSE_MAX_NS = Duration.ofSeconds(10).toNanos();

  private static final int REMEMBERED_KEYS_MAX = 10_000;

  /** The node's to-do list, its clocks, and a check of whether its record is open. */
  record Source(
      AlarmList list, BooleanSupplier recordIsOpen, InstantSource clock, LongSupplier nanoTime) {}

  /**
   * The alarms that one read of the to-do list has found.
   *
   * @param isComplete false if the record was closed, in which case items can be missing
   */
  private record Reading(Map<String, PagedAlarm> alarmsByKey, boolean isComplete, long endNs) {}

  private final Source source;
  private final Executor background;
  private final LineMode mode;
  private final String languageCode;
  private final boolean withDetails;

  /**
   * Maps recent alarm ids to the keys of their to-do items. The keys are retained so that an
   * acknowledgement can still be found after its item has left the list.
   */
  private final SequencedMap<String, String> keysByAlarmId = new LinkedHashMap<>();

  private Reading latest = new Reading(Map.of(), false, 0);
  private @Nullable Throwable failure;
  private @Nullable CompletableFuture<Reading> pending;

  /**
   * The start time of the read in progress or, if none is in progress, the time at which the next
   * read is due.
   */
  private long startNs;

  ListAlarmReader(
      Source source, Executor background, LineMode mode, String languageCode, boolean withDetails) {
    this.source = source;
    this.background = background;
    this.mode = mode;
    this.languageCode = languageCode;
    this.withDetails = withDetails;
    startNs = source.nanoTime().getAsLong();
  }

  /**
   * Returns the alarms from the last read of the to-do list that are still unacknowledged, and
   * starts the next read if it is due.
   *
   * @throws IllegalStateException if the last read failed, or the read in progress has timed out
   */
  List<PagedAlarm> soundingAlarms() {
    long nowNs = source.nanoTime().getAsLong();
    if (pending == null && nowNs - startNs >= 0) {
      startNs = nowNs;
      Map<String, PagedAlarm> known = latest.alarmsByKey();
      pending = CompletableFuture.supplyAsync(() -> read(known), background);
    }
    if (pending != null && pending.isDone()) {
      applyResult(pending, nowNs);
      pending = null;
    }
    if (failure != null || (pending != null && nowNs - startNs > READ_TIMEOUT.toNanos())) {
      throw new IllegalStateException("the officer's list cannot be read", failure);
    }
    return latest.alarmsByKey().entrySet().stream()
        .filter(each -> source.list().findAcknowledgement(each.getKey()).isEmpty())
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Returns whether the last read was complete, so that an alarm that is missing from {@link
   * #soundingAlarms} has certainly ended.
   */
  boolean isComplete() {
    return latest.isComplete();
  }

  /** Returns the acknowledgement of an alarm or, for a flood, that of its newest alarm. */
  Optional<AlarmOutcome> findOutcome(PagedAlarm alarm) {
    return Optional.ofNullable(keysByAlarmId.get(alarm.source()))
        .flatMap(source.list()::findAcknowledgement)
        .map(each -> AlarmOutcome.acknowledged(each.officer(), each.at()));
  }

  private void applyResult(CompletableFuture<Reading> finished, long nowNs) {
    if (finished.isCompletedExceptionally()) {
      failure = finished.exceptionNow();
      startNs = nowNs + PAUSE_MIN_NS;
      return;
    }
    failure = null;
    latest = finished.resultNow();
    long elapsedNs = latest.endNs() - startNs;
    startNs =
        latest.endNs()
            + Math.clamp(elapsedNs * PAUSE_TO_READ_TIME_RATIO, PAUSE_MIN_NS, PAUSE_MAX_NS);
    latest.alarmsByKey().forEach((key, alarm) -> keysByAlarmId.putLast(alarm.id(), key));
    while (keysByAlarmId.size() > REMEMBERED_KEYS_MAX) {
      keysByAlarmId.pollFirstEntry();
    }
  }

  /**
   * Reads the to-do list on a background thread. Alarms in {@code known} retain their start time.
   */
  private Reading read(Map<String, PagedAlarm> known) {
    boolean recordWasOpen = source.recordIsOpen().getAsBoolean();
    List<AlarmList.Item> items = source.list().soundingItems(languageCode);
    Instant now = source.clock().instant();
    Map<String, PagedAlarm> alarmsByKey = new LinkedHashMap<>();
    for (AlarmList.Item item : items) {
      PagedAlarm alarm = known.get(item.key());
      alarmsByKey.put(item.key(), alarm == null ? toAlarm(item, now) : alarm);
    }
    boolean isComplete = recordWasOpen && source.recordIsOpen().getAsBoolean();
    return new Reading(alarmsByKey, isComplete, source.nanoTime().getAsLong());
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
    // The key can contain flight references and times, so receivers get only its hash as the id.
    String id =
        kind.word() + "-" + UUID.nameUUIDFromBytes(item.key().getBytes(StandardCharsets.UTF_8));
    List<String> details = withDetails ? List.of(item.description().get()) : List.of();
    return new PagedAlarm(
        id, id, kind, PagedAlarm.Variant.PLAIN, item.party(), mode, now, now, "/todo", 1, details);
  }
}
