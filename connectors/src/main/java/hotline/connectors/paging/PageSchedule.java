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
 * Decides which messages are sent to one receiver, and when. An alarm is paged once it has sounded
 * for its delay, and again at each interval until it ends. Its end is then reported.
 *
 * <p>Another party can cause any number of alarms, so two limits apply to each combination of kind
 * and party. More than {@link #SINGLE_ALARMS_MAX} alarms are collapsed into one flood, and new
 * pages are rate-limited. A page that exceeds the rate is delayed rather than discarded, and the
 * newest alarm goes first. The limits of one kind or party never delay another.
 *
 * <p>This class uses no clock or I/O of its own, and is not thread-safe.
 */
final class PageSchedule {
  static final int SINGLE_ALARMS_MAX = 4;

  /** The number of new pages that can be sent before the sustained rate applies. */
  static final int BURST_PAGES = 10;

  static final Duration SUSTAINED_PAGE_INTERVAL = Duration.ofSeconds(30);
  static final Duration FLOOD_PAGE_INTERVAL = Duration.ofSeconds(10);

  /**
   * How long an alarm must be missing, without evidence that it has ended, before it is reported as
   * over. A message can be missing for a moment while the node regroups a flood.
   */
  static final Duration ABSENCE_TIMEOUT = Duration.ofSeconds(3);

  /** Orders alarms by arrival, because a sender's clock can have been set back. */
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
    long sinceNs;

    /** The alarm as it was last paged; null if it has not been paged. */
    @Nullable PagedAlarm paged;

    long pagedNs;

    /**
     * Whether the alarm is new or has escalated, so that it is paged before its next repetition.
     */
    boolean needsNewPage = true;

    /** Whether the latest snapshot listed the alarm. */
    boolean listed;

    /**
     * The last time at which the alarm was listed, or could have been hidden by a flood or an
     * incomplete snapshot.
     */
    long lastPossiblySoundingNs;

    TrackedAlarm(PagedAlarm alarm, long sinceNs, long nowNs) {
      this.alarm = alarm;
      this.sinceNs = sinceNs;
      lastPossiblySoundingNs = nowNs;
    }
  }

  private final PagingPolicy policy;
  private final PagerQueue queue;
  private final Runnable onDropped;
  private final Map<String, TrackedAlarm> trackedById = new LinkedHashMap<>();

  /**
   * For each flood id, the time at which its token bucket will be full again. Full buckets have no
   * entry.
   */
  private final Map<String, Long> refilledNsByFloodId = new HashMap<>();

  private long nextHeartbeatNs;

  /** Creates a schedule that runs {@code onDropped} for each page that was due but is not sent. */
  PageSchedule(PagingPolicy policy, PagerQueue queue, long nowNs, Runnable onDropped) {
    this.policy = policy;
    this.queue = queue;
    this.onDropped = onDropped;
    nextHeartbeatNs = nowNs;
  }

  /**
   * Returns the alarms that {@link #resume} needs after a restart, without their texts, positions
   * or call signs.
   */
  List<Unfinished> unfinished() {
    return Stream.concat(
            queue.reports().stream()
                .map(each -> new Unfinished(Objects.requireNonNull(each.alarm()), each.outcome())),
            trackedById.values().stream()
                .flatMap(each -> Stream.ofNullable(each.paged))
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
        queue.add(PagerMessage.reportOf(each.alarm(), outcome, now), nowNs);
      } else if (policy.kinds().contains(each.alarm().kind())) {
        TrackedAlarm tracked = new TrackedAlarm(each.alarm(), nowNs, nowNs);
        tracked.paged = each.alarm();
        tracked.pagedNs = nowNs - FLOOD_PAGE_INTERVAL.toNanos();
        trackedById.put(each.alarm().id(), tracked);
      }
    }
  }

  /** Starts tracking the new alarms of a snapshot, and queues a report for each that has ended. */
  void update(AlarmSnapshot snapshot, long nowNs, Instant now) {
    Map<String, List<PagedAlarm>> groups =
        snapshot.sounding().stream().collect(Collectors.groupingBy(PagedAlarm::floodId));
    trackedById.values().forEach(each -> each.listed = false);
    groups.forEach((floodId, alarms) -> trackGroup(floodId, alarms, nowNs, now));
    for (TrackedAlarm each : List.copyOf(trackedById.values())) {
      boolean possiblySounding =
          each.listed
              || snapshot.incompleteKinds().contains(each.alarm.kind())
              || groups.getOrDefault(each.alarm.floodId(), List.of()).stream()
                  .anyMatch(PagedAlarm::isFlood);
      if (possiblySounding) {
        each.lastPossiblySoundingNs = nowNs;
      }
      if (!each.listed) {
        boolean timedOut = nowNs - each.lastPossiblySoundingNs >= ABSENCE_TIMEOUT.toNanos();
        snapshot
            .outcomes()
            .apply(each.alarm)
            .or(() -> Optional.of(AlarmOutcome.OVER).filter(_ -> timedOut))
            .ifPresent(outcome -> finish(each, outcome, nowNs, now));
      }
    }
    refilledNsByFloodId.values().removeIf(refilledNs -> nowNs - refilledNs >= 0);
  }

  /** Tracks the alarms of one kind and party, either individually or as a flood. */
  private void trackGroup(String floodId, List<PagedAlarm> alarms, long nowNs, Instant now) {
    long total = alarms.stream().mapToLong(PagedAlarm::count).sum();
    boolean collapse =
        total > SINGLE_ALARMS_MAX
            || trackedById.containsKey(floodId)
            || alarms.stream().anyMatch(PagedAlarm::isFlood);
    List<PagedAlarm> collapsed = new ArrayList<>();
    long floodSinceNs = nowNs;
    for (PagedAlarm alarm : alarms) {
      TrackedAlarm known = alarm.isFlood() ? null : trackedById.get(alarm.id());
      long sinceNs = known != null ? known.sinceNs : nowNs - ageOf(alarm, now).toNanos();
      if (!collapse || (known != null && known.paged != null)) {
        track(alarm, sinceNs, nowNs);
      } else {
        collapsed.add(alarm);
        floodSinceNs = sinceNs - floodSinceNs < 0 ? sinceNs : floodSinceNs;
      }
    }
    if (!collapsed.isEmpty()) {
      trackedById
          .values()
          .removeIf(each ->
              each.paged == null && !each.alarm.isFlood() && each.alarm.floodId().equals(floodId));
      PagedAlarm newest = collapsed.stream().max(OLDEST_FIRST).orElseThrow();
      track(newest.asFloodOf(total), floodSinceNs, nowNs);
    }
  }

  /** Returns how long an alarm has sounded, so that a restart does not postpone its escalation. */
  private static Duration ageOf(PagedAlarm alarm, Instant now) {
    Instant arrived = alarm.arrived();
    return arrived == null
        ? Duration.ZERO
        : Duration.ofMillis(Math.clamp(Duration.between(arrived, now).toMillis(), 0, 86_400_000));
  }

  private void track(PagedAlarm alarm, long sinceNs, long nowNs) {
    TrackedAlarm tracked =
        trackedById.computeIfAbsent(alarm.id(), _ -> new TrackedAlarm(alarm, sinceNs, nowNs));
    PagedAlarm previous = tracked.alarm;
    tracked.needsNewPage |=
        alarm.count() > previous.count()
            || (alarm.count() == previous.count() && !alarm.source().equals(previous.source()))
            || (alarm.variant() == PagedAlarm.Variant.LOST
                && previous.variant() != alarm.variant());
    tracked.alarm = alarm;
    tracked.listed = true;
  }

  private void finish(TrackedAlarm tracked, AlarmOutcome outcome, long nowNs, Instant now) {
    trackedById.remove(tracked.alarm.id());
    boolean acknowledged = outcome.cause() == AlarmOutcome.Cause.ACKNOWLEDGED;
    if (acknowledged) {
      // An acknowledgement resets the rate limit. Another party cannot exploit this, because only
      // this party's officers can acknowledge.
      refilledNsByFloodId.remove(tracked.alarm.floodId());
    }
    PagedAlarm paged = tracked.paged;
    if (paged != null) {
      queue.add(PagerMessage.reportOf(paged.withoutDetails(), outcome, now), nowNs);
    } else if (!acknowledged && policy.delayOf(tracked.alarm.kind()).isZero()) {
      onDropped.run();
    }
  }

  /** Queues the pages that have become due. */
  void queueDuePages(long nowNs, Instant now) {
    List<TrackedAlarm> newestFirst =
        trackedById.values().stream()
            .filter(each -> each.listed)
            .sorted(Comparator.comparing(each -> each.alarm, OLDEST_FIRST.reversed()))
            .toList();
    for (TrackedAlarm each : newestFirst) {
      if (each.needsNewPage
          && isReadyForNewPage(each, nowNs)
          && tryAcquirePageToken(each.alarm, nowNs)) {
        queuePage(each, EventType.ALARM_RAISED, nowNs, now);
      } else if (queue.hasUnsentMessage(each.alarm.id())) {
        // The repeat interval starts only when the receiver has accepted the page.
        each.pagedNs = each.alarm.isFlood() ? each.pagedNs : nowNs;
      } else if (isRepetitionDue(each, nowNs)) {
        queuePage(each, EventType.ALARM_REPEATED, nowNs, now);
      }
    }
  }

  private boolean isReadyForNewPage(TrackedAlarm tracked, long nowNs) {
    return tracked.paged == null
        ? nowNs - tracked.sinceNs >= policy.delayOf(tracked.alarm.kind()).toNanos()
        : !tracked.alarm.isFlood() || nowNs - tracked.pagedNs >= FLOOD_PAGE_INTERVAL.toNanos();
  }

  private boolean isRepetitionDue(TrackedAlarm tracked, long nowNs) {
    TrackedAlarm flood = trackedById.get(tracked.alarm.floodId());
    boolean repeatedByFlood = !tracked.alarm.isFlood() && flood != null && flood.paged != null;
    return tracked.paged != null
        && !repeatedByFlood
        && nowNs - tracked.pagedNs >= policy.repeat().toNanos();
  }

  /**
   * Takes one token from the rate limiter for the alarm's kind and party. Returns false if no token
   * is available.
   */
  private boolean tryAcquirePageToken(PagedAlarm alarm, long nowNs) {
    long intervalNs = SUSTAINED_PAGE_INTERVAL.toNanos();
    long debtNs = Math.max(0, refilledNsByFloodId.getOrDefault(alarm.floodId(), nowNs) - nowNs);
    if (debtNs > (BURST_PAGES - 1) * intervalNs) {
      return false;
    }
    refilledNsByFloodId.put(alarm.floodId(), nowNs + debtNs + intervalNs);
    return true;
  }

  private void queuePage(TrackedAlarm tracked, EventType type, long nowNs, Instant now) {
    queue.add(PagerMessage.of(type, now, tracked.alarm), nowNs);
    tracked.paged = tracked.alarm;
    tracked.pagedNs = nowNs;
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
