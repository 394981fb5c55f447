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
 * flight together, so they arrive in order. Pages for a STOP or DISTRESS have their own limit on
 * concurrent delivery attempts, so they never wait for other messages to time out.
 *
 * <p>This class is not thread-safe.
 */
final class PagerQueue {
  /**
   * The maximum number of queued messages that report the end of an alarm. The number of pages is
   * limited by {@link PageSchedule}.
   */
  static final int END_OF_ALARM_MESSAGES_MAX = 100;

  private static final Duration END_OF_ALARM_MESSAGE_LIFETIME = Duration.ofHours(1);
  private static final int PAGE_RETRY_DELAY_MAX_S = 8;
  private static final int END_OF_ALARM_RETRY_DELAY_MAX_S = 30;
  private static final int STOP_OR_DISTRESS_PAGES_IN_FLIGHT_MAX = 4;
  private static final int OTHER_MESSAGES_IN_FLIGHT_MAX = 4;

  private static final class QueuedMessage {
    final PagerMessage message;
    final long queuedAtNs;
    long nextAttemptAtNs;
    int failedAttempts;
    boolean acceptedForSomeRecipients;

    QueuedMessage(PagerMessage message, long nowNs) {
      this.message = message;
      queuedAtNs = nowNs;
      nextAttemptAtNs = nowNs;
    }
  }

  private final Map<String, QueuedMessage> queuedMessagesByKey = new LinkedHashMap<>();
  private final Map<String, PagerMessage> inFlightMessagesByKey = new HashMap<>();
  private final Runnable onMessageDropped;
  private long sendingPausedUntilNs;

  /**
   * Creates a queue that runs {@code onMessageDropped} for each message that it discards unsent.
   */
  PagerQueue(long nowNs, Runnable onMessageDropped) {
    sendingPausedUntilNs = nowNs;
    this.onMessageDropped = onMessageDropped;
  }

  void add(PagerMessage message, long nowNs) {
    QueuedMessage replaced = queuedMessagesByKey.remove(message.queueKey());
    queuedMessagesByKey.put(message.queueKey(), new QueuedMessage(message, nowNs));
    if (replaced != null
        && replaced.message.type() == EventType.ALARM_RAISED
        && replaced.failedAttempts > 0
        && !message.isPage()) {
      onMessageDropped.run();
    }
    List<PagerMessage> endMessages = endOfAlarmMessages();
    if (endMessages.size() > END_OF_ALARM_MESSAGES_MAX) {
      drop(endMessages.getFirst());
    }
  }

  /** Returns whether a message with the given key is queued, and has not reached any recipient. */
  boolean hasUnsentMessage(String queueKey) {
    QueuedMessage waiting = queuedMessagesByKey.get(queueKey);
    return waiting != null && !waiting.acceptedForSomeRecipients;
  }

  boolean hasMessagesInFlight() {
    return !inFlightMessagesByKey.isEmpty();
  }

  /** Returns the queued messages that report the end of an alarm, oldest first. */
  List<PagerMessage> endOfAlarmMessages() {
    return queuedMessagesByKey.values().stream()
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
        queuedMessagesByKey.values().stream()
            .filter(each -> nowNs - each.nextAttemptAtNs >= 0)
            .filter(each ->
                nowNs - sendingPausedUntilNs >= 0 || isFirstAttemptOfStopOrDistressPage(each))
            .sorted(
                Comparator.comparingInt(PagerQueue::priorityOf)
                    .thenComparingInt(each -> each.failedAttempts))
            .toList();
    List<PagerMessage> taken = new ArrayList<>();
    for (QueuedMessage each : due) {
      if (isBelowInFlightLimit(each.message)
          && inFlightMessagesByKey.putIfAbsent(each.message.queueKey(), each.message) == null) {
        taken.add(each.message);
      }
    }
    return taken;
  }

  private static boolean isFirstAttemptOfStopOrDistressPage(QueuedMessage waiting) {
    return isStopOrDistressPage(waiting.message)
        && waiting.message.type() == EventType.ALARM_RAISED
        && waiting.failedAttempts == 0;
  }

  private static boolean isStopOrDistressPage(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    return alarm != null && message.isPage() && alarm.kind().isStopOrDistress();
  }

  private static int priorityOf(QueuedMessage waiting) {
    return waiting.message.isPage() ? 0 : waiting.message.type() == EventType.HEARTBEAT ? 1 : 2;
  }

  private boolean isBelowInFlightLimit(PagerMessage message) {
    boolean stop = isStopOrDistressPage(message);
    long similar =
        inFlightMessagesByKey.values().stream()
            .filter(each -> isStopOrDistressPage(each) == stop)
            .count();
    return similar < (stop ? STOP_OR_DISTRESS_PAGES_IN_FLIGHT_MAX : OTHER_MESSAGES_IN_FLIGHT_MAX);
  }

  /**
   * Records the result of a delivery attempt; {@code failure} is null if the message was accepted.
   */
  void complete(PagerMessage message, @Nullable DeliveryFailure failure, long nowNs) {
    inFlightMessagesByKey.remove(message.queueKey());
    if (failure != null && nowNs + failure.retryAfter().toNanos() - sendingPausedUntilNs > 0) {
      sendingPausedUntilNs = nowNs + failure.retryAfter().toNanos();
    }
    QueuedMessage waiting = queuedMessagesByKey.get(message.queueKey());
    if (waiting == null || !waiting.message.equals(message)) {
      return;
    }
    boolean isEndOfAlarm = message.outcome() != null;
    if (failure == null) {
      queuedMessagesByKey.remove(message.queueKey());
    } else if (failure.reason() == DeliveryFailure.Reason.GONE
        || (isEndOfAlarm && nowNs - waiting.queuedAtNs > END_OF_ALARM_MESSAGE_LIFETIME.toNanos())) {
      drop(message);
    } else {
      waiting.acceptedForSomeRecipients |=
          failure.reason() == DeliveryFailure.Reason.PARTLY_ACCEPTED;
      int delayMaxS = isEndOfAlarm ? END_OF_ALARM_RETRY_DELAY_MAX_S : PAGE_RETRY_DELAY_MAX_S;
      int delayS = Math.min(delayMaxS, 1 << Math.min(waiting.failedAttempts++, 5));
      waiting.nextAttemptAtNs = nowNs + Duration.ofSeconds(delayS).toNanos();
    }
  }

  private void drop(PagerMessage message) {
    queuedMessagesByKey.remove(message.queueKey());
    onMessageDropped.run();
  }
}
