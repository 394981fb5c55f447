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
 * Reads the alarms that exist only on the officer's list, such as conflicts and suspensions.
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

  /** How long building the list may take before the reader reports a failure. */
  static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  // The pause between two readings is a multiple of the time that a reading takes, within limits.
  private static final int PAUSE_PER_READ_TIME = 20;
  private static final long PAUSE_MIN_NS = Duration.ofMillis(500).toNanos();
  private static final long PAUSE_MAX_NS = Duration.ofSeconds(10).toNanos();

  private static final int REMEMBERED_KEYS_MAX = 10_000;

  /** The node's list and clocks, and a test of whether its record is open. */
  record Source(
      AlarmList list, BooleanSupplier recordIsOpen, InstantSource clock, LongSupplier nanoTime) {}

  /**
   * The result of building the list once.
   *
   * @param isComplete false if the record was closed, in which case items can be missing
   */
  private record Reading(Map<String, PagedAlarm> alarmsByKey, boolean isComplete, long endNs) {}

  private final Source source;
  private final Executor background;
  private final LineMode mode;
  private final String languageCode;
  private final boolean withDetails;

  /** The keys of recent items by the ids of their alarms. An item can vanish once acknowledged. */
  private final SequencedMap<String, String> keysByAlarmId = new LinkedHashMap<>();

  private Reading latest = new Reading(Map.of(), false, 0);
  private @Nullable Throwable failure;
  private @Nullable CompletableFuture<Reading> pending;

  /** When the pending reading began or, if there is none, when the next one is due. */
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
   * Returns the alarms of the latest reading that have not been acknowledged since, and starts the
   * next reading if it is due.
   *
   * @throws IllegalStateException if the latest reading failed, or the pending one has timed out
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

  /** Returns whether an alarm that {@link #soundingAlarms} did not return has stopped sounding. */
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
        latest.endNs() + Math.clamp(elapsedNs * PAUSE_PER_READ_TIME, PAUSE_MIN_NS, PAUSE_MAX_NS);
    latest.alarmsByKey().forEach((key, alarm) -> keysByAlarmId.putLast(alarm.id(), key));
    while (keysByAlarmId.size() > REMEMBERED_KEYS_MAX) {
      keysByAlarmId.pollFirstEntry();
    }
  }

  /** Builds the list on a background thread. Known alarms retain the time at which they began. */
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
    // Receivers see the id, so it is a hash of the key, which can name flights and their times.
    String id =
        kind.word() + "-" + UUID.nameUUIDFromBytes(item.key().getBytes(StandardCharsets.UTF_8));
    List<String> details = withDetails ? List.of(item.description().get()) : List.of();
    return new PagedAlarm(
        id, id, kind, PagedAlarm.Variant.PLAIN, item.party(), mode, now, now, "/todo", 1, details);
  }
}
