package hotline.connectors.spi;

import hotline.api.query.ConnectorApi.ConnectorState;
import hotline.api.query.ConnectorApi.ConnectorStatus;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the successes and failures of one connector. The connector's status in the console, its
 * health check and its metrics are all derived from this object.
 *
 * <p>A connector counts as working only if it has succeeded recently, so a connector whose thread
 * hangs is shown as failing even though it has reported no failure. An idle connector must
 * therefore call {@link #recordContact} more often than {@link #LAST_SUCCESS_AGE_MAX}.
 *
 * <p>This class is thread-safe.
 */
public final class ConnectorHealth {
  /** How long after its last success a connector is still shown as working. */
  public static final Duration LAST_SUCCESS_AGE_MAX = Duration.ofMinutes(10);

  private static final Duration FIRST_CONTACT_TIMEOUT = Duration.ofMinutes(1);
  private static final Logger LOG = LoggerFactory.getLogger(ConnectorHealth.class);

  private final String name;
  private final ConnectorHost host;
  private final long startedAtNs;

  // The following fields are guarded by this object's lock.
  private @Nullable Long lastContactAtNs;
  private @Nullable Instant lastSentAt;
  private @Nullable Sentence currentProblem;
  private @Nullable Sentence withheldItemsProblem;
  private @Nullable Sentence sentDataSummary;
  private long sentMessageCount;
  private long failedAttemptCount;
  private long droppedMessageCount;

  public ConnectorHealth(String name, ConnectorHost host) {
    this.name = name;
    this.host = host;
    startedAtNs = host.nanoTime().getAsLong();
  }

  /** Records that the destination has accepted a message, and clears any problem. */
  public void recordSent() {
    synchronized (this) {
      sentMessageCount++;
      lastSentAt = host.clock().instant();
    }
    recordContact();
  }

  /** Records that the destination is reachable, and clears any problem. */
  public void recordContact() {
    boolean recovered;
    boolean first;
    synchronized (this) {
      recovered = currentProblem != null;
      first = lastContactAtNs == null;
      currentProblem = null;
      lastContactAtNs = host.nanoTime().getAsLong();
    }
    if (recovered) {
      LOG.atInfo().addKeyValue("connector", name).log("the connector works again");
    }
    if (recovered || first) {
      host.onChange().run();
    }
  }

  /**
   * Records a failed attempt to reach the connector's destination. The problem is displayed and
   * logged, so it must not contain a secret.
   */
  public void recordFailure(Sentence newProblem) {
    boolean changed;
    synchronized (this) {
      failedAttemptCount++;
      changed = !newProblem.equals(currentProblem);
      currentProblem = newProblem;
    }
    if (changed) {
      LOG.atWarn()
          .addKeyValue("connector", name)
          .addKeyValue("problem", newProblem.toString())
          .log("the connector is failing");
      host.onChange().run();
    }
  }

  /**
   * Sets the problem that describes what the connector is withholding from its destination. Unlike
   * a failure, it remains while other messages are sent. Null removes it.
   */
  public void recordWithheldItems(@Nullable Sentence problem) {
    boolean changed;
    synchronized (this) {
      changed = !Objects.equals(problem, withheldItemsProblem);
      withheldItemsProblem = problem;
    }
    if (changed && problem != null) {
      LOG.atWarn()
          .addKeyValue("connector", name)
          .addKeyValue("problem", problem.toString())
          .log("the connector is failing");
    }
    if (changed) {
      host.onChange().run();
    }
  }

  /** Records that a message was discarded before the destination accepted it. */
  public synchronized void recordDropped() {
    droppedMessageCount++;
  }

  /**
   * Sets the status text that describes the data sent so far, such as the number of shapes on a TAK
   * server. Null removes the text.
   */
  public void recordActivity(@Nullable Sentence newActivity) {
    boolean changed;
    synchronized (this) {
      changed = !Objects.equals(newActivity, sentDataSummary);
      sentDataSummary = newActivity;
    }
    if (changed) {
      host.onChange().run();
    }
  }

  /** Returns the connector's current status. */
  public synchronized ConnectorStatus status(String kind, String destination) {
    long nowNs = host.nanoTime().getAsLong();
    Duration age = lastContactAtNs == null ? null : Duration.ofNanos(nowNs - lastContactAtNs);
    boolean silent =
        age == null
            ? nowNs - startedAtNs > FIRST_CONTACT_TIMEOUT.toNanos()
            : age.compareTo(LAST_SUCCESS_AGE_MAX) > 0;
    Sentence shown =
        currentProblem != null
            ? currentProblem
            : silent ? Sentence.of("connector.problem.silent") : withheldItemsProblem;
    ConnectorState state =
        shown != null
            ? ConnectorState.FAILING
            : age == null ? ConnectorState.STARTING : ConnectorState.WORKING;
    Long ageMs = age == null ? null : age.toMillis();
    return new ConnectorStatus(
        name,
        kind,
        destination,
        state,
        shown,
        ageMs,
        lastSentAt,
        sentMessageCount,
        failedAttemptCount,
        droppedMessageCount,
        sentDataSummary);
  }
}
