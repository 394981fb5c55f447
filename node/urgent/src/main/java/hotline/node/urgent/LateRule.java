package hotline.node.urgent;

import hotline.node.base.Micros;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides whether an urgent message arrived late. A late message raises no alarm, unless it is a
 * STOP or DISTRESS, which is in effect however old it is.
 */
public final class LateRule {
  /** The age beyond which a message is late. */
  public static final Duration ALARM_AGE_MAX = Duration.ofMinutes(10);

  private LateRule() {}

  /**
   * Returns whether a message that was sent at {@code sentUs} is too old at the time {@code now} to
   * raise an alarm. No allowance is made for a difference between clocks.
   */
  public static boolean isTooOldForAlarm(long sentUs, Instant now) {
    return Micros.toInstant(sentUs).isBefore(now.minus(ALARM_AGE_MAX));
  }

  /**
   * Returns whether a message is too old to raise an alarm according to both this node's clock and
   * the sender's. Both must agree, because a single wrong clock must not silence a STOP. In theory,
   * a call that was delayed in transit for longer than {@link #ALARM_AGE_MAX} would still raise an
   * alarm. In practice, the caller abandons a call after 2 s, and an idle connection is closed
   * after 40 s.
   *
   * @param senderClockOffset how far the sender's clock is ahead of this node's
   */
  static boolean isTooOldForAlarm(long sentUs, Instant now, Duration senderClockOffset) {
    return isTooOldForAlarm(sentUs, now) && isTooOldForAlarm(sentUs, now.plus(senderClockOffset));
  }
}
