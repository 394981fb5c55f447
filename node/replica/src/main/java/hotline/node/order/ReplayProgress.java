package hotline.node.order;

import hotline.node.order.OrderedMachine.Position;
import java.time.Duration;

/**
 * Detects that the replay of a log has stalled, without limiting its total time. This class is not
 * thread-safe.
 */
final class ReplayProgress {
  private final long stallTimeoutNs;
  private Position lastAppliedPosition = Position.NONE;
  private long lastProgressNs;

  /**
   * Starts monitoring a replay at {@code nowNs}. The replay counts as stalled if no entry is
   * applied for longer than {@code timeout}.
   */
  ReplayProgress(Duration timeout, long nowNs) {
    this.stallTimeoutNs = timeout.toNanos();
    this.lastProgressNs = nowNs;
  }

  /**
   * Notes the position of the last applied entry, and returns whether that position has been
   * unchanged for longer than the timeout.
   */
  boolean updateAndCheckStalled(Position appliedPosition, long nowNs) {
    if (!appliedPosition.equals(lastAppliedPosition)) {
      lastAppliedPosition = appliedPosition;
      lastProgressNs = nowNs;
    }
    return nowNs - lastProgressNs > stallTimeoutNs;
  }
}
