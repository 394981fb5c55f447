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
 * each hour. Another party can cause alerts from reported positions at will, so they may use only a
 * part of that same share, and take nothing from any first page. The first page of a STOP or
 * DISTRESS is never withheld.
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
  private static final String STOP_REPETITIONS_SUFFIX = " stop-repetitions";
  private static final String REPORTED_SUFFIX = " reported";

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
    return (isBelow(sent, percentFor(message)) && hasRoomInCommonShare(message, inFlight))
        || (message.isStopOrDistressPage() && counts.count(counter, 1) + inFlight == 0);
  }

  /** Checks the share that repetitions of STOP and DISTRESS have in common with reported alerts. */
  private boolean hasRoomInCommonShare(PagerMessage message, long inFlight) {
    if (!message.isStopOrDistressPage() && !message.isAboutReportedAlert()) {
      return true;
    }
    int sent =
        counts.count(destination + STOP_REPETITIONS_SUFFIX, MessageCounts.HOURS_RETAINED)
            + counts.count(destination + REPORTED_SUFFIX, MessageCounts.HOURS_RETAINED);
    return isBelow(sent + inFlight, STOP_REPETITIONS_PERCENT);
  }

  private boolean isBelow(long sent, int percent) {
    return sent * 100 < (long) dailyLimit * percent;
  }

  /** Records that the receiver has accepted a message. */
  void recordSent(PagerMessage message) {
    if (dailyLimit > 0 && !message.isFirstPageOfStopOrDistress()) {
      counts.increment(counterOf(message));
    }
  }

  private String counterOf(PagerMessage message) {
    if (message.isAboutReportedAlert()) {
      return destination + REPORTED_SUFFIX;
    }
    return destination + (message.isStopOrDistressPage() ? STOP_REPETITIONS_SUFFIX : " lesser");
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
