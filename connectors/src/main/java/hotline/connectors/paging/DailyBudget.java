package hotline.connectors.paging;

import hotline.connectors.paging.PagerMessage.EventType;
import hotline.connectors.spi.MessageCounts;

/**
 * Divides a receiver's daily quota, so that other messages cannot use up what a new STOP or
 * DISTRESS needs.
 *
 * <p>Lesser messages, which are all except the pages of a STOP or DISTRESS, share half of the
 * quota. The less important ones stop earlier, so repetitions never prevent the first page of an
 * alarm. The repetitions of STOP and DISTRESS have a separate share, after which one is sent in
 * each hour. Alerts from reported positions also have a separate share, because another party can
 * cause them at will. The first page of a STOP or DISTRESS is never withheld.
 *
 * <p>This class is thread-safe.
 *
 * @param dailyLimit the number of messages that the receiver accepts in a day; zero for no limit
 * @param destination the receiver's host and port, which identify the quota
 */
record DailyBudget(int dailyLimit, String destination, MessageCounts counts) {
  private static final int CRITICAL_PAGES_PERCENT = 50;
  private static final int OTHER_FIRST_PAGES_PERCENT = 40;
  private static final int REPETITIONS_AND_REPORTS_PERCENT = 25;
  private static final int STOP_REPETITIONS_PERCENT = 30;
  private static final int REPORTED_FIRST_PAGES_PERCENT = 10;
  private static final int REPORTED_REPETITIONS_AND_REPORTS_PERCENT = 5;

  /**
   * Returns whether a message may be sent now.
   *
   * @param inFlight the number of messages of the same share that have not been counted yet
   */
  boolean allows(PagerMessage message, long inFlight) {
    if (dailyLimit == 0 || message.isFirstPageOfStopOrDistress()) {
      return true;
    }
    String counter = counterOf(message);
    long sent = counts.count(counter, MessageCounts.HOURS_RETAINED) + inFlight;
    return sent * 100 < (long) dailyLimit * percentFor(message)
        || (message.isStopOrDistressPage() && counts.count(counter, 1) + inFlight == 0);
  }

  /** Records that the receiver has accepted a message. */
  void recordSent(PagerMessage message) {
    if (dailyLimit > 0 && !message.isFirstPageOfStopOrDistress()) {
      counts.increment(counterOf(message));
    }
  }

  private String counterOf(PagerMessage message) {
    if (message.isAboutReportedAlert()) {
      return destination + " reported";
    }
    return destination + (message.isStopOrDistressPage() ? " stop-repetitions" : " lesser");
  }

  private static int percentFor(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    if (message.isStopOrDistressPage()) {
      return STOP_REPETITIONS_PERCENT;
    }
    if (message.isAboutReportedAlert()) {
      return message.type() == EventType.ALARM_RAISED
          ? REPORTED_FIRST_PAGES_PERCENT
          : REPORTED_REPETITIONS_AND_REPORTS_PERCENT;
    }
    if (alarm == null || message.type() != EventType.ALARM_RAISED) {
      return REPETITIONS_AND_REPORTS_PERCENT;
    }
    return alarm.kind().isCritical() ? CRITICAL_PAGES_PERCENT : OTHER_FIRST_PAGES_PERCENT;
  }
}
