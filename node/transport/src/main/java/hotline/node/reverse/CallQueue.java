package hotline.node.reverse;

import hotline.node.peer.HttpDate;
import hotline.node.peer.HttpReply;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds this node's calls to one party, in one lane of the reverse channel, until that party
 * fetches them by polling.
 *
 * <p>Each poll fetches one call. The number of calls, the number of polls, the size of a reply and
 * every wait are bounded. This class is thread-safe.
 */
final class CallQueue {
  static final int PENDING_CALLS_MAX = 64;

  private final PollLane lane;
  private final InstantSource clock;

  /**
   * The unfinished calls, oldest first. Like all other mutable state, the list is guarded by this
   * object's monitor.
   */
  private final List<PendingCall> pendingCalls = new ArrayList<>();

  /** The party's polls that are being held open until there is a call to deliver, oldest first. */
  private final Deque<HeldPoll> heldPolls = new ArrayDeque<>();

  /**
   * The next call ID. It starts at a random value, so that a reply from before a restart matches no
   * call.
   */
  private long nextCallId = ThreadLocalRandom.current().nextLong(1L << 40);

  private boolean open;

  /** Thrown for a call that was not sent, because the channel is closed. */
  static final class ClosedException extends IOException {
    private static final long serialVersionUID = 1;

    ClosedException() {
      super("the reverse channel is closed");
    }
  }

  private static final class PendingCall {
    final long id;
    final PeerRequest request;
    final Duration timeout;
    final ByteArrayOutputStream receivedReplyBytes = new ByteArrayOutputStream();
    long deadlineNs;
    @Nullable Poll fetchedByPoll;
    @Nullable HttpReply reply;
    @Nullable String failureMessage;

    PendingCall(long id, PeerRequest request, Duration timeout) {
      this.timeout = timeout;
      this.id = id;
      this.request = request;
      extendDeadline();
    }

    /**
     * Returns the maximum size of this call's reply, in bytes. It is one byte more than the caller
     * accepts, so that the caller can detect a reply that is too long.
     */
    int replyBytesMax() {
      return request.bytesMax() + 1;
    }

    void extendDeadline() {
      deadlineNs = System.nanoTime() + timeout.toNanos();
    }
  }

  private static final class HeldPoll {
    final Poll poll;
    @Nullable PeerReply answer;

    HeldPoll(Poll poll) {
      this.poll = poll;
    }
  }

  CallQueue(PollLane lane, InstantSource clock) {
    this.lane = lane;
    this.clock = clock;
  }

  /**
   * Opens or closes the queue. A closed queue delivers no more calls, but calls that the party has
   * already fetched can still receive their replies.
   */
  synchronized void setOpen(boolean open) {
    this.open = open;
    notifyAll();
  }

  /** Closes the queue and fails all calls. */
  synchronized void shutDown() {
    pendingCalls.forEach(call -> call.failureMessage = "this node is stopping");
    setOpen(false);
  }

  /**
   * Queues a call and waits for its reply.
   *
   * @param timeout how long to wait for the first part of the reply, and for each further part
   * @throws ClosedException if the call has not been sent
   * @throws IOException if there is no reply in time; the call may have been executed
   */
  synchronized HttpReply sendAndAwaitReply(PeerRequest request, Duration timeout)
      throws IOException {
    if (pendingCalls.size() >= PENDING_CALLS_MAX) {
      throw new IOException("too many calls are waiting for the reverse channel");
    }
    PendingCall call = new PendingCall(nextCallId++, request, timeout);
    pendingCalls.add(call);
    try {
      dispatchCallsToPolls();
      while (call.reply == null) {
        if (call.failureMessage != null) {
          throw new IOException(call.failureMessage);
        }
        if (!open && call.fetchedByPoll == null) {
          throw new ClosedException();
        }
        if (!awaitChange(call.deadlineNs)) {
          throw new IOException("no answer within " + timeout.toSeconds() + " s");
        }
      }
      return call.reply;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      pendingCalls.remove(call);
    }
  }

  /**
   * Handles a poll from the party. Any reply part in the poll is added to the reply of an earlier
   * call. Unless more parts are expected, the poll is then answered with the next queued call, if
   * one arrives in time.
   */
  synchronized PeerReply poll(Poll poll) {
    if (poll.reply().isPresent() && acceptReplyPart(poll.reply().get())) {
      return PeerReply.empty(Poll.STATUS_SEND_NEXT_PART);
    }
    HeldPoll held =
        new HeldPoll(new Poll(poll.node(), poll.generation(), poll.waits(), Optional.empty()));
    releaseSupersededPolls(poll);
    if (heldPolls.size() >= lane.concurrentPollsMax()) {
      heldPolls.removeFirst().answer = PeerReply.empty(Poll.STATUS_NO_CALL);
    }
    heldPolls.addLast(held);
    try {
      dispatchCallsToPolls();
      long deadlineNs = System.nanoTime() + (poll.waits() ? lane.holdTime().toNanos() : 0);
      boolean inTime = true;
      while (held.answer == null && open && inTime) {
        inTime = awaitChange(deadlineNs);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      heldPolls.remove(held);
    }
    return held.answer != null
        ? held.answer
        : PeerReply.empty(open ? Poll.STATUS_NO_CALL : Poll.STATUS_CHANNEL_NOT_NEEDED);
  }

  /**
   * Appends a received part to the reply of the call to which it belongs, and returns whether
   * another part is expected.
   */
  private boolean acceptReplyPart(Poll.ReplyPart part) {
    PendingCall call =
        pendingCalls.stream()
            .filter(each -> each.id == part.callId() && each.fetchedByPoll != null)
            .filter(each -> each.reply == null && each.failureMessage == null)
            .findFirst()
            .orElse(null);
    if (call == null) {
      return false;
    }
    int remainingBytes = call.replyBytesMax() - call.receivedReplyBytes.size();
    // Require a minimum size, because each part extends the deadline. Tiny parts could otherwise
    // keep the caller waiting almost indefinitely.
    boolean hasValidSize = part.last() || part.bytes().length >= Poll.ReplyPart.PART_BYTES_MIN;
    if (part.offset() != call.receivedReplyBytes.size()
        || part.bytes().length > remainingBytes
        || !hasValidSize) {
      call.failureMessage = "the reply on the reverse channel is malformed";
      return false;
    }
    call.receivedReplyBytes.writeBytes(part.bytes());
    call.extendDeadline();
    if (part.last()) {
      call.reply =
          new HttpReply(part.status(), part.headers(), call.receivedReplyBytes.toByteArray(), true);
    }
    return !part.last();
  }

  /**
   * Ends the polls that {@code newestPoll} supersedes, because they may have lost their
   * connections. The calls that such polls fetched are queued again, which is safe because every
   * peer call is idempotent. A call whose reply has begun to arrive fails instead.
   */
  private void releaseSupersededPolls(Poll newestPoll) {
    for (HeldPoll held : List.copyOf(heldPolls)) {
      if (newestPoll.supersedes(held.poll)) {
        heldPolls.remove(held);
        held.answer = PeerReply.empty(Poll.STATUS_NO_CALL);
      }
    }
    for (PendingCall call : pendingCalls) {
      if (call.reply != null
          || call.fetchedByPoll == null
          || !newestPoll.supersedes(call.fetchedByPoll)) {
        continue;
      }
      if (call.receivedReplyBytes.size() == 0) {
        call.fetchedByPoll = null;
      } else {
        call.failureMessage = "the connection of the reverse channel was lost";
      }
    }
  }

  /**
   * Answers the waiting polls with the queued calls, oldest first, and wakes all waiting threads.
   */
  private void dispatchCallsToPolls() {
    for (PendingCall call : pendingCalls) {
      if (open
          && call.fetchedByPoll == null
          && call.failureMessage == null
          && !heldPolls.isEmpty()) {
        HeldPoll held = heldPolls.removeFirst();
        PeerRequest request = call.request;
        Map<String, String> headers = new HashMap<>(request.headers());
        headers.put(HttpDate.HEADER_NAME, HttpDate.format(clock.instant()));
        CarriedCall carried =
            new CarriedCall(
                call.id,
                request.path(),
                headers,
                Optional.ofNullable(request.body()),
                call.replyBytesMax(),
                heldPolls.isEmpty());
        held.answer =
            new PeerReply(Poll.STATUS_CALL_DELIVERED, "application/cbor", carried.encode());
        call.fetchedByPoll = held.poll;
      }
    }
    notifyAll();
  }

  /**
   * Waits until the queue changes or the deadline passes. Returns false if the deadline had already
   * passed before the wait.
   */
  private boolean awaitChange(long deadlineNs) throws InterruptedException {
    long leftNs = deadlineNs - System.nanoTime();
    TimeUnit.NANOSECONDS.timedWait(this, leftNs);
    return leftNs > 0;
  }
}
