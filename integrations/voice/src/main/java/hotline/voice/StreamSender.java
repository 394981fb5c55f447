package hotline.voice;

import hotline.api.view.CallViews.EndReason;
import hotline.voice.stream.VoiceBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * Sends this party's audio to one other party, one batch at a time. The audio that is captured
 * while a request is in flight forms the next batch, so a fast link adds no delay and a slow link
 * is never overloaded.
 *
 * <p>While an outgoing call is ringing, the sender probes whether the other node can be reached. A
 * call that has ended may still have speech to send. That speech is sent whenever no newer call has
 * speech waiting.
 *
 * <p>This class is thread-safe.
 */
final class StreamSender {
  static final int STATUS_OK = 200;
  static final int STATUS_NOT_FOUND = 404;
  static final int STATUS_GONE = 410;
  static final int STATUS_INVALID = 422;
  static final int STATUS_RETRY_LATER = 503;

  private static final Duration IDLE_DELAY = Duration.ofMinutes(1);

  /**
   * The shortest average interval between batches. It is less than the 20 ms duration of an audio
   * packet, so it does not delay one person's speech.
   */
  private static final Duration BATCH_INTERVAL_MIN = Duration.ofMillis(15);

  /**
   * How far the sender may run ahead of the rate that {@link #BATCH_INTERVAL_MIN} sets. Without
   * this allowance, sending a receipt or a playback report would delay the next audio packet, and
   * the listener would need a larger jitter buffer.
   */
  private static final Duration BURST_ALLOWANCE = BATCH_INTERVAL_MIN.multipliedBy(4);

  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

  private final CallHost host;
  private final String party;
  private final CallHost.Task task;

  /**
   * The calls that may still have audio to send, or for which the other node must still be probed,
   * newest first.
   */
  private final Deque<ActiveCall> activeCalls = new ConcurrentLinkedDeque<>();

  // Only the sending task's thread accesses the following fields.
  private long nextBatchNs;
  private @Nullable TrackedCall probedCall;
  private long nextProbeNs;

  private record ActiveCall(TrackedCall call, BatchPacer pacer) {}

  StreamSender(CallHost host, String party) {
    this.host = host;
    this.party = party;
    nextBatchNs = host.nanoTime();
    task = host.startTask("voice to " + party, this::runIteration);
  }

  /**
   * Starts sending for a call, with priority over all earlier calls. The sender probes the other
   * node while the call is ringing, and sends audio once it is answered.
   */
  void addCall(TrackedCall call) {
    activeCalls.removeIf(each -> each.call().equals(call));
    activeCalls.addFirst(new ActiveCall(call, new BatchPacer()));
    task.wake();
  }

  void wake() {
    task.wake();
  }

  void stop() {
    task.stop();
  }

  private Duration runIteration() {
    activeCalls.removeIf(each -> each.call().isFinished());
    Duration delay = IDLE_DELAY;
    for (ActiveCall each : activeCalls) {
      Conversation conversation = each.call().conversation().orElse(null);
      if (conversation == null) {
        if (each.call().needsProbe()) {
          probeIfDue(each.call());
          delay = timeUntil(nextProbeNs);
        }
      } else if (conversation.hasUnsentItems()) {
        sendIfDue(each, conversation);
        return timeUntil(nextBatchNs);
      }
    }
    return delay;
  }

  private Duration timeUntil(long timeNs) {
    return Duration.ofNanos(Math.max(0, timeNs - host.nanoTime()));
  }

  /**
   * Tests whether audio would reach the other node, by posting an empty batch. The node responds
   * with 422. Any other status but 404, such as that of a busy node, is inconclusive.
   */
  private void probeIfDue(TrackedCall call) {
    if (call.equals(probedCall) && nextProbeNs - host.nanoTime() > 0) {
      return;
    }
    try {
      call.setProbeResult(
          switch (host.post(party, new byte[0]).status()) {
            case STATUS_INVALID -> TrackedCall.ProbeResult.REACHED;
            case STATUS_NOT_FOUND -> TrackedCall.ProbeResult.UNREACHABLE;
            default -> TrackedCall.ProbeResult.PENDING;
          });
    } catch (IOException e) {
      call.setProbeResult(TrackedCall.ProbeResult.UNREACHABLE);
    }
    probedCall = call;
    nextProbeNs = host.nanoTime() + PROBE_INTERVAL.toNanos();
  }

  private void sendIfDue(ActiveCall active, Conversation conversation) {
    long startNs = host.nanoTime();
    if (nextBatchNs - startNs > 0) {
      return;
    }
    Optional<VoiceBatch> batch = conversation.nextBatch(active.pacer().batchBytes());
    if (batch.isEmpty() || sendBatch(active, conversation, batch.get())) {
      long unusedNs = Math.min(startNs - nextBatchNs, BURST_ALLOWANCE.toNanos());
      nextBatchNs = startNs - unusedNs + BATCH_INTERVAL_MIN.toNanos();
    } else {
      active.pacer().recordFailure();
      nextBatchNs = host.nanoTime() + RETRY_DELAY.toNanos();
    }
  }

  /** Sends a batch, and returns whether the other node has accepted it. */
  private boolean sendBatch(ActiveCall active, Conversation conversation, VoiceBatch batch) {
    long startNs = host.nanoTime();
    CallHost.Response response;
    try {
      response = host.post(party, batch.encode());
    } catch (IOException e) {
      return false;
    }
    if (response.status() == STATUS_OK && response.body().length == Long.BYTES) {
      Duration elapsed = Duration.ofNanos(host.nanoTime() - startNs);
      Duration backlog =
          conversation.acknowledge(ByteBuffer.wrap(response.body()).getLong(), elapsed);
      if (active.pacer().recordExchangeAndCheckTooSlow(batch.items().length, elapsed, backlog)) {
        conversation.abort(EndReason.SLOW_LINK);
      }
      return true;
    }
    switch (response.status()) {
      case STATUS_NOT_FOUND, STATUS_GONE -> conversation.abort(EndReason.CONNECTION_LOST);
      case STATUS_INVALID -> conversation.abort(EndReason.INVALID_STREAM);
      default -> {}
    }
    return false;
  }
}
