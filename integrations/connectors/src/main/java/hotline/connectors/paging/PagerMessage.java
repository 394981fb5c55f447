package hotline.connectors.paging;

import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One message to a paging receiver. Every retry sends the same message, with the same id.
 *
 * @param alarm the alarm that the message concerns; null for a heartbeat or a test
 * @param outcome why the alarm has ended; null if it has not
 */
record PagerMessage(
    String id,
    EventType type,
    Instant created,
    @Nullable PagedAlarm alarm,
    @Nullable AlarmOutcome outcome) {
  enum EventType {
    ALARM_RAISED,
    ALARM_REPEATED,
    ALARM_ACKNOWLEDGED,
    ALARM_ENDED,
    HEARTBEAT,
    TEST;

    /** Returns the name of this type in JSON, such as {@code alarm.raised}. */
    String externalName() {
      return name().toLowerCase(Locale.ROOT).replace('_', '.');
    }
  }

  /** Creates a heartbeat, a test message, or a page about a sounding alarm. */
  static PagerMessage of(EventType type, Instant now, @Nullable PagedAlarm alarm) {
    return new PagerMessage(newId(), type, now, alarm, null);
  }

  /** Creates the message that reports the end of an alarm. */
  static PagerMessage forEndOfAlarm(PagedAlarm alarm, AlarmOutcome outcome, Instant now) {
    boolean acknowledged = outcome.cause() == AlarmOutcome.Cause.ACKNOWLEDGED;
    return new PagerMessage(
        newId(),
        acknowledged ? EventType.ALARM_ACKNOWLEDGED : EventType.ALARM_ENDED,
        now,
        alarm,
        outcome);
  }

  private static String newId() {
    return "msg_" + UUID.randomUUID().toString().replace("-", "");
  }

  /**
   * Returns the key under which this message is queued: the alarm's id, or the message's type if
   * there is no alarm.
   */
  String queueKey() {
    return alarm == null ? type.externalName() : alarm.id();
  }

  /** Returns whether this message is a page about an alarm that is still sounding. */
  boolean isPage() {
    return alarm != null && outcome == null;
  }

  boolean isStopOrDistressPage() {
    return alarm != null && outcome == null && alarm.kind().isStopOrDistress();
  }

  boolean isFirstPageOfStopOrDistress() {
    return isStopOrDistressPage() && type == EventType.ALARM_RAISED;
  }

  /** Returns this message without texts, positions and call signs. It has the same id. */
  PagerMessage withoutDetails() {
    return new PagerMessage(
        id, type, created, alarm == null ? null : alarm.withoutDetails(), outcome);
  }

  /** Returns whether this message concerns an alert from another party's reported positions. */
  boolean isAboutReportedAlert() {
    return alarm != null && alarm.isReported();
  }
}
