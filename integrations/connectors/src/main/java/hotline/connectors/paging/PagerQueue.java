package hotline.connectors.paging;

import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.paging.PagerMessage.EventType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages that one paging receiver has not yet accepted, and schedules their retries.
 * All times come from a monotonic clock.
 *
 * <p>The queue holds one message for each alarm, and a newer message replaces the older one. A page
 * is therefore never retried after its alarm has ended. Messages about one alarm are transmitted
 * one after the other, so they arrive in order. Pages for a STOP or DISTRESS have their own limit
 * on concurrent delivery attempts, so they never wait for other messages to time out.
 *
 * <p>A transient failure is retried within seconds, and a permanent one after minutes. A failure
 * delays other messages only if it concerns the receiver as a whole: its rate limit, or the
 * credentials.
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
  private static final Duration PERMANENT_FAILURE_RETRY_DELAY = Duration.ofMinutes(5);
  private static final Duration REFUSED_STOP_RETRY_DELAY = Duration.ofMinutes(2);

  // The following two limits apply separately to STOP and DISTRESS pages, to alerts from reported
  // positions, and to other messages.
  private static final int TRANSMITTING_ATTEMPTS_MAX = 4;
  private static final int ATTEMPTS_IN_FLIGHT_MAX = 64;

  /**
   * The age after which an attempt no longer delays other messages. Only an attempt at a slow mail
   * server lasts longer, and it can take minutes.
   */
  private static final Duration TRANSMISSION_TIME_MAX =
      ReceiverEndpoint.ATTEMPT_TIMEOUT.plusSeconds(2);

  private static final class QueuedMessage {
    final PagerMessage message;
    final long queuedAtNs;
    long nextAttemptAtNs;
    int completedAttempts;
    @Nullable Reason lastFailure;
    boolean withheldByBudget;
    boolean acceptedForSomeRecipients;

    /** When the receiver first accepted the message, which is being resent since then. */
    @Nullable Long acceptedAtNs;

    QueuedMessage(PagerMessage message, long nowNs) {
      this.message = message;
      queuedAtNs = nowNs;
      nextAttemptAtNs = nowNs;
    }

    boolean isFirstAttemptOfStopOrDistress() {
      return message.isFirstPageOfStopOrDistress() && completedAttempts == 0;
    }

    int priority() {
      if (message.isPage()) {
        return message.isStopOrDistressPage() ? 0 : message.isAboutReportedAlert() ? 2 : 1;
      }
      return message.type() == EventType.HEARTBEAT ? 3 : acceptedAtNs == null ? 4 : 5;
    }
  }

  private record Attempt(PagerMessage message, long startedAtNs) {}

  private final Map<String, QueuedMessage> queuedMessagesByKey = new LinkedHashMap<>();
  private final List<Attempt> attemptsInFlight = new ArrayList<>();
  private final Duration endOfAlarmResendPeriod;
  private final DailyBudget budget;
  private final Runnable onMessageDropped;
  private long throttledUntilNs;

  /** When to try refused credentials again; null unless the receiver has refused them. */
  private @Nullable Long nextLoginAtNs;

  /** Whether a new STOP or DISTRESS may try the refused credentials before that time. */
  private boolean stopMayLogInEarly;

  /**
   * Creates a queue that runs {@code onMessageDropped} for each message that it discards unsent.
   */
  PagerQueue(
      Duration endOfAlarmResendPeriod, DailyBudget budget, long nowNs, Runnable onMessageDropped) {
    this.endOfAlarmResendPeriod = endOfAlarmResendPeriod;
    this.budget = budget;
    throttledUntilNs = nowNs;
    this.onMessageDropped = onMessageDropped;
  }

  void add(PagerMessage message, long nowNs) {
    QueuedMessage replaced = queuedMessagesByKey.remove(message.queueKey());
    queuedMessagesByKey.put(message.queueKey(), new QueuedMessage(message, nowNs));
    if (replaced != null
        && replaced.message.type() == EventType.ALARM_RAISED
        && (replaced.lastFailure != null || replaced.withheldByBudget)
        && !message.isPage()) {
      onMessageDropped.run();
    }
    List<QueuedMessage> ends = queuedEndsOfAlarms();
    if (ends.size() > END_OF_ALARM_MESSAGES_MAX) {
      discard(
          ends.stream()
              .filter(each -> each.acceptedAtNs != null)
              .findFirst()
              .orElse(ends.getFirst()));
    }
  }

  /** Returns whether a message with the given key is queued, and has not reached any recipient. */
  boolean hasUnsentMessage(String queueKey) {
    QueuedMessage waiting = queuedMessagesByKey.get(queueKey);
    return waiting != null && !waiting.acceptedForSomeRecipients;
  }

  boolean hasMessagesInFlight() {
    return !attemptsInFlight.isEmpty();
  }

  /** Returns whether the daily budget is withholding the first page of an alarm. */
  boolean isWithholdingNewAlarm() {
    return queuedMessagesByKey.values().stream()
        .anyMatch(each -> each.withheldByBudget && each.message.type() == EventType.ALARM_RAISED);
  }

  /** Returns the queued messages that report the end of an alarm, oldest first. */
  List<PagerMessage> endOfAlarmMessages() {
    return queuedEndsOfAlarms().stream().map(each -> each.message).toList();
  }

  private List<QueuedMessage> queuedEndsOfAlarms() {
    return queuedMessagesByKey.values().stream()
        .filter(each -> each.message.outcome() != null)
        .toList();
  }

  /**
   * Returns the messages that are due to be sent. Each one must later be passed to {@link
   * #complete}.
   */
  List<PagerMessage> takeDue(long nowNs) {
    queuedEndsOfAlarms().stream()
        .filter(each -> nowNs - each.queuedAtNs > END_OF_ALARM_MESSAGE_LIFETIME.toNanos())
        .forEach(this::discard);
    // When a rate limit allows the next message, that message must be the STOP.
    boolean stopIsThrottled =
        queuedMessagesByKey.values().stream()
            .anyMatch(each ->
                each.message.isStopOrDistressPage() && each.lastFailure == Reason.THROTTLED);
    List<QueuedMessage> due =
        queuedMessagesByKey.values().stream()
            .filter(each -> nowNs - each.nextAttemptAtNs >= 0)
            .filter(each -> nowNs - throttledUntilNs >= 0 || each.isFirstAttemptOfStopOrDistress())
            .filter(each -> !stopIsThrottled || each.message.isStopOrDistressPage())
            .sorted(
                Comparator.comparingInt(QueuedMessage::priority)
                    .thenComparingInt(each -> each.completedAttempts))
            .toList();
    List<PagerMessage> taken = new ArrayList<>();
    for (QueuedMessage each : due) {
      if (hasRoomFor(each.message, nowNs)) {
        each.withheldByBudget = !budget.allows(each.message, countInFlightLike(each.message));
        if (!each.withheldByBudget && tryAcquireLogin(each, nowNs)) {
          attemptsInFlight.add(new Attempt(each.message, nowNs));
          taken.add(each.message);
        }
      }
    }
    return taken;
  }

  private static boolean haveSameLimits(PagerMessage one, PagerMessage other) {
    return one.isStopOrDistressPage() == other.isStopOrDistressPage()
        && one.isAboutReportedAlert() == other.isAboutReportedAlert();
  }

  private long countInFlightLike(PagerMessage message) {
    return attemptsInFlight.stream()
        .filter(each -> haveSameLimits(each.message(), message))
        .count();
  }

  private boolean hasRoomFor(PagerMessage message, long nowNs) {
    int transmitting = 0;
    for (Attempt attempt : attemptsInFlight) {
      PagerMessage other = attempt.message();
      boolean isTransmitting = nowNs - attempt.startedAtNs() < TRANSMISSION_TIME_MAX.toNanos();
      if (other.equals(message)
          || (isTransmitting && other.queueKey().equals(message.queueKey()))) {
        return false;
      }
      if (haveSameLimits(other, message)) {
        transmitting += isTransmitting ? 1 : 0;
      }
    }
    return transmitting < TRANSMITTING_ATTEMPTS_MAX
        && countInFlightLike(message) < ATTEMPTS_IN_FLIGHT_MAX;
  }

  /**
   * Returns whether a message may be attempted with the connector's credentials. Once these have
   * been refused, one message tries them in each retry interval, and so does one new STOP.
   */
  private boolean tryAcquireLogin(QueuedMessage waiting, long nowNs) {
    if (nextLoginAtNs == null) {
      return true;
    }
    if (nowNs - nextLoginAtNs >= 0) {
      postponeLogins(nowNs);
      return true;
    }
    boolean early = stopMayLogInEarly && waiting.isFirstAttemptOfStopOrDistress();
    stopMayLogInEarly &= !early;
    return early;
  }

  private void postponeLogins(long nowNs) {
    nextLoginAtNs = nowNs + PERMANENT_FAILURE_RETRY_DELAY.toNanos();
    stopMayLogInEarly = true;
  }

  /** Makes the failed messages due at once, because their problem may have been corrected. */
  void retryNow(long nowNs) {
    nextLoginAtNs = null;
    queuedMessagesByKey.values().stream()
        .filter(each -> each.lastFailure != null)
        .forEach(each -> each.nextAttemptAtNs = nowNs);
  }

  /**
   * Records the result of a delivery attempt; {@code failure} is null if the message was accepted.
   */
  void complete(PagerMessage message, @Nullable DeliveryFailure failure, long nowNs) {
    attemptsInFlight.removeIf(each -> each.message().equals(message));
    Reason reason = failure == null ? null : failure.reason();
    if (reason == null || reason == Reason.PARTLY_ACCEPTED) {
      budget.recordSent(message);
    }
    if (reason != Reason.ACCESS_DENIED) {
      nextLoginAtNs = null;
    } else if (nextLoginAtNs == null) {
      postponeLogins(nowNs);
    }
    if (failure != null && nowNs + failure.retryAfter().toNanos() - throttledUntilNs > 0) {
      throttledUntilNs = nowNs + failure.retryAfter().toNanos();
    }
    QueuedMessage waiting = queuedMessagesByKey.get(message.queueKey());
    if (waiting == null || !waiting.message.equals(message)) {
      return;
    }
    waiting.lastFailure = reason;
    waiting.acceptedForSomeRecipients |= reason == Reason.PARTLY_ACCEPTED;
    if (reason == null && waiting.acceptedAtNs == null) {
      waiting.acceptedAtNs = nowNs;
      waiting.completedAttempts = 0;
    }
    if (reason == Reason.GONE || (reason == null && !mustBeResent(waiting, nowNs))) {
      discard(waiting);
    } else {
      waiting.nextAttemptAtNs = nowNs + retryDelayOf(waiting).toNanos();
      waiting.completedAttempts++;
    }
  }

  private boolean mustBeResent(QueuedMessage accepted, long nowNs) {
    return accepted.message.outcome() != null
        && accepted.acceptedAtNs != null
        && nowNs - accepted.acceptedAtNs < endOfAlarmResendPeriod.toNanos();
  }

  private static Duration retryDelayOf(QueuedMessage waiting) {
    if (waiting.lastFailure == Reason.REFUSED) {
      return waiting.message.isStopOrDistressPage()
          ? REFUSED_STOP_RETRY_DELAY
          : PERMANENT_FAILURE_RETRY_DELAY;
    }
    int delayMaxS =
        waiting.message.outcome() == null ? PAGE_RETRY_DELAY_MAX_S : END_OF_ALARM_RETRY_DELAY_MAX_S;
    return Duration.ofSeconds(Math.min(delayMaxS, 1 << Math.min(waiting.completedAttempts, 5)));
  }

  private void discard(QueuedMessage waiting) {
    queuedMessagesByKey.remove(waiting.message.queueKey());
    if (waiting.acceptedAtNs == null) {
      onMessageDropped.run();
    }
  }
}
