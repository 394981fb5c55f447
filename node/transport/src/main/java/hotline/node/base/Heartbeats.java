package hotline.node.base;

import hotline.api.alarm.CheckName;
import hotline.api.query.ConnectorApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records when each component of the node last succeeded, for use by the health checks. A check
 * reads how long ago the last success was. A component that hangs or dies records nothing, so its
 * check fails even though the component reports no error.
 *
 * <p>Ages are measured in elapsed time and are not affected by changes of the wall clock. A check
 * may have a subject, such as a party or a feed. Subjects come only from the settings and from
 * authenticated parties, so their number is bounded.
 *
 * <p>This class is thread-safe.
 */
public final class Heartbeats {
  private record CheckKey(CheckName check, String subject) {}

  private final LongSupplier nanoTime;
  private final Map<CheckKey, Long> lastSuccessNsByCheck = new ConcurrentHashMap<>();
  private final Map<String, BooleanSupplier> listeningTestsByPortSetting =
      new ConcurrentHashMap<>();
  private final Set<MonitoredLoop> runningLoops = ConcurrentHashMap.newKeySet();
  private volatile ConnectorApi connectors = List::of;

  public Heartbeats(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns the monotonic time by which ages are measured. */
  long nanoTime() {
    return nanoTime.getAsLong();
  }

  /**
   * Records that the operation monitored by a health check has just succeeded.
   *
   * @param subject what the check applies to, such as a party, or an empty string if the check has
   *     no subject
   */
  public void recordSuccess(CheckName check, String subject) {
    lastSuccessNsByCheck.put(new CheckKey(check, subject), nanoTime.getAsLong());
  }

  /**
   * Returns the time since the latest success recorded for a health check and subject, or empty if
   * none has been recorded.
   */
  public Optional<Duration> timeSinceLastSuccess(CheckName check, String subject) {
    return Optional.ofNullable(lastSuccessNsByCheck.get(new CheckKey(check, subject)))
        .map(successNs -> Duration.ofNanos(nanoTime.getAsLong() - successNs));
  }

  /**
   * Registers a network port for the health checks, which verify that it is listening. The port is
   * identified by the name of the setting that configures it.
   */
  public void registerPortCheck(String settingName, BooleanSupplier isListening) {
    listeningTestsByPortSetting.put(settingName, isListening);
  }

  /**
   * Returns, for each registered network port, a test of whether it is listening. The map is sorted
   * by the names of the ports' settings.
   */
  public Map<String, BooleanSupplier> listeningTestsByPortSetting() {
    return new TreeMap<>(listeningTestsByPortSetting);
  }

  /** Registers the node's connectors, which record their own successes, for the health checks. */
  public void registerConnectors(ConnectorApi newConnectors) {
    connectors = newConnectors;
  }

  public List<ConnectorApi.ConnectorStatus> connectorStatuses() {
    return connectors.connectorStatuses();
  }

  /**
   * Wraps a loop factory so that the loops it creates are monitored. Each loop appears in {@link
   * #loopStatuses} from the time it starts until it is closed.
   */
  public Threads withLoopMonitoring(Threads threads) {
    return new MonitoredThreads(threads, runningLoops);
  }

  /** Returns the state of each running loop, in no particular order. */
  public List<LoopStatus> loopStatuses() {
    return runningLoops.stream().map(MonitoredLoop::status).toList();
  }

  /**
   * The state of a background loop.
   *
   * @param sinceProgress the time since the loop started, completed an iteration or reported
   *     progress
   * @param overdue whether an iteration has not begun on time, or is making no progress
   * @param failing whether the loop's latest iteration threw an exception
   * @param longRoundWarning the code of the warning that explains why an iteration is taking long,
   *     or null if the loop is not {@linkplain Threads#newLongRunningLoop long-running}
   */
  public record LoopStatus(
      String name,
      Duration sinceProgress,
      boolean overdue,
      boolean failing,
      @Nullable String longRoundWarning) {
    /** Returns the code of the warning that is raised while iterations of this loop fail. */
    public String warningCode() {
      return ThreadLoop.failureWarningFor(name).code();
    }
  }
}
