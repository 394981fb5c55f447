package hotline.node.order;

import hotline.node.order.OrderedMachine.Position;
import java.time.Duration;

/** Whether a log that is applied again still gets on, however long it takes. For one thread. */
final class ReplayProgress {
  private final long withinNs;
  private Position last = Position.NONE;
  private long sinceNs;

  /** Begins at {@code nowNs}; each step may take {@code within}. */
  ReplayProgress(Duration within, long nowNs) {
    this.withinNs = within.toNanos();
    this.sinceNs = nowNs;
  }

  /** Whether nothing has been applied for too long. */
  boolean hasEnded(Position applied, long nowNs) {
    if (!applied.equals(last)) {
      last = applied;
      sinceNs = nowNs;
    }
    return nowNs - sinceNs > withinNs;
  }
}
