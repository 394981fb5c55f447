package hotline.connectors.tak;

import hotline.api.view.LineMode;
import hotline.api.view.Views;
import hotline.connectors.picture.ExportText;
import hotline.connectors.spi.Connector;
import hotline.connectors.spi.ConnectorContext;
import hotline.connectors.spi.ConnectorException;
import hotline.connectors.spi.ConnectorHealth;
import hotline.connectors.spi.ConnectorHost;
import hotline.connectors.spi.StateFile;
import hotline.connectors.spi.TrackRelay;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the connection to a TAK server, and the shapes and emergencies that are sent to it.
 *
 * <p>Emergencies and shapes are polled on separate threads, so that computing many shapes never
 * delays an emergency. Before an item is sent, its identity is persisted, so that it can still be
 * withdrawn if it ends while the node is down. If that write fails, the item is still sent, and the
 * connector reports the problem.
 *
 * <p>This class is thread-safe.
 */
final class TakConnector implements Connector {
  private static final Logger LOG = LoggerFactory.getLogger(TakConnector.class);
  private static final Duration TEST_MESSAGE_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The longest interval between two queries of the node. Polling is needed because a flight's
   * airspace volume can expire without the node reporting a change.
   */
  private static final Duration POLL_INTERVAL_MAX = Duration.ofSeconds(2);

  private static final Duration EMERGENCY_POLL_INTERVAL_MIN = Duration.ofMillis(100);
  private static final Duration SHAPE_POLL_INTERVAL_MIN = Duration.ofMillis(500);
  private static final int RETRY_BACKOFF_FACTOR_MAX = 8;
  private static final int SUSPECTED_EMERGENCY_RETRY_DIVISOR = 8;

  /**
   * The contents of the state file: the shapes and emergencies that TAK clients may still be
   * showing.
   */
  record Stored(Set<TakItem.Identity> possiblyShown) {
    Stored {
      possiblyShown.forEach(Objects::requireNonNull);
    }
  }

  private final TakSettings settings;
  private final TakConnection.Timeouts timeouts;
  private final ConnectorHost host;
  private final ConnectorHealth health;
  private final TrackRelay trackRelay;
  private final StateFile<Stored> stateFile;
  private final LineMode nodeMode;
  private final String ownParty;
  private final CotEvents eventEncoder;
  private final TakPicture mapItemSource;
  private final TakOutbox outbox;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * The current problems other than connection failures, keyed by the component that reported them.
   */
  private final Map<String, Sentence> problemsByComponent = new ConcurrentHashMap<>();

  /**
   * The lock that is held while shapes or emergencies are written to the state file and passed to
   * the outbox, so that both happen atomically. It also guards {@link #itemsInStateFile}.
   */
  private final Lock stateFileAndOutboxLock = new ReentrantLock();

  private Set<TakItem.Identity> itemsInStateFile;
  private volatile List<String> undrawnFlights = List.of();

  /** The latest connection to the TAK server. It may be not yet open, open, or already failed. */
  private volatile TakConnection connection;

  TakConnector(TakSettings settings, ConnectorContext context, TakConnection.Timeouts timeouts) {
    this.settings = settings;
    this.timeouts = timeouts;
    host = context.host();
    health = context.health();
    trackRelay = host.trackRelays().apply(context.name());
    stateFile = new StateFile<>(context.stateFile(), Stored.class);
    Views.Line line = host.api().line();
    nodeMode = line.mode();
    ownParty = line.party();
    eventEncoder = new CotEvents(ownParty, settings.position());
    mapItemSource = new TakPicture(host.api(), settings, eventEncoder);
    itemsInStateFile = readItemsFromStateFile();
    outbox = new TakOutbox(eventEncoder, itemsInStateFile);
    connection = newConnection();
  }

  private TakConnection newConnection() {
    return new TakConnection(
        settings,
        timeouts,
        host.clock(),
        nodeMode,
        eventEncoder,
        outbox,
        trackRelay,
        new HealthListener());
  }

  private Set<TakItem.Identity> readItemsFromStateFile() {
    try {
      return stateFile.read().map(Stored::possiblyShown).orElse(Set.of());
    } catch (IOException e) {
      LOG.atError()
          .setCause(e)
          .log("items that were sent to the TAK server before the restart cannot be withdrawn");
      return Set.of();
    }
  }

  @FunctionalInterface
  private interface Task {
    void run() throws InterruptedException;
  }

  @Override
  public void start() {
    startThread("tak-emergencies", () -> pollAndQueueItems(true));
    startThread("tak-shapes", () -> pollAndQueueItems(false));
    startThread("tak-connection", this::connectRepeatedly);
  }

  private static void startThread(String name, Task task) {
    Runnable untilInterrupted =
        () -> {
          try {
            task.run();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        };
    Thread.ofPlatform().daemon().name(name).start(untilInterrupted);
  }

  /** Waits for the given time, and returns false if the connector has been closed. */
  private boolean sleepUnlessClosed(Duration duration) throws InterruptedException {
    return !closed.await(duration.toNanos(), TimeUnit.NANOSECONDS);
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  private void pollAndQueueItems(boolean emergencies) throws InterruptedException {
    String source = emergencies ? "emergencies" : "shapes";
    long seenChanges = -1;
    Duration interval = Duration.ZERO;
    while (sleepUnlessClosed(interval)) {
      seenChanges = host.api().awaitChange(seenChanges, POLL_INTERVAL_MAX.toMillis());
      if (isClosed()) {
        return;
      }
      long startNs = System.nanoTime();
      try {
        TakPicture.Items items =
            emergencies
                ? mapItemSource.currentEmergencies(outbox.uncancelledEmergencies(), nodeMode)
                : mapItemSource.currentShapes(host.clock().instant());
        if (!emergencies) {
          undrawnFlights = items.undrawnFlights();
        }
        persistAndQueueItems(emergencies, items);
        if (items.isComplete()) {
          problemsByComponent.remove(source);
        } else {
          problemsByComponent.put(
              source, Sentence.of("tak.problem.too-many", TakPicture.SHAPES_MAX));
        }
      } catch (RuntimeException | LinkageError e) {
        if (problemsByComponent.put(source, Sentence.of("tak.problem.fault")) == null) {
          LOG.atError().setCause(e).log("the {} for the TAK server cannot be computed", source);
        }
      }
      reportSentItemCounts();
      // Sleeping for four times as long as the computation took limits the computation of shapes to
      // a fifth of one processor core.
      interval =
          emergencies
              ? EMERGENCY_POLL_INTERVAL_MIN
              : SHAPE_POLL_INTERVAL_MIN.plusNanos(4 * (System.nanoTime() - startNs));
    }
  }

  private void persistAndQueueItems(boolean emergencies, TakPicture.Items items) {
    stateFileAndOutboxLock.lock();
    try {
      if (isClosed()) {
        return; // After a reload, a new connector may already be using the state file.
      }
      Set<TakItem.Identity> possiblyShown = outbox.itemsPossiblyShownByClients();
      items.current().forEach(item -> possiblyShown.add(item.identity()));
      if (!possiblyShown.equals(itemsInStateFile)) {
        try {
          stateFile.write(new Stored(possiblyShown));
          itemsInStateFile = possiblyShown;
          problemsByComponent.remove("disk");
        } catch (IOException _) {
          problemsByComponent.put("disk", Sentence.of("tak.problem.disk"));
        }
      }
      outbox.replaceItems(emergencies, items.current(), items.hasEnded());
    } finally {
      stateFileAndOutboxLock.unlock();
    }
    connection.wakeWriterThread();
  }

  private void connectRepeatedly() throws InterruptedException {
    int retryFactor = 0;
    while (!isClosed()) {
      TakConnection current = connection;
      Sentence failure = current.run();
      if (isClosed()) {
        return;
      }
      boolean emergencySuspected =
          current.hasAnsweredPing() && outbox.suspectUnconfirmedItems(System.nanoTime());
      outbox.resendAll();
      health.recordFailure(failure);
      trackRelay.reportFailure(failure);
      reportSentItemCounts();
      retryFactor =
          current.wasEstablished() ? 1 : Math.clamp(2L * retryFactor, 1, RETRY_BACKOFF_FACTOR_MAX);
      // Finding a rejected emergency takes several connections, for which the others must wait.
      Duration delay =
          emergencySuspected
              ? timeouts.retry().dividedBy(SUSPECTED_EMERGENCY_RETRY_DIVISOR)
              : timeouts.retry().multipliedBy(retryFactor);
      if (sleepUnlessClosed(delay)) {
        connection = newConnection();
      }
    }
  }

  /**
   * Reports successful contacts and writes to the {@link ConnectorHealth}. Successes are not
   * reported while the connector has another problem, such as a disk failure, because recording a
   * success would remove that problem from the status.
   */
  private final class HealthListener implements TakConnection.Listener {
    /**
     * The number of items that have been written but not yet counted as sent, for example because
     * the server has not yet responded on this connection.
     */
    private final AtomicLong itemsNotYetCountedAsSent = new AtomicLong();

    @Override
    public void onServerResponding() {
      recordUncountedItemsAsSent();
      problemsByComponent.values().stream()
          .findFirst()
          .ifPresentOrElse(health::recordFailure, health::recordContact);
    }

    @Override
    public void onItemWritten() {
      itemsNotYetCountedAsSent.incrementAndGet();
      recordUncountedItemsAsSent();
    }

    private void recordUncountedItemsAsSent() {
      if (problemsByComponent.isEmpty() && isConnected()) {
        for (long i = itemsNotYetCountedAsSent.getAndSet(0); i > 0; i--) {
          health.recordSent();
        }
      }
    }
  }

  private boolean isConnected() {
    return connection.isEstablished();
  }

  private synchronized void reportSentItemCounts() {
    TakOutbox.SentCounts sent = outbox.sentCounts();
    health.recordActivity(
        isConnected() ? Sentence.of("tak.sent", sent.shapes(), sent.emergencies()) : null);
    List<String> setAside = new ArrayList<>(outbox.setAsideItems());
    setAside.addAll(undrawnFlights);
    health.recordWithheldItems(
        setAside.isEmpty()
            ? null
            : Sentence.of(
                "tak.problem.set-aside",
                ExportText.sanitise(setAside.getFirst()),
                setAside.size()));
  }

  @Override
  public void retryNow() {
    outbox.retrySetAsideItem(System.nanoTime());
  }

  @Override
  public Sentence sendTestMessage() throws ConnectorException {
    String text =
        ExportText.withModePrefix(
            nodeMode,
            "TEST of the connection from Hotline %s. No action is needed.".formatted(ownParty));
    TakConnection current = connection;
    try {
      // If the connection is still being opened, the test message is sent once it is open.
      if (current
          .sendTestMessage(text)
          .get(TEST_MESSAGE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        return Sentence.of("tak.test.sent");
      }
    } catch (TimeoutException | ExecutionException _) {
      throw new ConnectorException(Sentence.of("tak.problem.silent"));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new ConnectorException(current.failureReason());
  }

  /**
   * Stops the connector. No shape or emergency is withdrawn from the TAK server, because flights
   * and STOPs remain in effect while the node is down. The threads are not interrupted, because an
   * interrupt during a query could close a {@code FileChannel} that the whole node shares.
   */
  @Override
  public void close() {
    closed.countDown();
    connection.close();
    trackRelay.reportClosed();
    try {
      // Wait for any write of the state file, so that a replacement connector can use the file.
      if (stateFileAndOutboxLock.tryLock(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        stateFileAndOutboxLock.unlock();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
