package hotline.node.service.common;

import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import java.time.Duration;

/** Decides whether a change reaches a pilot only if an officer passes it on. */
public final class FlightTimes {
  private static final long ABOUT_TO_START_US = Duration.ofMinutes(15).toNanos() / 1_000;

  private FlightTimes() {}

  /** Returns whether a flight is airborne, is within its time, or starts within 15 minutes. */
  public static boolean isUnderWayOrImminent(Notice flight, long nowUs) {
    return flight.state() != NoticeState.ACCEPTED
        || (isImminent(flight.startUs(), nowUs) && nowUs < flight.endUs());
  }

  /** Returns whether a start has passed, or is within 15 minutes. */
  public static boolean isImminent(long startUs, long nowUs) {
    return startUs - nowUs <= ABOUT_TO_START_US;
  }
}
