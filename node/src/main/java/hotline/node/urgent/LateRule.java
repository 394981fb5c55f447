package hotline.node.urgent;

import hotline.node.base.Micros;
import java.time.Duration;
import java.time.Instant;

/** When an urgent message is too old to alarm. */
public final class LateRule {
  /** An older message is shown, but does not alarm. */
  public static final Duration AFTER = Duration.ofMinutes(10);

  private LateRule() {}

  /** Whether a message sent at {@code saidUs} comes too late at {@code at}, by one clock. */
  public static boolean isLate(long saidUs, Instant at) {
    return Micros.instant(saidUs).isBefore(at.minus(AFTER));
  }

  /**
   * Late by both clocks, that is: one of the two may be wrong, and that must not silence a STOP. A
   * call that is held up on its way for longer than {@link #AFTER} would sound; the caller gives it
   * up after 2 s, and a connection on which nothing moves is closed after 40 s.
   *
   * @param ahead how far the speaker's clock is ahead of ours
   */
  static boolean isLate(long saidUs, Instant at, Duration ahead) {
    return isLate(saidUs, at) && isLate(saidUs, at.plus(ahead));
  }
}
