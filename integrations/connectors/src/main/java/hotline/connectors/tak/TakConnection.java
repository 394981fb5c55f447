package hotline.connectors.tak;

import hotline.api.view.LineMode;
import hotline.connectors.spi.AirTrack;
import hotline.connectors.spi.ConnectorException;
import hotline.connectors.spi.SkipReason;
import hotline.connectors.spi.TrackRelay;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to the TAK server, from the attempt to open it until it fails.
 *
 * <p>One thread reads and one writes. The thread that calls {@link #run} supervises both, and
 * closes the socket if no event arrives or a write makes no progress. An open socket does not prove
 * that the server has accepted the client, so the connection counts as established only when the
 * first event has arrived.
 *
 * <p>The server reads its input in order, so its response to a ping confirms all items that were
 * sent before that ping. The {@link TakOutbox} uses this to find an item that the server rejects.
 *
 * <p>This class is thread-safe.
 */
final class TakConnection {
  private static final Logger LOG = LoggerFactory.getLogger(TakConnection.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final int UNANSWERED_PINGS_MAX = 64;
  private static final int BATCHES_PER_PING_MAX = 16;

  /**
   * How long each of the first pings may remain unanswered. Items wait for the response, because a
   * connection that an item ends before then would look like a rejected certificate.
   */
  private static final Duration OPENING_PING_TIMEOUT = Duration.ofSeconds(1);

  private static final int OPENING_PINGS_MAX = 2;

  /**
   * The maximum number of additional pings that are sent to confirm that the TAK server has read a
   * test message or an item. A response does not identify its ping, so each response is matched to
   * the oldest unanswered ping. If the server has ignored an earlier ping, the matching is off by
   * one, and a further ping is needed for the confirmation.
   */
  private static final int EXTRA_PINGS_MAX = 3;

  private static final Duration EXTRA_PING_INTERVAL = Duration.ofSeconds(1);

  /**
   * The input rate above which reading pauses, so that excessive input cannot occupy a processor
   * core.
   */
  private static final int READ_BYTES_PER_SECOND_MAX = 4 << 20;

  /**
   * The time limits of a connection.
   *
   * @param ping the time without input after which the server is pinged
   * @param silence the time without input, or the duration of one write, after which the connection
   *     is closed
   * @param retry the first delay before a new connection; it doubles up to eight times this value
   */
  record Timeouts(Duration ping, Duration silence, Duration retry) {
    static final Timeouts DEFAULT =
        new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(25), Duration.ofSeconds(2));
  }

  /** Receives notifications of activity on the connection to the TAK server. */
  interface Listener {
    /**
     * Called when the first event arrives from the server, and then at most once a second while
     * events continue to arrive.
     */
    void onServerResponding();

    /** Called after the events for one shape or emergency have been written to the socket. */
    void onItemWritten();
  }

  private final TakSettings settings;
  private final Timeouts timeouts;
  private final InstantSource clock;
  private final LineMode nodeMode;
  private final CotEvents eventEncoder;
  private final TakOutbox outbox;
  private final TrackRelay trackRelay;
  private final Listener listener;
  private final Socket tcpSocket = new Socket();
  private final CotParser parser;
  private final CompletableFuture<Sentence> failureReasonFuture = new CompletableFuture<>();
  private final AtomicReference<@Nullable TestMessage> pendingTestMessage = new AtomicReference<>();
  private final BlockingQueue<CompletableFuture<Boolean>> unansweredPings =
      new ArrayBlockingQueue<>(UNANSWERED_PINGS_MAX);
  private volatile @Nullable Thread writerThread;
  private volatile boolean established;
  private volatile boolean pingAnswered;
  private volatile long lastEventReceivedAtNs = System.nanoTime();
  private volatile long lastWriterActivityAtNs = System.nanoTime();
  private long listenerLastNotifiedAtNs;

  // Only the writing thread uses the following fields.
  private long lastBatchNumber;
  private int batchesSincePing;

  /** A test message, and the future that completes when the server has read it. */
  private record TestMessage(String text, CompletableFuture<Boolean> answered) {}

  TakConnection(
      TakSettings settings,
      Timeouts timeouts,
      InstantSource clock,
      LineMode nodeMode,
      CotEvents eventEncoder,
      TakOutbox outbox,
      TrackRelay trackRelay,
      Listener listener) {
    this.settings = settings;
    this.timeouts = timeouts;
    this.clock = clock;
    this.nodeMode = nodeMode;
    this.eventEncoder = eventEncoder;
    this.parser = new CotParser(eventEncoder.pingUid());
    this.outbox = outbox;
    this.trackRelay = trackRelay;
    this.listener = listener;
  }

  /**
   * Opens the connection, and blocks until it has failed and its threads have ended. Returns the
   * reason for the failure.
   */
  Sentence run() throws InterruptedException {
    Thread reader = startThread("tak-reader", this::connectAndRead);
    try {
      while (!reader.join(POLL_INTERVAL)) {
        long nowNs = System.nanoTime();
        long silenceNs = timeouts.silence().toNanos();
        if (nowNs - lastEventReceivedAtNs > silenceNs
            || nowNs - lastWriterActivityAtNs > silenceNs) {
          closeWithFailure(Sentence.of("tak.problem.silent"));
        }
      }
    } finally {
      close();
    }
    Thread startedWriter = writerThread;
    if (startedWriter != null) {
      startedWriter.join();
    }
    return failureReasonFuture.join();
  }

  boolean isEstablished() {
    return established && !failureReasonFuture.isDone();
  }

  /** Returns why the connection has failed. */
  Sentence failureReason() {
    return failureReasonFuture.getNow(Sentence.of("tak.problem.closed"));
  }

  boolean wasEstablished() {
    return established;
  }

  /** Returns whether the server has answered a ping, and can therefore confirm items. */
  boolean hasAnsweredPing() {
    return pingAnswered;
  }

  /** Wakes the writing thread, so that it sends any due events at once. */
  void wakeWriterThread() {
    Thread current = writerThread;
    if (current != null) {
      LockSupport.unpark(current);
    }
  }

  /**
   * Sends a test chat message, followed by a ping. The server reads its input in order, so its
   * response to the ping shows that it has read the chat message.
   *
   * @return a future that yields true when the server has answered, or false if the connection
   *     fails first
   */
  CompletableFuture<Boolean> sendTestMessage(String text) {
    TestMessage testMessage = new TestMessage(text, new CompletableFuture<>());
    pendingTestMessage.set(testMessage);
    wakeWriterThread();
    return testMessage
        .answered()
        .applyToEither(failureReasonFuture.thenApply(_ -> false), answered -> answered);
  }

  void close() {
    closeWithFailure(Sentence.of("tak.problem.closed"));
  }

  private void closeWithFailure(Sentence reason) {
    failureReasonFuture.complete(reason);
    try {
      tcpSocket.close();
    } catch (IOException e) {
      LOG.debug("the connection to the TAK server did not close cleanly", e);
    }
    wakeWriterThread();
  }

  @FunctionalInterface
  private interface Task {
    void run() throws IOException, ConnectorException;
  }

  /**
   * Starts a thread that runs the task, and closes the connection when the task returns or fails.
   */
  private Thread startThread(String name, Task task) {
    Runnable guarded =
        () -> {
          try {
            task.run();
          } catch (ConnectorException e) {
            closeWithFailure(e.problem());
          } catch (IOException _) {
            // An IOException means that the connection has been closed, which the finally block
            // reports.
          } catch (RuntimeException | LinkageError e) {
            LOG.atError().setCause(e).log("the connection to the TAK server failed");
            closeWithFailure(Sentence.of("tak.problem.fault"));
          } finally {
            // With TLS 1.3, a server rejects a client's certificate only after the handshake. A
            // connection that closes before the first event is therefore reported as a failed
            // handshake.
            closeWithFailure(
                Sentence.of(established ? "tak.problem.closed" : "tak.problem.handshake"));
          }
        };
    return Thread.ofPlatform().daemon().name(name).start(guarded);
  }

  private void connectAndRead() throws IOException, ConnectorException {
    SSLSocket socket = TakSocket.connect(tcpSocket, settings, clock.instant());
    writerThread = startThread("tak-writer", () -> runWriteLoop(socket.getOutputStream()));
    InputStream in = socket.getInputStream();
    CotFramer framer = new CotFramer(this::onEvent, trackRelay::reportSkipped);
    byte[] chunk = new byte[16_384];
    long secondStartNs = System.nanoTime();
    long bytesInSecond = 0;
    for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
      framer.accept(chunk, length);
      bytesInSecond += length;
      if (bytesInSecond >= READ_BYTES_PER_SECOND_MAX) {
        LockSupport.parkNanos(secondStartNs + 1_000_000_000L - System.nanoTime());
        secondStartNs = System.nanoTime();
        bytesInSecond = 0;
      }
    }
  }

  private void onEvent(String event) {
    CotParser.Result result = parser.parse(event, clock.instant(), nodeMode);
    if (!result.equals(new CotParser.Skipped(SkipReason.MALFORMED))) {
      recordContact();
    }
    switch (result) {
      case CotParser.Track(AirTrack track) -> trackRelay.reportTrack(track);
      case CotParser.Skipped(SkipReason reason) -> trackRelay.reportSkipped(reason);
      case CotParser.Control(boolean answersPing) -> {
        CompletableFuture<Boolean> oldest = answersPing ? unansweredPings.poll() : null;
        if (oldest != null) {
          pingAnswered = true;
          oldest.complete(true);
          wakeWriterThread();
        }
      }
    }
  }

  private void recordContact() {
    long nowNs = System.nanoTime();
    lastEventReceivedAtNs = nowNs;
    boolean first = !established;
    established = true;
    if (first) {
      trackRelay.reportConnected();
      wakeWriterThread();
    }
    if (first || nowNs - listenerLastNotifiedAtNs >= 1_000_000_000L) {
      listenerLastNotifiedAtNs = nowNs;
      listener.onServerResponding();
    }
  }

  private void runWriteLoop(OutputStream out) throws IOException {
    long lastPingNs = pingUntilEstablished(out);
    // The introduction precedes every item, but follows the first ping. OpenTAKServer sends no
    // traffic to a client that introduces itself before the server has set up the connection.
    out.write(eventEncoder.encodeIntroduction(nodeMode, clock.instant()));
    CompletableFuture<Boolean> awaitedPing = CompletableFuture.completedFuture(true);
    int extraPingsLeft = 0;
    while (!failureReasonFuture.isDone()) {
      long nowNs = System.nanoTime();
      lastWriterActivityAtNs = nowNs;
      TestMessage testMessage = pendingTestMessage.getAndSet(null);
      if (testMessage != null) {
        out.write(
            eventEncoder.encodeChat(
                UUID.randomUUID().toString(), testMessage.text(), nodeMode, clock.instant()));
        lastPingNs = sendPing(out, testMessage.answered());
        awaitedPing = testMessage.answered();
        extraPingsLeft = EXTRA_PINGS_MAX;
      } else if (!awaitedPing.isDone()
          && extraPingsLeft > 0
          && nowNs - lastPingNs >= EXTRA_PING_INTERVAL.toNanos()) {
        extraPingsLeft--;
        lastPingNs = sendPing(out, new CompletableFuture<>());
      } else if (Math.min(nowNs - lastEventReceivedAtNs, nowNs - lastPingNs)
          >= timeouts.ping().toNanos()) {
        lastPingNs = sendPing(out, new CompletableFuture<>());
      }
      Optional<TakOutbox.Batch> batch = outbox.takeNext(clock.instant(), nowNs);
      if (batch.isPresent()) {
        write(out, batch.get());
      }
      boolean needsPing =
          batch
              .map(each -> each.needsPing() || batchesSincePing >= BATCHES_PER_PING_MAX)
              .orElse(batchesSincePing > 0);
      if (needsPing && unansweredPings.size() < UNANSWERED_PINGS_MAX / 2) {
        awaitedPing = new CompletableFuture<>();
        lastPingNs = sendPing(out, awaitedPing);
        extraPingsLeft = EXTRA_PINGS_MAX;
      }
      if (batch.isEmpty()) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  /** Pings the server, waits briefly for its first event, and returns the time of the last ping. */
  private long pingUntilEstablished(OutputStream out) throws IOException {
    long lastPingNs;
    int pings = 0;
    do {
      lastPingNs = sendPing(out, new CompletableFuture<>());
      long deadlineNs = lastPingNs + OPENING_PING_TIMEOUT.toNanos();
      while (!established && !failureReasonFuture.isDone() && System.nanoTime() - deadlineNs < 0) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    } while (!established && ++pings < OPENING_PINGS_MAX);
    return lastPingNs;
  }

  private void write(OutputStream out, TakOutbox.Batch batch) throws IOException {
    for (byte[] event : batch.events()) {
      out.write(event);
    }
    lastBatchNumber = batch.number();
    batchesSincePing++;
    batch.onWritten().run();
    listener.onItemWritten();
  }

  /** Sends a ping, and returns the time at which it did so. */
  private long sendPing(OutputStream out, CompletableFuture<Boolean> answered) throws IOException {
    // If the queue of unanswered pings is full, the server is not answering pings. No connection
    // test could succeed anyway, so this ping need not be tracked.
    long confirmedBatchNumber = lastBatchNumber;
    var _ = answered.thenRun(() -> outbox.confirmThrough(confirmedBatchNumber));
    var _ = unansweredPings.offer(answered);
    batchesSincePing = 0;
    out.write(eventEncoder.encodePing(nodeMode, clock.instant()));
    return System.nanoTime();
  }
}
