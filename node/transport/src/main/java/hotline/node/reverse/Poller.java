package hotline.node.reverse;

import hotline.node.base.Backoff;
import hotline.node.peer.HttpReply;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls a party that cannot connect to this node for the calls of one lane, executes those calls
 * and sends back the replies.
 *
 * <p>Each worker thread has one poll or one call in progress. Workers are added while calls keep
 * all of them busy, up to the lane's limit, and the extra workers end when they are idle again. All
 * workers end when the party no longer needs the reverse channel, or does not support it.
 *
 * <p>This class is thread-safe.
 */
final class Poller {
  private static final Logger LOG = LoggerFactory.getLogger(Poller.class);

  /**
   * The minimum number of workers, so that one can execute a call while another waits for the next.
   */
  private static final int RETAINED_WORKERS_MIN = 2;

  /**
   * The minimum time between two polls that return no call. It prevents a worker from polling in a
   * tight loop if the other party answers every poll at once.
   */
  private static final Duration EMPTY_POLL_INTERVAL_MIN = Duration.ofMillis(100);

  private static final int HTTP_TOO_MANY_REQUESTS = 429;
  private static final int HTTP_SERVER_ERROR = 500;

  /** Sends a poll over this lane's own connections. */
  interface PollSender {
    HttpReply send(byte[] poll) throws IOException;
  }

  private final String node;
  private final PollLane lane;
  private final PollSender pollSender;
  private final Function<CarriedCall, HttpReply> callHandler;

  /** The number of running workers. This object's monitor guards it and the fields below. */
  private int workerCount;

  /** The number of workers whose first poll has not been answered yet. */
  private int connectingWorkerCount;

  private long pollGeneration;
  private boolean closed;

  /**
   * Creates a poller without starting any workers.
   *
   * @param firstGeneration the initial {@link Poll#generation}, which should be higher after each
   *     restart of the node
   */
  Poller(
      String node,
      PollLane lane,
      long firstGeneration,
      PollSender pollSender,
      Function<CarriedCall, HttpReply> callHandler) {
    this.node = node;
    this.lane = lane;
    this.pollGeneration = firstGeneration;
    this.pollSender = pollSender;
    this.callHandler = callHandler;
  }

  /** Starts polling, unless it is already in progress. */
  synchronized void start() {
    while (!closed && workerCount < lane.initialPollCount()) {
      addWorker();
    }
  }

  /** Lets each worker end after its current poll or call. */
  synchronized void close() {
    closed = true;
  }

  synchronized int workerCount() {
    return workerCount;
  }

  /**
   * Adds a worker unless another is still connecting, because handshakes are expensive on a slow
   * link.
   */
  private synchronized void addWorkerIfAllowed() {
    if (!closed && connectingWorkerCount == 0 && workerCount < lane.concurrentPollsMax()) {
      addWorker();
    }
  }

  private void addWorker() {
    // Urgent polls use platform threads, because virtual threads wait for each other when all cores
    // are busy.
    Thread.Builder thread =
        lane == PollLane.URGENT ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
    thread.name("poll " + lane.path()).start(new Worker());
    workerCount++;
    connectingWorkerCount++;
  }

  private final class Worker implements Runnable {
    private final Backoff backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2));

    /**
     * Whether this worker's connection is established. The poller's monitor guards this field and
     * {@link #ended}.
     */
    private boolean connected;

    private boolean ended;
    private long lastSentPollGeneration;

    @Override
    public void run() {
      try {
        while (isRunning()) {
          try {
            pollAndExecuteCalls();
          } catch (IOException e) {
            LOG.atDebug().setCause(e).log("a poll failed");
            onPollFailed();
          } catch (RuntimeException e) {
            LOG.atError().setCause(e).log("a carried call failed");
            onPollFailed();
          }
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      } finally {
        stopWorker();
      }
    }

    /**
     * Sends a poll and executes the call that it returns, if any. Each reply is sent in a further
     * poll, and this repeats for as long as those polls return calls.
     */
    private void pollAndExecuteCalls() throws IOException, InterruptedException {
      long startNs = System.nanoTime();
      boolean holdOpen = isConnected();
      HttpReply answer = sendPoll(holdOpen, Optional.empty());
      setConnected(true);
      while (answer.status() == Poll.STATUS_CALL_DELIVERED && isRunning()) {
        CarriedCall call =
            CarriedCall.decode(answer.body())
                .orElseThrow(() -> new ProtocolException("the carried call is malformed"));
        backoff.reset();
        if (call.lastPoll()) {
          addWorkerIfAllowed();
        }
        answer = sendReply(call, callHandler.apply(call));
      }
      if (answer.status() == HTTP_TOO_MANY_REQUESTS || answer.status() >= HTTP_SERVER_ERROR) {
        throw new IOException("the poll was answered with " + answer.status());
      }
      backoff.reset();
      if (answer.status() != Poll.STATUS_NO_CALL) {
        stopWorker();
      } else if (holdOpen) {
        stopIfTooManyWorkers();
        Thread.sleep(EMPTY_POLL_INTERVAL_MIN.minusNanos(System.nanoTime() - startNs));
      }
    }

    /**
     * Sends the reply to a call in parts, each in its own poll. Returns the response to the last
     * poll that was sent.
     */
    private HttpReply sendReply(CarriedCall call, HttpReply reply) throws IOException {
      int length = Math.min(reply.body().length, call.replyBytesMax());
      for (int offset = 0; ; offset += Poll.ReplyPart.PART_BYTES_MAX) {
        int end = Math.min(length, offset + Poll.ReplyPart.PART_BYTES_MAX);
        byte[] bytes = Arrays.copyOfRange(reply.body(), offset, end);
        Poll.ReplyPart part =
            new Poll.ReplyPart(
                call.id(), reply.status(), reply.headers(), offset, bytes, end == length);
        HttpReply answer = sendPoll(true, Optional.of(part));
        if (part.last() || answer.status() != Poll.STATUS_SEND_NEXT_PART) {
          return answer;
        }
      }
    }

    private HttpReply sendPoll(boolean holdOpen, Optional<Poll.ReplyPart> part) throws IOException {
      synchronized (Poller.this) {
        lastSentPollGeneration = pollGeneration;
      }
      return pollSender.send(new Poll(node, lastSentPollGeneration, holdOpen, part).encode());
    }

    private void onPollFailed() throws InterruptedException {
      synchronized (Poller.this) {
        // If several workers fail at the same time, the generation increases only once.
        pollGeneration = Math.max(pollGeneration, lastSentPollGeneration + 1);
        setConnected(false);
        stopIfTooManyWorkers();
      }
      Thread.sleep(backoff.recordFailureAndGetDelay());
    }

    private boolean isRunning() {
      synchronized (Poller.this) {
        return !closed && !ended;
      }
    }

    private boolean isConnected() {
      synchronized (Poller.this) {
        return connected;
      }
    }

    private void setConnected(boolean value) {
      synchronized (Poller.this) {
        if (connected != value) {
          connected = value;
          connectingWorkerCount += value ? -1 : 1;
        }
      }
    }

    private void stopIfTooManyWorkers() {
      synchronized (Poller.this) {
        if (workerCount > Math.max(RETAINED_WORKERS_MIN, lane.initialPollCount())) {
          stopWorker();
        }
      }
    }

    private void stopWorker() {
      synchronized (Poller.this) {
        if (!ended) {
          setConnected(true);
          ended = true;
          workerCount--;
        }
      }
    }
  }
}
