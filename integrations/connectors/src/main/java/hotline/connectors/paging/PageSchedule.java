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
 * has sounded for the configured delay, and then at growing intervals until it ends. Finally, the
 * receiver is notified that the alarm has ended.
 *
 * <p>Another party can cause any number of alarms, so two limits apply to each group of alarms that
 * have the same kind and party. A group of more than {@link #INDIVIDUALLY_PAGED_ALARMS_MAX} alarms
 * is paged as one summary, which the manual calls a flood, and new pages are rate-limited. A page
 * that exceeds the rate is delayed rather than discarded, and the newest alarm goes first. A group
 * that reaches its limits never delays another group.
 *
 * <p>This class reads no clock, performs no I/O, and is not thread-safe.
 */
final class PageSchedule {
  static final int INDIVIDUALLY_PAGED_ALARMS_MAX = 4;

  /**
   * The number of new alarms of one kind and party that can be paged in a burst. Further pages are
   * limited to one for each {@link #RATE_LIMITED_PAGE_INTERVAL}.
   */
  static final int PAGE_BURST_MAX = 10;

  static final Duration RATE_LIMITED_PAGE_INTERVAL = Duration.ofSeconds(30);
  static final Duration GROUP_SUMMARY_INTERVAL_MIN = Duration.ofSeconds(10);

  /**
   * How long an alarm must be missing from the node's list of sounding alarms before it is reported
   * as ended, if there is no other evidence of its end. The delay is needed because an alarm can
   * disappear from that list briefly while the node merges many incoming messages into one summary.
   */
  static final Duration MISSING_ALARM_TIMEOUT = Duration.ofSeconds(3);

  /**
   * Orders alarms by their arrival at this node. The sender's timestamp is only a tie-breaker,
   * because the sender's clock may have been set back.
   */
  private static final Comparator<PagedAlarm> OLDEST_FIRST =
      Comparator.comparing(
              (PagedAlarm each) -> Objects.requireNonNullElse(each.arrived(), Instant.MAX))
          .thenComparing(PagedAlarm::time);

  /**
   * An alarm for which a page has been issued, and whose end has not yet been reported to the
   * paging service. {@code outcome} is null while the alarm is still sounding.
   */
  record Unfinished(PagedAlarm alarm, @Nullable AlarmOutcome outcome) {
    Unfinished {
      Objects.requireNonNull(alarm);
    }
  }

  private static final class TrackedAlarm {
    PagedAlarm alarm;
    long soundingSinceNs;

    /**
     * The state of the alarm when its latest page was queued, or null if no page has been queued.
     */
    @Nullable PagedAlarm lastPagedAlarm;

    long lastPagedAtNs;

    /** The number of repetitions since the alarm was last paged as new. */
    int repetitions;

    /**
     * Whether the alarm is new or has escalated, and must therefore be paged without waiting for
     * the repeat interval.
     */
    boolean needsNewPage = true;

    /** Whether the latest snapshot of the sounding alarms contained this alarm. */
    boolean inLatestSnapshot;

    /**
     * The latest monotonic time at which the alarm may still have been sounding. It is updated
     * whenever the node lists the alarm, lists a summary that may include the alarm, or cannot list
     * all alarms of that kind.
     */
    long lastPossiblySoundingAtNs;

    TrackedAlarm(PagedAlarm alarm, long soundingSinceNs, long nowNs) {
      this.alarm = alarm;
      this.soundingSinceNs = soundingSinceNs;
      lastPossiblySoundingAtNs = nowNs;
    }
  }

  private final PagingPolicy policy;
  private final PagerQueue queue;
  private final Runnable onPageDropped;
  private final Map<String, TrackedAlarm> trackedAlarmsById = new LinkedHashMap<>();

  /**
   * The state of the rate limiters for pages. Each group of alarms (one kind and party) has a token
   * bucket, and this map holds the monotonic time at which that bucket will be full again. A group
   * whose bucket is full has no entry.
   */
  private final Map<String, Long> rateLimitResetAtNsByAlarmGroup = new HashMap<>();

  private long nextHeartbeatAtNs;

  /**
   * Creates a schedule that runs {@code onPageDropped} for each page that was due but is not sent.
   */
  PageSchedule(PagingPolicy policy, PagerQueue queue, long nowNs, Runnable onPageDropped) {
    this.policy = policy;
    this.queue = queue;
    this.onPageDropped = onPageDropped;
    nextHeartbeatAtNs = nowNs;
  }

  /**
   * Returns the paged alarms whose end has not yet been reported, so that they can be saved and
   * passed to {@link #restoreSavedAlarms} after a restart. Their texts, positions and call signs
   * are omitted.
   */
  List<Unfinished> pagedAlarmsNotReportedAsEnded() {
    return Stream.concat(
            queue.endOfAlarmMessages().stream()
                .map(each -> new Unfinished(Objects.requireNonNull(each.alarm()), each.outcome())),
            trackedAlarmsById.values().stream()
                .flatMap(each -> Stream.ofNullable(each.lastPagedAlarm))
                .map(each -> new Unfinished(each.withoutDetails(), null)))
        .toList();
  }

  /**
   * Restores the saved alarms after a restart. Alarms that are still sounding are paged again
   * without delay.
   */
  void restoreSavedAlarms(List<Unfinished> unfinished, long nowNs, Instant now) {
    for (Unfinished each : unfinished) {
      AlarmOutcome outcome = each.outcome();
      if (outcome != null) {
        queue.add(PagerMessage.forEndOfAlarm(each.alarm(), outcome, now), nowNs);
      } else if (policy.kinds().contains(each.alarm().kind())) {
        TrackedAlarm tracked = new TrackedAlarm(each.alarm(), nowNs, nowNs);
        tracked.lastPagedAlarm = each.alarm();
        tracked.lastPagedAtNs = nowNs - GROUP_SUMMARY_INTERVAL_MIN.toNanos();
        trackedAlarmsById.put(each.alarm().id(), tracked);
      }
    }
  }

  /**
   * Updates the schedule from the alarms that are currently sounding. Starts tracking each new
   * alarm and, for each paged alarm that has stopped sounding, queues a message that reports its
   * end.
   */
  void update(AlarmSnapshot snapshot, long nowNs, Instant now) {
    Map<String, List<PagedAlarm>> groups =
        snapshot.sounding().stream().collect(Collectors.groupingBy(PagedAlarm::groupId));
    trackedAlarmsById.values().forEach(each -> each.inLatestSnapshot = false);
    groups.forEach((groupId, alarms) -> trackAlarmGroup(groupId, alarms, nowNs, now));
    for (TrackedAlarm each : List.copyOf(trackedAlarmsById.values())) {
      boolean possiblySounding =
          each.inLatestSnapshot
              || snapshot.incompleteKinds().contains(each.alarm.kind())
              || groups.getOrDefault(each.alarm.groupId(), List.of()).stream()
                  .anyMatch(PagedAlarm::isGroupSummary);
      if (possiblySounding) {
        each.lastPossiblySoundingAtNs = nowNs;
      }
      if (!each.inLatestSnapshot) {
        boolean timedOut = nowNs - each.lastPossiblySoundingAtNs >= MISSING_ALARM_TIMEOUT.toNanos();
        snapshot
            .outcomes()
            .apply(each.alarm)
            .or(() -> Optional.of(AlarmOutcome.ENDED_FOR_OTHER_REASON).filter(_ -> timedOut))
            .ifPresent(outcome -> handleEndedAlarm(each, outcome, nowNs, now));
      }
    }
    rateLimitResetAtNsByAlarmGroup.values().removeIf(resetAtNs -> nowNs - resetAtNs >= 0);
  }

  /**
   * Adds or updates the sounding alarms that have the same kind and come from the same party. If
   * there are too many to page individually, they are replaced by one summary alarm.
   */
  private void trackAlarmGroup(String groupId, List<PagedAlarm> alarms, long nowNs, Instant now) {
    long total = alarms.stream().mapToLong(PagedAlarm::count).sum();
    boolean collapse =
        total > INDIVIDUALLY_PAGED_ALARMS_MAX
            || trackedAlarmsById.containsKey(groupId)
            || alarms.stream().anyMatch(PagedAlarm::isGroupSummary);
    List<PagedAlarm> collapsed = new ArrayList<>();
    long groupSinceNs = nowNs;
    for (PagedAlarm alarm : alarms) {
      TrackedAlarm known = alarm.isGroupSummary() ? null : trackedAlarmsById.get(alarm.id());
      long soundingSinceNs =
          known != null ? known.soundingSinceNs : nowNs - ageOf(alarm, now).toNanos();
      if (!collapse || (known != null && known.lastPagedAlarm != null)) {
        trackAlarm(alarm, soundingSinceNs, nowNs);
      } else {
        collapsed.add(alarm);
        groupSinceNs = soundingSinceNs - groupSinceNs < 0 ? soundingSinceNs : groupSinceNs;
      }
    }
    if (!collapsed.isEmpty()) {
      trackedAlarmsById
          .values()
          .removeIf(each ->
              each.lastPagedAlarm == null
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
        trackedAlarmsById.computeIfAbsent(
            alarm.id(), _ -> new TrackedAlarm(alarm, soundingSinceNs, nowNs));
    PagedAlarm previous = tracked.alarm;
    tracked.needsNewPage |=
        alarm.count() > previous.count()
            || (alarm.isGroupSummary()
                && alarm.count() == previous.count()
                && !alarm.source().equals(previous.source()))
            || (alarm.variant() == PagedAlarm.Variant.LOST && previous.variant() != alarm.variant())
            // An alert has a headline only while contact is lost.
            || (alarm.kind().isAlert()
                && (alarm.headline() == null) != (previous.headline() == null));
    tracked.alarm = alarm;
    tracked.inLatestSnapshot = true;
  }

  private void handleEndedAlarm(
      TrackedAlarm tracked, AlarmOutcome outcome, long nowNs, Instant now) {
    trackedAlarmsById.remove(tracked.alarm.id());
    boolean acknowledged = outcome.cause() == AlarmOutcome.Cause.ACKNOWLEDGED;
    if (acknowledged) {
      // Acknowledging an alarm resets the rate limit on pages for its group. The party that causes
      // the alarms cannot use this to evade the limit, because only this node's officers can
      // acknowledge them.
      rateLimitResetAtNsByAlarmGroup.remove(tracked.alarm.groupId());
    }
    PagedAlarm paged = tracked.lastPagedAlarm;
    if (paged != null) {
      queue.add(PagerMessage.forEndOfAlarm(paged.withoutDetails(), outcome, now), nowNs);
    } else if (!acknowledged && policy.pagingDelayOf(tracked.alarm.kind()).isZero()) {
      onPageDropped.run();
    }
  }

  /** Queues the pages that have become due. */
  void queueDuePages(long nowNs, Instant now) {
    List<TrackedAlarm> newestFirst =
        trackedAlarmsById.values().stream()
            .filter(each -> each.inLatestSnapshot)
            .sorted(Comparator.comparing(each -> each.alarm, OLDEST_FIRST.reversed()))
            .toList();
    for (TrackedAlarm each : newestFirst) {
      if (each.needsNewPage
          && isReadyForNewPage(each, nowNs)
          && tryAcquireRateLimitToken(each.alarm, nowNs)) {
        queuePage(each, EventType.ALARM_RAISED, nowNs, now);
      } else if (queue.hasUnsentMessage(each.alarm.id())) {
        // The repeat interval starts only when the receiver has accepted the page.
        each.lastPagedAtNs = each.alarm.isGroupSummary() ? each.lastPagedAtNs : nowNs;
      } else if (isRepetitionDue(each, nowNs)) {
        queuePage(each, EventType.ALARM_REPEATED, nowNs, now);
      }
    }
  }

  private boolean isReadyForNewPage(TrackedAlarm tracked, long nowNs) {
    return tracked.lastPagedAlarm == null
        ? nowNs - tracked.soundingSinceNs >= policy.pagingDelayOf(tracked.alarm.kind()).toNanos()
        : !tracked.alarm.isGroupSummary()
            || nowNs - tracked.lastPagedAtNs >= GROUP_SUMMARY_INTERVAL_MIN.toNanos();
  }

  private boolean isRepetitionDue(TrackedAlarm tracked, long nowNs) {
    TrackedAlarm summary = trackedAlarmsById.get(tracked.alarm.groupId());
    boolean repeatedBySummary =
        !tracked.alarm.isGroupSummary() && summary != null && summary.lastPagedAlarm != null;
    return tracked.lastPagedAlarm != null
        && !repeatedBySummary
        && nowNs - tracked.lastPagedAtNs
            >= policy.repeatIntervalOf(tracked.alarm.kind(), tracked.repetitions).toNanos();
  }

  /**
   * Takes one token from the rate limiter for the alarm's kind and party. Returns false if no token
   * is available.
   */
  private boolean tryAcquireRateLimitToken(PagedAlarm alarm, long nowNs) {
    long intervalNs = RATE_LIMITED_PAGE_INTERVAL.toNanos();
    long debtNs =
        Math.max(0, rateLimitResetAtNsByAlarmGroup.getOrDefault(alarm.groupId(), nowNs) - nowNs);
    if (debtNs > (PAGE_BURST_MAX - 1) * intervalNs) {
      return false;
    }
    rateLimitResetAtNsByAlarmGroup.put(alarm.groupId(), nowNs + debtNs + intervalNs);
    return true;
  }

  private void queuePage(TrackedAlarm tracked, EventType type, long nowNs, Instant now) {
    queue.add(PagerMessage.of(type, now, tracked.alarm), nowNs);
    tracked.lastPagedAlarm = tracked.alarm;
    tracked.lastPagedAtNs = nowNs;
    tracked.repetitions = type == EventType.ALARM_RAISED ? 0 : tracked.repetitions + 1;
    tracked.needsNewPage = false;
  }

  /** Queues a heartbeat if one is due. It replaces any earlier heartbeat that is still unsent. */
  void queueDueHeartbeat(long nowNs, Instant now) {
    Duration interval = policy.heartbeat();
    if (interval != null && nowNs - nextHeartbeatAtNs >= 0) {
      queue.add(PagerMessage.of(EventType.HEARTBEAT, now, null), nowNs);
      nextHeartbeatAtNs = nowNs + interval.toNanos();
    }
  }
}
