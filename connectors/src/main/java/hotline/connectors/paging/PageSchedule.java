package hotline.connectors.paging;

import hotline.connectors.paging.PagerMessage.EventType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which messages are sent to one paging receiver, and when. An alarm is first paged when it
 * has sounded for the configured delay, and then at each repeat interval until it ends. Finally,
 * the receiver is notified that the alarm has ended.
 *
 * <p>Another party can cause any number of alarms, so two limits apply to each group of alarms that
 * have the same kind and party. A group of more than {@link #UNGROUPED_ALARMS_MAX} alarms is paged
 * as one summary, which the manual calls a flood, and new pages are rate-limited. A page that
 * exceeds the rate is delayed rather than discarded, and the newest alarm goes first. A group that
 * reaches its limits never delays another group.
 *
 * <p>This class reads no clock, performs no I/O, and is not thread-safe.
 */
final class PageSchedule {
  static final int UNGROUPED_ALARMS_MAX = 4;

  /**
   * The number of new pages that can be sent in a burst, before they are limited to one for each
   * {@link #SUSTAINED_PAGE_INTERVAL}.
   */
  static final int PAGE_BURST_MAX = 10;

  static final Duration SUSTAINED_PAGE_INTERVAL = Duration.ofSeconds(30);
  static final Duration SUMMARY_PAGE_INTERVAL = Duration.ofSeconds(10);

  /**
   * How long an alarm must be absent from the snapshots before it is reported as ended, if there is
   * no other evidence of its end. The delay is needed because a message's alarm can disappear
   * briefly while the node regroups a large number of messages.
   */
  static final Duration ABSENCE_TIMEOUT = Duration.ofSeconds(3);

  /**
   * Orders alarms by their arrival at this node. The sender's timestamp is only a tie-breaker,
   * because the sender's clock may have been set back.
   */
  private static final Comparator<PagedAlarm> OLDEST_FIRST =
      Comparator.comparing(
              (PagedAlarm each) -> Objects.requireNonNullElse(each.arrived(), Instant.MAX))
          .thenComparing(PagedAlarm::time);

  /**
   * A paged alarm whose end has not yet been reported to the receiver. {@code outcome} is null
   * while the alarm is still sounding.
   */
  record Unfinished(PagedAlarm alarm, @Nullable AlarmOutcome outcome) {
    Unfinished {
      Objects.requireNonNull(alarm);
    }
  }

  private static final class TrackedAlarm {
    PagedAlarm alarm;
    long soundingSinceNs;

    /** The alarm as it was last paged; null if it has not been paged. */
    @Nullable PagedAlarm lastPaged;

    long lastPagedNs;

    /**
     * Whether the alarm is new or has escalated, and must therefore be paged without waiting for
     * the repeat interval.
     */
    boolean needsNewPage = true;

    /** Whether the latest snapshot of the sounding alarms contained this alarm. */
    boolean inLatestSnapshot;

    /**
     * The last time at which the alarm may have been sounding: a snapshot contained the alarm,
     * contained a summary of its group, or was incomplete.
     */
    long lastPossiblySoundingNs;

    TrackedAlarm(PagedAlarm alarm, long soundingSinceNs, long nowNs) {
      this.alarm = alarm;
      this.soundingSinceNs = soundingSinceNs;
      lastPossiblySoundingNs = nowNs;
    }
  }

  private final PagingPolicy policy;
  private final PagerQueue queue;
  private final Runnable onDropped;
  private final Map<String, TrackedAlarm> trackedById = new LinkedHashMap<>();

  /**
   * For each group of alarms, the time at which the token bucket of its rate limiter will be full
   * again. Full buckets have no entry.
   */
  private final Map<String, Long> bucketFullNsByGroupId = new HashMap<>();

  private long nextHeartbeatNs;

  /** Creates a schedule that runs {@code onDropped} for each page that was due but is not sent. */
  PageSchedule(PagingPolicy policy, PagerQueue queue, long nowNs, Runnable onDropped) {
    this.policy = policy;
    this.queue = queue;
    this.onDropped = onDropped;
    nextHeartbeatNs = nowNs;
  }

  /**
   * Returns the paged alarms whose end has not yet been reported, so that they can be saved and
   * passed to {@link #resume} after a restart. Their texts, positions and call signs are omitted.
   */
  List<Unfinished> unfinished() {
    return Stream.concat(
            queue.endReports().stream()
                .map(each -> new Unfinished(Objects.requireNonNull(each.alarm()), each.outcome())),
            trackedById.values().stream()
                .flatMap(each -> Stream.ofNullable(each.lastPaged))
                .map(each -> new Unfinished(each.withoutDetails(), null)))
        .toList();
  }

  /**
   * Restores the saved alarms after a restart. Alarms that are still sounding are paged again
   * without delay.
   */
  void resume(List<Unfinished> unfinished, long nowNs, Instant now) {
    for (Unfinished each : unfinished) {
      AlarmOutcome outcome = each.outcome();
      if (outcome != null) {
        queue.add(PagerMessage.endReportOf(each.alarm(), outcome, now), nowNs);
      } else if (policy.kinds().contains(each.alarm().kind())) {
        TrackedAlarm tracked = new TrackedAlarm(each.alarm(), nowNs, nowNs);
        tracked.lastPaged = each.alarm();
        tracked.lastPagedNs = nowNs - SUMMARY_PAGE_INTERVAL.toNanos();
        trackedById.put(each.alarm().id(), tracked);
      }
    }
  }

  /**
   * Starts tracking the alarms that are new in a snapshot, and queues an end report for each paged
   * alarm that has ended.
   */
  void update(AlarmSnapshot snapshot, long nowNs, Instant now) {
    Map<String, List<PagedAlarm>> groups =
        snapshot.sounding().stream().collect(Collectors.groupingBy(PagedAlarm::groupId));
    trackedById.values().forEach(each -> each.inLatestSnapshot = false);
    groups.forEach((groupId, alarms) -> trackGroup(groupId, alarms, nowNs, now));
    for (TrackedAlarm each : List.copyOf(trackedById.values())) {
      boolean possiblySounding =
          each.inLatestSnapshot
              || snapshot.incompleteKinds().contains(each.alarm.kind())
              || groups.getOrDefault(each.alarm.groupId(), List.of()).stream()
                  .anyMatch(PagedAlarm::isGroupSummary);
      if (possiblySounding) {
        each.lastPossiblySoundingNs = nowNs;
      }
      if (!each.inLatestSnapshot) {
        boolean timedOut = nowNs - each.lastPossiblySoundingNs >= ABSENCE_TIMEOUT.toNanos();
        snapshot
            .outcomes()
            .apply(each.alarm)
            .or(() -> Optional.of(AlarmOutcome.OVER).filter(_ -> timedOut))
            .ifPresent(outcome -> handleEndedAlarm(each, outcome, nowNs, now));
      }
    }
    bucketFullNsByGroupId.values().removeIf(refilledNs -> nowNs - refilledNs >= 0);
  }

  /** Tracks the alarms of one kind and party, either individually or as one summary. */
  private void trackGroup(String groupId, List<PagedAlarm> alarms, long nowNs, Instant now) {
    long total = alarms.stream().mapToLong(PagedAlarm::count).sum();
    boolean collapse =
        total > UNGROUPED_ALARMS_MAX
            || trackedById.containsKey(groupId)
            || alarms.stream().anyMatch(PagedAlarm::isGroupSummary);
    List<PagedAlarm> collapsed = new ArrayList<>();
    long groupSinceNs = nowNs;
    for (PagedAlarm alarm : alarms) {
      TrackedAlarm known = alarm.isGroupSummary() ? null : trackedById.get(alarm.id());
      long soundingSinceNs =
          known != null ? known.soundingSinceNs : nowNs - ageOf(alarm, now).toNanos();
      if (!collapse || (known != null && known.lastPaged != null)) {
        trackAlarm(alarm, soundingSinceNs, nowNs);
      } else {
        collapsed.add(alarm);
        groupSinceNs = soundingSinceNs - groupSinceNs < 0 ? soundingSinceNs : groupSinceNs;
      }
    }
    if (!collapsed.isEmpty()) {
      trackedById
          .values()
          .removeIf(each ->
              each.lastPaged == null
                  && !each.alarm.isGroupSummary()
                  && each.alarm.groupId().equals(groupId));
      PagedAlarm newest = collapsed.stream().max(OLDEST_FIRST).orElseThrow();
      trackAlarm(newest.toGroupSummary(total), groupSinceNs, nowNs);
    }
  }

  /**
   * Returns how long an alarm has been sounding. The paging delay is counted from the alarm's
   * arrival, so that it does not begin again when the node restarts.
   */
  private static Duration ageOf(PagedAlarm alarm, Instant now) {
    Instant arrived = alarm.arrived();
    return arrived == null
        ? Duration.ZERO
        : Duration.ofMillis(Math.clamp(Duration.between(arrived, now).toMillis(), 0, 86_400_000));
  }

  private void trackAlarm(PagedAlarm alarm, long soundingSinceNs, long nowNs) {
    TrackedAlarm tracked =
        trackedById.computeIfAbsent(
            alarm.id(), _ -> new TrackedAlarm(alarm, soundingSinceNs, nowNs));
    PagedAlarm previous = tracked.alarm;
    tracked.needsNewPage |=
        alarm.count() > previous.count()
            || (alarm.count() == previous.count() && !alarm.source().equals(previous.source()))
            || (alarm.variant() == PagedAlarm.Variant.LOST
                && previous.variant() != alarm.variant());
    tracked.alarm = alarm;
    tracked.inLatestSnapshot = true;
  }

  private void handleEndedAlarm(
      TrackedAlarm tracked, AlarmOutcome outcome, long nowNs, Instant now) {
    trackedById.remove(tracked.alarm.id());
    boolean acknowledged = outcome.cause() == AlarmOutcome.Cause.ACKNOWLEDGED;
    if (acknowledged) {
      // An acknowledgement resets the rate limit. Another party cannot use this to evade the limit,
      // because only this party's officers can acknowledge.
      bucketFullNsByGroupId.remove(tracked.alarm.groupId());
    }
    PagedAlarm paged = tracked.lastPaged;
    if (paged != null) {
      queue.add(PagerMessage.endReportOf(paged.withoutDetails(), outcome, now), nowNs);
    } else if (!acknowledged && policy.pagingDelayOf(tracked.alarm.kind()).isZero()) {
      onDropped.run();
    }
  }

  /** Queues the pages that have become due. */
  void queueDuePages(long nowNs, Instant now) {
    List<TrackedAlarm> newestFirst =
        trackedById.values().stream()
            .filter(each -> each.inLatestSnapshot)
            .sorted(Comparator.comparing(each -> each.alarm, OLDEST_FIRST.reversed()))
            .toList();
    for (TrackedAlarm each : newestFirst) {
      if (each.needsNewPage
          && isReadyForNewPage(each, nowNs)
          && tryAcquirePageToken(each.alarm, nowNs)) {
        queuePage(each, EventType.ALARM_RAISED, nowNs, now);
      } else if (queue.hasUnsentMessage(each.alarm.id())) {
        // The repeat interval starts only when the receiver has accepted the page.
        each.lastPagedNs = each.alarm.isGroupSummary() ? each.lastPagedNs : nowNs;
      } else if (isRepetitionDue(each, nowNs)) {
        queuePage(each, EventType.ALARM_REPEATED, nowNs, now);
      }
    }
  }

  private boolean isReadyForNewPage(TrackedAlarm tracked, long nowNs) {
    return tracked.lastPaged == null
        ? nowNs - tracked.soundingSinceNs >= policy.pagingDelayOf(tracked.alarm.kind()).toNanos()
        : !tracked.alarm.isGroupSummary()
            || nowNs - tracked.lastPagedNs >= SUMMARY_PAGE_INTERVAL.toNanos();
  }

  private boolean isRepetitionDue(TrackedAlarm tracked, long nowNs) {
    TrackedAlarm summary = trackedById.get(tracked.alarm.groupId());
    boolean repeatedBySummary =
        !tracked.alarm.isGroupSummary() && summary != null && summary.lastPaged != null;
    return tracked.lastPaged != null
        && !repeatedBySummary
        && nowNs - tracked.lastPagedNs >= policy.repeat().toNanos();
  }

  /**
   * Takes one token from the rate limiter for the alarm's kind and party. Returns false if no token
   * is available.
   */
  private boolean tryAcquirePageToken(PagedAlarm alarm, long nowNs) {
    long intervalNs = SUSTAINED_PAGE_INTERVAL.toNanos();
    long debtNs = Math.max(0, bucketFullNsByGroupId.getOrDefault(alarm.groupId(), nowNs) - nowNs);
    if (debtNs > (PAGE_BURST_MAX - 1) * intervalNs) {
      return false;
    }
    bucketFullNsByGroupId.put(alarm.groupId(), nowNs + debtNs + intervalNs);
    return true;
  }

  private void queuePage(TrackedAlarm tracked, EventType type, long nowNs, Instant now) {
    queue.add(PagerMessage.of(type, now, tracked.alarm), nowNs);
    tracked.lastPaged = tracked.alarm;
    tracked.lastPagedNs = nowNs;
    tracked.needsNewPage = false;
  }

  /** Queues a heartbeat if one is due. It replaces any earlier heartbeat that is still unsent. */
  void queueDueHeartbeat(long nowNs, Instant now) {
    Duration interval = policy.heartbeat();
    if (interval != null && nowNs - nextHeartbeatNs >= 0) {
      queue.add(PagerMessage.of(EventType.HEARTBEAT, now, null), nowNs);
      nextHeartbeatNs = nowNs + interval.toNanos();
    }
  }
}
