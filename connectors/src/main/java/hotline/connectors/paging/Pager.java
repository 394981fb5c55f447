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
 * Pages one receiver. One thread watches the node's alarms and keeps the schedule, and each attempt
 * to send runs on a further thread, so a slow receiver never delays the discovery of a STOP.
 *
 * <p>The watching thread is never interrupted, because an interrupt during a query would close the
 * node's files for all other threads too.
 *
 * <p>This class is thread-safe.
 */
final class Pager implements Connector {
  private static final Logger LOG = LoggerFactory.getLogger(Pager.class);

  /** How often the alarms are read if the node reports no change. */
  private static final Duration IDLE_READ_INTERVAL = Duration.ofSeconds(1);

  // The pause between two readings is a multiple of the time that a reading takes, within limits.
  // This keeps a busy node's changes from occupying a core.
  private static final int PAUSE_PER_READ_TIME = 4;
  private static final long PAUSE_MIN_NS = Duration.ofMillis(50).toNanos();
  private static final long PAUSE_MAX_NS = Duration.ofMillis(400).toNanos();

  private static final long IDLE_WAIT_MS = 200;
  private static final long IN_FLIGHT_WAIT_MS = 20;
  private static final Duration PROBE_INTERVAL = Duration.ofMinutes(5);
  private static final Duration UNREACHABLE_PROBE_INTERVAL = Duration.ofSeconds(15);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  private final ConnectorHost host;
  private final ConnectorHealth health;
  private final PagerChannel channel;
  private final String destination;
  private final Thread thread;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** The results of finished attempts, to be applied on the watching thread. */
  private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();

  /**
   * Whether the receiver has failed to accept a message, and has accepted none since. A successful
   * probe would not show that it works, so none is made.
   */
  private volatile boolean refusing;

  // Only the watching thread uses the following fields, except that close() closes the file.
  private final AlarmReader reader;
  private final PagerQueue queue;
  private final PageSchedule schedule;
  private final PagerStateFile stateFile;
  private long nextProbeNs;
  private boolean probing;
  private boolean blind;

  Pager(PagerSettings.Parsed settings, ConnectorContext context) {
    host = context.host();
    health = context.health();
    Views.Line line = host.api().line();
    channel =
        settings
            .receiver()
            .open(
                new PagerText(
                    line.party(),
                    line.node(),
                    line.mode(),
                    Languages.BUILT_IN.get(settings.language()),
                    settings.details(),
                    host.publicUrl().get().orElse(null),
                    host.clock()));
    destination = settings.destination();
    ListAlarmReader list =
        new ListAlarmReader(
            new ListAlarmReader.Source(
                host.alarmList(),
                () -> host.api().urgentOnly().isEmpty(),
                host.clock(),
                host.nanoTime()),
            this::runInBackground,
            line.mode(),
            settings.language(),
            settings.details());
    reader = new AlarmReader(host.api(), list, line.mode(), settings.policy().kinds());
    queue = new PagerQueue(nanoTime(), health::recordDropped);
    schedule = new PageSchedule(settings.policy(), queue, nanoTime(), health::recordDropped);
    stateFile = new PagerStateFile(context.stateFile());
    nextProbeNs = nanoTime();
    thread = Thread.ofPlatform().daemon().name("pager " + context.name()).unstarted(this::run);
  }

  private long nanoTime() {
    return host.nanoTime().getAsLong();
  }

  @Override
  public void start() {
    thread.start();
  }

  private void run() {
    schedule.resume(stateFile.read(), nanoTime(), host.clock().instant());
    long readChanges = -1;
    long readNs = nanoTime();
    long pauseNs = 0;
    try {
      while (!closed.await(pauseNs, TimeUnit.NANOSECONDS)) {
        long waitMs = queue.hasMessagesInFlight() || probing ? IN_FLIGHT_WAIT_MS : IDLE_WAIT_MS;
        long changes = host.api().awaitChange(readChanges, waitMs);
        long startNs = nanoTime();
        boolean read = changes != readChanges || startNs - readNs >= IDLE_READ_INTERVAL.toNanos();
        runRound(read);
        pauseNs = 0;
        if (read) {
          readChanges = changes;
          readNs = startNs;
          long elapsedNs = nanoTime() - startNs;
          pauseNs = Math.clamp(elapsedNs * PAUSE_PER_READ_TIME, PAUSE_MIN_NS, PAUSE_MAX_NS);
        }
      }
      applyResults();
      stateFile.save(schedule.unfinished());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void runRound(boolean readAlarms) {
    try {
      applyResults();
      Instant now = host.clock().instant();
      if (readAlarms) {
        schedule.update(reader.read(), nanoTime(), now);
      }
      schedule.queueDuePages(nanoTime(), now);
      // A heartbeat or probe must not suggest that all is well while alarms could be missed.
      if (!reader.hasFailed()) {
        schedule.queueDueHeartbeat(nanoTime(), now);
      }
      queue.takeDue(nanoTime()).forEach(this::startSending);
      stateFile.save(schedule.unfinished());
      if (reader.hasFailed()) {
        reportBlindness();
      } else {
        blind = false;
        startProbeIfDue();
      }
    } catch (RuntimeException | Error e) {
      if (!blind) {
        LOG.atError().setCause(e).log("paging failed, and is being retried");
      }
      reportBlindness();
    }
  }

  private void reportBlindness() {
    if (!blind) {
      health.recordFailure(Sentence.of("paging.problem.internal"));
    }
    blind = true;
    nextProbeNs = nanoTime();
  }

  private void applyResults() {
    for (Runnable result = results.poll(); result != null; result = results.poll()) {
      result.run();
    }
  }

  private void startSending(PagerMessage message) {
    runInBackground(() -> {
      DeliveryFailure failure = attempt(() -> channel.send(message));
      results.add(() -> {
        queue.complete(message, failure, nanoTime());
        noteResult(failure);
        if (failure == null) {
          health.recordSent();
          // Recording a success has cleared the problem, which must be reported again.
          blind = false;
        } else if (closed.getCount() > 0) {
          health.recordFailure(failure.problem());
        }
        scheduleProbe(failure);
      });
    });
  }

  private void noteResult(@Nullable DeliveryFailure failure) {
    refusing = failure != null && (refusing || failure.reason() != Reason.UNREACHABLE);
  }

  private void startProbeIfDue() {
    if (probing || refusing || queue.hasMessagesInFlight() || nanoTime() - nextProbeNs < 0) {
      return;
    }
    probing = true;
    runInBackground(() -> {
      DeliveryFailure failure = attempt(channel::probe);
      results.add(() -> {
        probing = false;
        if (failure != null) {
          health.recordFailure(failure.problem());
        } else if (!refusing && !blind) {
          health.recordContact();
        }
        scheduleProbe(failure);
      });
    });
  }

  /**
   * Schedules the next probe. A refused sign-in is not repeated soon, lest the account be locked.
   */
  private void scheduleProbe(@Nullable DeliveryFailure failure) {
    boolean unreachable = failure != null && failure.reason() == Reason.UNREACHABLE;
    nextProbeNs =
        nanoTime() + (unreachable ? UNREACHABLE_PROBE_INTERVAL : PROBE_INTERVAL).toNanos();
  }

  /** Runs a task on a platform thread, because virtual threads wait when all cores are busy. */
  private void runInBackground(Runnable task) {
    Thread.ofPlatform().daemon().name(thread.getName() + " task").start(task);
  }

  private interface Attempt {
    void run() throws DeliveryFailure;
  }

  /** Makes an attempt, and returns its failure or null. */
  private static @Nullable DeliveryFailure attempt(Attempt attempt) {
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
  public Sentence test() throws ConnectorException {
    PagerMessage message =
        PagerMessage.of(PagerMessage.EventType.TEST, host.clock().instant(), null);
    DeliveryFailure failure = attempt(() -> channel.send(message));
    noteResult(failure);
    results.add(() -> {
      blind = false;
      scheduleProbe(failure);
    });
    if (failure != null) {
      throw new ConnectorException(failure.problem());
    }
    return Sentence.of("paging.test.sent", destination);
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      var _ = thread.join(CLOSE_TIMEOUT);
      stateFile.close(CLOSE_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    channel.close();
  }
}
