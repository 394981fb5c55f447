package hotline.connectors.paging;

import hotline.connectors.paging.PagerMessage.EventType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages that one paging receiver has not yet accepted, and schedules their retries.
 * All times come from a monotonic clock.
 *
 * <p>The queue holds one message for each alarm, and a newer message replaces the older one. A page
 * is therefore never retried after its alarm has ended. Messages about one alarm are never in
 * flight together, so they arrive in order. Pages for a STOP or DISTRESS are counted separately
 * from other messages when concurrent attempts are limited, so they never wait for other messages
 * to time out.
 *
 * <p>This class is not thread-safe.
 */
final class PagerQueue {
  /**
   * The maximum number of queued messages that report the end of an alarm. The number of pages is
   * limited by {@link PageSchedule}.
   */
  static final int END_REPORTS_MAX = 100;

  private static final Duration END_REPORT_LIFETIME = Duration.ofHours(1);
  private static final int PAGE_RETRY_DELAY_MAX_S = 8;
  private static final int END_REPORT_RETRY_DELAY_MAX_S = 30;
  private static final int STOP_PAGES_IN_FLIGHT_MAX = 4;
  private static final int OTHER_MESSAGES_IN_FLIGHT_MAX = 4;

  private static final class QueuedMessage {
    final PagerMessage message;
    final long queuedNs;
    long dueNs;
    int failedAttempts;
    boolean partlyAccepted;

    QueuedMessage(PagerMessage message, long nowNs) {
      this.message = message;
      queuedNs = nowNs;
      dueNs = nowNs;
    }
  }

  private final Map<String, QueuedMessage> waitingByKey = new LinkedHashMap<>();
  private final Map<String, PagerMessage> inFlightByKey = new HashMap<>();
  private final Runnable onDropped;
  private long pausedUntilNs;

  /** Creates a queue that runs {@code onDropped} for each message that it discards unsent. */
  PagerQueue(long nowNs, Runnable onDropped) {
    pausedUntilNs = nowNs;
    this.onDropped = onDropped;
  }

  void add(PagerMessage message, long nowNs) {
    QueuedMessage replaced = waitingByKey.remove(message.queueKey());
    waitingByKey.put(message.queueKey(), new QueuedMessage(message, nowNs));
    if (replaced != null
        && replaced.message.type() == EventType.ALARM_RAISED
        && replaced.failedAttempts > 0
        && !message.isPage()) {
      onDropped.run();
    }
    List<PagerMessage> reports = endReports();
    if (reports.size() > END_REPORTS_MAX) {
      drop(reports.getFirst());
    }
  }

  /** Returns whether a message with the given key is queued, and has not reached any recipient. */
  boolean hasUnsentMessage(String queueKey) {
    QueuedMessage waiting = waitingByKey.get(queueKey);
    return waiting != null && !waiting.partlyAccepted;
  }

  boolean hasMessagesInFlight() {
    return !inFlightByKey.isEmpty();
  }

  /** Returns the queued messages that report the end of an alarm, oldest first. */
  List<PagerMessage> endReports() {
    return waitingByKey.values().stream()
        .map(each -> each.message)
        .filter(each -> each.outcome() != null)
        .toList();
  }

  /**
   * Returns the messages that are due to be sent. Each one must later be passed to {@link
   * #complete}.
   */
  List<PagerMessage> takeDue(long nowNs) {
    List<QueuedMessage> due =
        waitingByKey.values().stream()
            .filter(each -> nowNs - each.dueNs >= 0)
            .filter(each -> nowNs - pausedUntilNs >= 0 || isFirstAttemptOfStop(each))
            .sorted(
                Comparator.comparingInt(PagerQueue::priorityOf)
                    .thenComparingInt(each -> each.failedAttempts))
            .toList();
    List<PagerMessage> taken = new ArrayList<>();
    for (QueuedMessage each : due) {
      if (isBelowInFlightLimit(each.message)
          && inFlightByKey.putIfAbsent(each.message.queueKey(), each.message) == null) {
        taken.add(each.message);
      }
    }
    return taken;
  }

  private static boolean isFirstAttemptOfStop(QueuedMessage waiting) {
    return isStopPage(waiting.message)
        && waiting.message.type() == EventType.ALARM_RAISED
        && waiting.failedAttempts == 0;
  }

  private static boolean isStopPage(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    return alarm != null && message.isPage() && alarm.kind().isStopOrDistress();
  }

  private static int priorityOf(QueuedMessage waiting) {
    return waiting.message.isPage() ? 0 : waiting.message.type() == EventType.HEARTBEAT ? 1 : 2;
  }

  private boolean isBelowInFlightLimit(PagerMessage message) {
    boolean stop = isStopPage(message);
    long similar = inFlightByKey.values().stream().filter(each -> isStopPage(each) == stop).count();
    return similar < (stop ? STOP_PAGES_IN_FLIGHT_MAX : OTHER_MESSAGES_IN_FLIGHT_MAX);
  }

  /**
   * Records the result of a delivery attempt; {@code failure} is null if the message was accepted.
   */
  void complete(PagerMessage message, @Nullable DeliveryFailure failure, long nowNs) {
    inFlightByKey.remove(message.queueKey());
    if (failure != null && nowNs + failure.retryAfter().toNanos() - pausedUntilNs > 0) {
      pausedUntilNs = nowNs + failure.retryAfter().toNanos();
    }
    QueuedMessage waiting = waitingByKey.get(message.queueKey());
    if (waiting == null || !waiting.message.equals(message)) {
      return;
    }
    boolean isReport = message.outcome() != null;
    if (failure == null) {
      waitingByKey.remove(message.queueKey());
    } else if (failure.reason() == DeliveryFailure.Reason.GONE
        || (isReport && nowNs - waiting.queuedNs > END_REPORT_LIFETIME.toNanos())) {
      drop(message);
    } else {
      waiting.partlyAccepted |= failure.reason() == DeliveryFailure.Reason.PARTLY_ACCEPTED;
      int delayMaxS = isReport ? END_REPORT_RETRY_DELAY_MAX_S : PAGE_RETRY_DELAY_MAX_S;
      int delayS = Math.min(delayMaxS, 1 << Math.min(waiting.failedAttempts++, 5));
      waiting.dueNs = nowNs + Duration.ofSeconds(delayS).toNanos();
    }
  }

  private void drop(PagerMessage message) {
    waitingByKey.remove(message.queueKey());
    onDropped.run();
  }
}
