package hotline.connectors.paging;

import hotline.api.view.Views;
import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.spi.Connector;
import hotline.connectors.spi.ConnectorContext;
import hotline.connectors.spi.ConnectorException;
import hotline.connectors.spi.ConnectorHealth;
import hotline.connectors.spi.ConnectorHost;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends pages about alarms to one receiver. A watcher thread reads the node's alarms and updates
 * the schedule, and each delivery attempt runs on a separate thread, so a slow receiver never
 * delays the discovery of a STOP.
 *
 * <p>The watcher thread is never interrupted. Interrupting a thread that is reading a {@code
 * FileChannel} closes the channel, and the node's other threads share those channels.
 *
 * <p>This class is thread-safe.
 */
final class Pager implements Connector {
  private static final Logger LOG = LoggerFactory.getLogger(Pager.class);

  /** How often the pager polls the node's alarms while the node signals no change of its state. */
  private static final Duration IDLE_ALARM_POLL_INTERVAL = Duration.ofSeconds(1);

  // After each poll of the alarms, the pager pauses for a multiple of the time that the poll took,
  // within a minimum and a maximum. This prevents the pager from occupying a core on a busy node.
  private static final int POLL_PAUSE_TO_POLL_DURATION_RATIO = 4;
  private static final long ALARM_POLL_PAUSE_MIN_NS = Duration.ofMillis(50).toNanos();
  private static final long ALARM_POLL_PAUSE_MAX_NS = Duration.ofMillis(400).toNanos();

  private static final long AWAIT_CHANGE_TIMEOUT_WHILE_IDLE_MS = 200;
  private static final long AWAIT_CHANGE_TIMEOUT_WHILE_SENDING_MS = 20;
  private static final Duration CONNECTION_PROBE_INTERVAL = Duration.ofMinutes(5);
  private static final Duration PROBE_INTERVAL_WHILE_UNREACHABLE = Duration.ofSeconds(15);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  private final ConnectorHost host;
  private final ConnectorHealth health;
  private final PagerChannel channel;
  private final String receiverHostAndPort;
  private final DailyBudget budget;
  private final Thread alarmWatcherThread;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * The actions that apply the results of finished delivery attempts and probes. The watcher thread
   * runs them.
   */
  private final Queue<Runnable> pendingResultHandlers = new ConcurrentLinkedQueue<>();

  /**
   * Whether the receiver has rejected a message, and has accepted none since. Connection probes are
   * suspended meanwhile, because a successful probe would clear the reported failure although
   * messages are still being rejected.
   */
  private volatile boolean receiverRejectsMessages;

  // Only the thread that watches the alarms uses the following fields, except that close() closes
  // stateFile.
  private final AlarmReader alarmReader;
  private final PagerQueue queue;
  private final PageSchedule schedule;
  private final PagerStateFile stateFile;
  private long nextConnectionProbeAtNs;
  private boolean connectionProbeInProgress;
  private boolean internalFailureReported;

  Pager(PagerSettings.Parsed settings, ConnectorContext context) {
    host = context.host();
    health = context.health();
    Views.Line line = host.api().fromMemory().line();
    PagerText text =
        new PagerText(
            line.party(),
            line.node(),
            line.mode(),
            Languages.BUILT_IN.get(settings.language()),
            settings.details(),
            host.publicUrl().get().orElse(null),
            host.clock());
    channel = new DetailsFallbackChannel(settings.receiver().open(text), text);
    receiverHostAndPort = settings.destination();
    alarmReader =
        new AlarmReader(
            host.api(),
            line.mode(),
            settings.policy().kinds(),
            settings.details() ? Languages.BUILT_IN.get(settings.language()) : null);
    budget =
        new DailyBudget(
            settings.policy().dailyLimit(), receiverHostAndPort, context.messageCounts());
    queue =
        new PagerQueue(
            settings.policy().endOfAlarmResendPeriod(), budget, nanoTime(), health::recordDropped);
    schedule = new PageSchedule(settings.policy(), queue, nanoTime(), health::recordDropped);
    stateFile = new PagerStateFile(context.stateFile());
    nextConnectionProbeAtNs = nanoTime();
    alarmWatcherThread =
        Thread.ofPlatform().daemon().name("pager " + context.name()).unstarted(this::run);
  }

  private long nanoTime() {
    return host.nanoTime().getAsLong();
  }

  @Override
  public void start() {
    alarmWatcherThread.start();
  }

  private void run() {
    schedule.restoreSavedAlarms(stateFile.read(), nanoTime(), host.clock().instant());
    long readChanges = -1;
    long readNs = nanoTime();
    long pauseNs = 0;
    try {
      while (!closed.await(pauseNs, TimeUnit.NANOSECONDS)) {
        long waitMs =
            queue.hasMessagesInFlight() || connectionProbeInProgress
                ? AWAIT_CHANGE_TIMEOUT_WHILE_SENDING_MS
                : AWAIT_CHANGE_TIMEOUT_WHILE_IDLE_MS;
        long changes = host.api().awaitChange(readChanges, waitMs);
        long startNs = nanoTime();
        boolean read =
            changes != readChanges || startNs - readNs >= IDLE_ALARM_POLL_INTERVAL.toNanos();
        updateScheduleAndSendDueMessages(read);
        pauseNs = 0;
        if (read) {
          readChanges = changes;
          readNs = startNs;
          long elapsedNs = nanoTime() - startNs;
          pauseNs =
              Math.clamp(
                  elapsedNs * POLL_PAUSE_TO_POLL_DURATION_RATIO,
                  ALARM_POLL_PAUSE_MIN_NS,
                  ALARM_POLL_PAUSE_MAX_NS);
        }
      }
      runPendingResultHandlers();
      stateFile.save(schedule.pagedAlarmsNotReportedAsEnded());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void updateScheduleAndSendDueMessages(boolean readAlarms) {
    try {
      runPendingResultHandlers();
      Instant now = host.clock().instant();
      if (readAlarms) {
        schedule.update(alarmReader.read(), nanoTime(), now);
      }
      schedule.queueDuePages(nanoTime(), now);
      // Heartbeats and connection probes indicate that paging works, so they are suspended while
      // some alarms cannot be read.
      if (!alarmReader.hasQueryFailed()) {
        schedule.queueDueHeartbeat(nanoTime(), now);
      }
      queue.takeDue(nanoTime()).forEach(this::startSending);
      health.recordWithheldItems(
          queue.isWithholdingNewAlarm()
              ? Sentence.of("paging.problem.budget", receiverHostAndPort, budget.dailyLimit())
              : null);
      stateFile.save(schedule.pagedAlarmsNotReportedAsEnded());
      if (alarmReader.hasQueryFailed()) {
        reportInternalFailure();
      } else {
        internalFailureReported = false;
        startConnectionProbeIfDue();
      }
    } catch (RuntimeException | Error e) {
      if (!internalFailureReported) {
        LOG.atError().setCause(e).log("the pager failed unexpectedly, and will try again");
      }
      reportInternalFailure();
    }
  }

  private void reportInternalFailure() {
    if (!internalFailureReported) {
      health.recordFailure(Sentence.of("paging.problem.internal"));
    }
    internalFailureReported = true;
    nextConnectionProbeAtNs = nanoTime();
  }

  private void runPendingResultHandlers() {
    for (Runnable result = pendingResultHandlers.poll();
        result != null;
        result = pendingResultHandlers.poll()) {
      result.run();
    }
  }

  private void startSending(PagerMessage message) {
    runInBackground(() -> {
      DeliveryFailure failure = runAndCatchDeliveryFailure(() -> channel.send(message));
      pendingResultHandlers.add(() -> {
        queue.complete(message, failure, nanoTime());
        updateReceiverRejectsMessages(failure);
        if (failure == null) {
          health.recordSent();
          // Recording a success clears the problem that the connector's status shows. Reset the
          // flag, so that an internal failure that persists is shown again.
          internalFailureReported = false;
        } else if (closed.getCount() > 0) {
          health.recordFailure(failure.problem());
        }
        scheduleConnectionProbe(failure);
      });
    });
  }

  private void updateReceiverRejectsMessages(@Nullable DeliveryFailure failure) {
    receiverRejectsMessages =
        failure != null && (receiverRejectsMessages || failure.reason() != Reason.UNREACHABLE);
  }

  private void startConnectionProbeIfDue() {
    if (connectionProbeInProgress
        || receiverRejectsMessages
        || queue.hasMessagesInFlight()
        || nanoTime() - nextConnectionProbeAtNs < 0) {
      return;
    }
    connectionProbeInProgress = true;
    runInBackground(() -> {
      DeliveryFailure failure = runAndCatchDeliveryFailure(channel::probe);
      pendingResultHandlers.add(() -> {
        connectionProbeInProgress = false;
        if (failure != null) {
          health.recordFailure(failure.problem());
        } else if (!receiverRejectsMessages && !internalFailureReported) {
          health.recordContact();
        }
        scheduleConnectionProbe(failure);
      });
    });
  }

  /**
   * Schedules the next connection probe. Only an unreachable receiver is probed again soon, because
   * repeating a rejected login could lock the account.
   */
  private void scheduleConnectionProbe(@Nullable DeliveryFailure failure) {
    boolean unreachable = failure != null && failure.reason() == Reason.UNREACHABLE;
    nextConnectionProbeAtNs =
        nanoTime()
            + (unreachable ? PROBE_INTERVAL_WHILE_UNREACHABLE : CONNECTION_PROBE_INTERVAL)
                .toNanos();
  }

  /**
   * Runs a task on a new platform thread. A virtual thread is not used, because it could wait a
   * long time for a carrier thread when all cores are busy.
   */
  private void runInBackground(Runnable task) {
    Thread.ofPlatform().daemon().name(alarmWatcherThread.getName() + " task").start(task);
  }

  private interface Attempt {
    void run() throws DeliveryFailure;
  }

  /** Runs a delivery attempt or a probe. Returns the failure, or null if it succeeded. */
  private static @Nullable DeliveryFailure runAndCatchDeliveryFailure(Attempt attempt) {
    try {
      attempt.run();
      return null;
    } catch (DeliveryFailure e) {
      return e;
    } catch (RuntimeException | Error e) {
      // The exception's message could contain a secret, so only its type and origin are logged.
      LOG.atError()
          .addKeyValue("error", e.getClass().getName())
          .addKeyValue("at", e.getStackTrace().length == 0 ? "" : e.getStackTrace()[0])
          .log("an attempt to page failed unexpectedly");
      return new DeliveryFailure(Reason.NOT_ACCEPTED, Sentence.of("paging.problem.internal"));
    }
  }

  @Override
  public Sentence sendTestMessage() throws ConnectorException {
    PagerMessage message =
        PagerMessage.of(PagerMessage.EventType.TEST, host.clock().instant(), null);
    DeliveryFailure failure = runAndCatchDeliveryFailure(() -> channel.send(message));
    updateReceiverRejectsMessages(failure);
    pendingResultHandlers.add(() -> {
      internalFailureReported = false;
      scheduleConnectionProbe(failure);
    });
    if (failure != null) {
      throw new ConnectorException(failure.problem());
    }
    budget.recordSent(message);
    retryNow();
    return Sentence.of("paging.test.sent", receiverHostAndPort);
  }

  @Override
  public void retryNow() {
    pendingResultHandlers.add(() -> {
      queue.retryNow(nanoTime());
      nextConnectionProbeAtNs = nanoTime();
    });
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      var _ = alarmWatcherThread.join(CLOSE_TIMEOUT);
      stateFile.close(CLOSE_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    channel.close();
  }
}
