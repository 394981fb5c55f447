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
 * The messages that one receiver has not yet accepted, with their retries. Times are monotonic.
 *
 * <p>The queue holds one message for each alarm, and a newer message replaces the older one. A page
 * is therefore never retried after its alarm has ended. Messages about one alarm are never in
 * flight together, so they arrive in order. Pages for a STOP or DISTRESS have their own limit on
 * concurrent attempts, so they do not wait for other messages to time out.
 *
 * <p>This class is not thread-safe.
 */
final class PagerQueue {
  /**
   * The maximum number of queued reports that an alarm has ended. The number of pages is limited by
   * {@link PageSchedule}.
   */
  static final int REPORTS_MAX = 100;

  private static final Duration REPORT_LIFETIME = Duration.ofHours(1);
  private static final int PAGE_RETRY_DELAY_MAX_S = 8;
  private static final int REPORT_RETRY_DELAY_MAX_S = 30;
  private static final int STOPS_IN_FLIGHT_MAX = 4;
  private static final int OTHERS_IN_FLIGHT_MAX = 4;

  private static final class QueuedMessage {
    final PagerMessage message;
    final long queuedNs;
    long dueNs;
    int failures;
    boolean partlyAccepted;

    QueuedMessage(PagerMessage message, long nowNs) {
      this.message = message;
      queuedNs = nowNs;
      dueNs = nowNs;
    }
  }

  private final Map<String, QueuedMessage> waitingByTopic = new LinkedHashMap<>();
  private final Map<String, PagerMessage> inFlightByTopic = new HashMap<>();
  private final Runnable onDropped;
  private long pausedUntilNs;

  /** Creates a queue that runs {@code onDropped} for each message that it discards unsent. */
  PagerQueue(long nowNs, Runnable onDropped) {
    pausedUntilNs = nowNs;
    this.onDropped = onDropped;
  }

  void add(PagerMessage message, long nowNs) {
    QueuedMessage replaced = waitingByTopic.remove(message.topic());
    waitingByTopic.put(message.topic(), new QueuedMessage(message, nowNs));
    if (replaced != null
        && replaced.message.type() == EventType.ALARM_RAISED
        && replaced.failures > 0
        && !message.isPage()) {
      onDropped.run();
    }
    List<PagerMessage> reports = reports();
    if (reports.size() > REPORTS_MAX) {
      drop(reports.getFirst());
    }
  }

  /** Returns whether a message on this topic is waiting, and has not reached any recipient. */
  boolean hasUnsentMessage(String topic) {
    QueuedMessage waiting = waitingByTopic.get(topic);
    return waiting != null && !waiting.partlyAccepted;
  }

  boolean hasMessagesInFlight() {
    return !inFlightByTopic.isEmpty();
  }

  /** Returns the queued messages that report the end of an alarm, oldest first. */
  List<PagerMessage> reports() {
    return waitingByTopic.values().stream()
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
        waitingByTopic.values().stream()
            .filter(each -> nowNs - each.dueNs >= 0)
            .filter(each -> nowNs - pausedUntilNs >= 0 || isFirstAttemptOfStop(each))
            .sorted(
                Comparator.comparingInt(PagerQueue::priorityOf)
                    .thenComparingInt(each -> each.failures))
            .toList();
    List<PagerMessage> taken = new ArrayList<>();
    for (QueuedMessage each : due) {
      if (hasFreeSlotFor(each.message)
          && inFlightByTopic.putIfAbsent(each.message.topic(), each.message) == null) {
        taken.add(each.message);
      }
    }
    return taken;
  }

  private static boolean isFirstAttemptOfStop(QueuedMessage waiting) {
    return isStopPage(waiting.message)
        && waiting.message.type() == EventType.ALARM_RAISED
        && waiting.failures == 0;
  }

  private static boolean isStopPage(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    return alarm != null && message.isPage() && alarm.kind().isStopOrDistress();
  }

  private static int priorityOf(QueuedMessage waiting) {
    return waiting.message.isPage() ? 0 : waiting.message.type() == EventType.HEARTBEAT ? 1 : 2;
  }

  private boolean hasFreeSlotFor(PagerMessage message) {
    boolean stop = isStopPage(message);
    long similar =
        inFlightByTopic.values().stream().filter(each -> isStopPage(each) == stop).count();
    return similar < (stop ? STOPS_IN_FLIGHT_MAX : OTHERS_IN_FLIGHT_MAX);
  }

  /** Records the result of an attempt; {@code failure} is null if the message was accepted. */
  void complete(PagerMessage message, @Nullable DeliveryFailure failure, long nowNs) {
    inFlightByTopic.remove(message.topic());
    if (failure != null && nowNs + failure.pause().toNanos() - pausedUntilNs > 0) {
      pausedUntilNs = nowNs + failure.pause().toNanos();
    }
    QueuedMessage waiting = waitingByTopic.get(message.topic());
    if (waiting == null || !waiting.message.equals(message)) {
      return;
    }
    boolean isReport = message.outcome() != null;
    if (failure == null) {
      waitingByTopic.remove(message.topic());
    } else if (failure.reason() == DeliveryFailure.Reason.GONE
        || (isReport && nowNs - waiting.queuedNs > REPORT_LIFETIME.toNanos())) {
      drop(message);
    } else {
      waiting.partlyAccepted |= failure.reason() == DeliveryFailure.Reason.PARTLY_ACCEPTED;
      int delayMaxS = isReport ? REPORT_RETRY_DELAY_MAX_S : PAGE_RETRY_DELAY_MAX_S;
      int delayS = Math.min(delayMaxS, 1 << Math.min(waiting.failures++, 5));
      waiting.dueNs = nowNs + Duration.ofSeconds(delayS).toNanos();
    }
  }

  private void drop(PagerMessage message) {
    waitingByTopic.remove(message.topic());
    onDropped.run();
  }
}
