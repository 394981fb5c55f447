package hotline.node.reverse;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Detects that this node cannot connect to a party, although that party can connect to this node.
 *
 * <p>A failed call alone proves nothing, because the party or the whole link may be down. The
 * direct route counts as blocked only if the party's calls keep arriving during a grace period in
 * which this node's calls get no answer. It counts as working again as soon as a direct call is
 * answered.
 *
 * <p>This class is thread-safe.
 */
final class DirectRouteMonitor {
  private static final long BLOCKED_GRACE_PERIOD_MIN_NS = TimeUnit.SECONDS.toNanos(3);
  private static final long BLOCKED_GRACE_PERIOD_MAX_NS = TimeUnit.SECONDS.toNanos(10);

  private final LongSupplier nanoTime;

  private State state = State.WORKING;
  private boolean anyDirectCallAnswered;
  private int urgentCallsInProgress;
  private boolean callFailedSinceInboundCall;
  private long unansweredSinceNs;
  private long firstInboundCallAtNs;
  private long handshakeCount;

  private enum State {
    WORKING,
    /**
     * Since the party last answered, this node has started an urgent call to it, or a call to it
     * has failed.
     */
    UNANSWERED,
    /**
     * This node's calls are unanswered, although a call from the party has arrived in the meantime.
     */
    SUSPECT,
    BLOCKED
  }

  DirectRouteMonitor(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Records the start of a direct call. Only urgent calls are timed, because others may
   * legitimately take long.
   *
   * @return the start time, to be passed to {@link #onCallEnded}
   */
  synchronized long onCallStarted(PollLane lane) {
    long nowNs = nanoTime.getAsLong();
    if (lane == PollLane.URGENT) {
      urgentCallsInProgress++;
      markUnanswered(nowNs);
    }
    return nowNs;
  }

  synchronized void onCallEnded(PollLane lane, long startNs, boolean answered) {
    if (lane == PollLane.URGENT) {
      urgentCallsInProgress--;
    }
    if (answered) {
      state = State.WORKING;
      anyDirectCallAnswered = true;
    } else {
      markUnanswered(nanoTime.getAsLong());
      callFailedSinceInboundCall |= state == State.SUSPECT && startNs - firstInboundCallAtNs >= 0;
    }
  }

  private void markUnanswered(long nowNs) {
    if (state == State.WORKING) {
      state = State.UNANSWERED;
      unansweredSinceNs = nowNs;
    }
  }

  /**
   * Restarts the grace period if a new connection to the party has been opened. The route is then
   * only slow, and the handshakes of a reverse channel would delay its calls further.
   */
  synchronized void updateHandshakeCount(long count) {
    if (count > handshakeCount) {
      handshakeCount = count;
      if (state == State.SUSPECT) {
        state = State.UNANSWERED;
      }
    }
  }

  /** Records that a call from the party has arrived, and returns whether the route is blocked. */
  synchronized boolean onInboundCall() {
    long nowNs = nanoTime.getAsLong();
    if (state == State.UNANSWERED) {
      state = State.SUSPECT;
      firstInboundCallAtNs = nowNs;
      callFailedSinceInboundCall = false;
    } else if (state == State.SUSPECT
        && (urgentCallsInProgress > 0 || callFailedSinceInboundCall)
        && nowNs - firstInboundCallAtNs >= gracePeriodNs()) {
      state = State.BLOCKED;
    }
    return state == State.BLOCKED;
  }

  /**
   * Returns how long this node's calls must remain unanswered, after a call from the party has
   * arrived, before the route counts as blocked. The period is longer if the party itself took long
   * to connect, as on a slow link.
   */
  private long gracePeriodNs() {
    return Math.clamp(
        (firstInboundCallAtNs - unansweredSinceNs) * 3 / 4,
        BLOCKED_GRACE_PERIOD_MIN_NS,
        BLOCKED_GRACE_PERIOD_MAX_NS);
  }

  /**
   * Records that a poll from the party has arrived, and returns whether the direct route is
   * blocked. If no direct call has been answered since this node started, the route is assumed to
   * be blocked, because the party must have begun polling before the restart.
   */
  synchronized boolean onPoll() {
    if (!anyDirectCallAnswered) {
      state = State.BLOCKED;
    }
    return state == State.BLOCKED;
  }
}
