package hotline.node.reverse;

import hotline.node.base.Backoff;
import hotline.node.peer.HttpReply;
import hotline.node.peer.LinkLimits;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerRequest;
import hotline.node.peer.TimedReply;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's requests to one party: directly, or through that party's polls while the direct
 * route is blocked.
 *
 * <p>While the channel is open, the direct route is probed at growing intervals. The first answer
 * closes the channel. This class is thread-safe.
 */
final class OutboundChannel {
  private static final Logger LOG = LoggerFactory.getLogger(OutboundChannel.class);

  private static final Duration PROBE_INTERVAL_MIN = Duration.ofSeconds(2);
  private static final Duration PROBE_INTERVAL_MAX = Duration.ofMinutes(1);

  /**
   * The time without a poll from the party after which the direct route is probed at the shortest
   * interval.
   */
  private static final Duration POLL_OVERDUE_THRESHOLD = Duration.ofSeconds(6);

  /**
   * The time added to the timeout of a call on the reverse channel: up to 2 s to wait for a poll,
   * and up to 2 s for a round trip.
   */
  private static final Duration REVERSE_CALL_EXTRA_TIMEOUT = Duration.ofSeconds(4);

  private static final int HTTP_CERTIFICATE_REFUSED = 401;
  private static final int HTTP_NOT_FOUND = 404;

  /** Sends a request over this node's own connections. */
  interface DirectSender {
    TimedReply send(PeerRequest request) throws IOException;
  }

  private final String party;
  private final DirectSender directSender;
  private final DirectRouteMonitor directRouteMonitor = new DirectRouteMonitor(System::nanoTime);
  private final CallQueue urgentQueue;
  private final CallQueue routineQueue;
  private volatile long lastPollNs;

  /**
   * Whether calls use the reverse channel. It is written only while holding this object's monitor.
   */
  private volatile boolean reverseChannelOpen;

  private volatile boolean shutDown;

  OutboundChannel(String party, DirectSender directSender, InstantSource clock) {
    this.party = party;
    this.directSender = directSender;
    this.urgentQueue = new CallQueue(PollLane.URGENT, clock);
    this.routineQueue = new CallQueue(PollLane.ROUTINE, clock);
  }

  TimedReply send(PeerRequest request) throws IOException {
    PollLane lane = request.isUrgent() ? PollLane.URGENT : PollLane.ROUTINE;
    if (!reverseChannelOpen) {
      try {
        return sendDirect(lane, request);
      } catch (IOException e) {
        if (!reverseChannelOpen) {
          throw e;
        }
      }
    }
    try {
      long startNs = System.nanoTime();
      HttpReply reply = queueFor(lane).sendAndAwaitReply(request, reverseCallTimeout(request));
      return new TimedReply(reply, Duration.ofNanos(System.nanoTime() - startNs));
    } catch (CallQueue.ClosedException closed) {
      if (shutDown) {
        throw closed;
      }
      return sendDirect(lane, request);
    }
  }

  private TimedReply sendDirect(PollLane lane, PeerRequest request) throws IOException {
    long startNs = directRouteMonitor.onCallStarted(lane);
    boolean answered = false;
    try {
      TimedReply reply = directSender.send(request);
      answered = true;
      return reply;
    } finally {
      directRouteMonitor.onCallEnded(lane, startNs, answered);
    }
  }

  /**
   * Returns the timeout of a call on the reverse channel. It assumes that the reply to a POST is
   * short, and that the reply to a GET may fill one reply part.
   */
  private static Duration reverseCallTimeout(PeerRequest request) {
    byte[] body = request.body();
    int bytes =
        body != null ? body.length : Math.min(request.bytesMax(), Poll.ReplyPart.PART_BYTES_MAX);
    return request
        .policy()
        .processing()
        .plus(REVERSE_CALL_EXTRA_TIMEOUT)
        .plus(LinkLimits.transferTimeAtLowestRate(bytes));
  }

  private CallQueue queueFor(PollLane lane) {
    return lane == PollLane.URGENT ? urgentQueue : routineQueue;
  }

  void updateHandshakeCount(long count) {
    directRouteMonitor.updateHandshakeCount(count);
  }

  /**
   * Records that a direct call from the party has arrived. Returns whether the party should be
   * asked to poll for this node's calls.
   */
  boolean onInboundCall() {
    return directRouteMonitor.onInboundCall() || reverseChannelOpen;
  }

  PeerReply poll(PollLane lane, Poll poll) {
    lastPollNs = System.nanoTime();
    openIfDirectRouteBlocked();
    return queueFor(lane).poll(poll);
  }

  private synchronized void openIfDirectRouteBlocked() {
    if (!reverseChannelOpen && !shutDown && directRouteMonitor.onPoll()) {
      setOpen(true);
      LOG.atInfo()
          .addKeyValue("party", party)
          .log("cannot connect to this party; calls now use the connections that it opens");
      Thread.ofVirtual().name("probe " + party).start(this::probeUntilAnswered);
    }
  }

  private synchronized void setOpen(boolean isOpen) {
    reverseChannelOpen = isOpen;
    urgentQueue.setOpen(isOpen);
    routineQueue.setOpen(isOpen);
  }

  private void probeUntilAnswered() {
    Backoff backoff = new Backoff(PROBE_INTERVAL_MIN, PROBE_INTERVAL_MAX);
    long dueNs = System.nanoTime();
    try {
      while (!shutDown) {
        long nowNs = System.nanoTime();
        if (nowNs - dueNs >= 0 || nowNs - lastPollNs > POLL_OVERDUE_THRESHOLD.toNanos()) {
          if (isDirectRouteWorking()) {
            LOG.atInfo().addKeyValue("party", party).log("can connect to this party again");
            return;
          }
          dueNs = System.nanoTime() + backoff.recordFailureAndGetDelay().toNanos();
        }
        Thread.sleep(PROBE_INTERVAL_MIN);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      setOpen(false);
    }
  }

  /** Sends a heartbeat directly, and returns whether the party's node accepted it. */
  private boolean isDirectRouteWorking() {
    try {
      int status =
          sendDirect(PollLane.URGENT, PeerRequest.post(Call.URGENT, new byte[0])).reply().status();
      return status != HTTP_NOT_FOUND && status != HTTP_CERTIFICATE_REFUSED;
    } catch (IOException e) {
      return false;
    }
  }

  synchronized void shutDown() {
    shutDown = true;
    urgentQueue.shutDown();
    routineQueue.shutDown();
  }
}
