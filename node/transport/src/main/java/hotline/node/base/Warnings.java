package hotline.node.base;

import hotline.api.alarm.Consequence;
import hotline.api.alarm.LostFunction;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the warnings that a node currently shows to its users, at most one for each code, and logs
 * when they are raised and cleared. A warning about a delay becomes an alarm when it has lasted for
 * {@link Consequence#DELAY_MAX}. This class is thread-safe.
 */
public final class Warnings {
  private static final Logger LOG = LoggerFactory.getLogger(Warnings.class);

  /**
   * The maximum number of active warnings. It is larger than the number of possible warning codes,
   * including the codes that exist once for each party, feed or kind of statement.
   */
  private static final int ACTIVE_WARNINGS_MAX = 1_000;

  private final InstantSource clock;
  private final Runnable onChange;
  private final Heartbeats heartbeats;

  /** The active warnings by code. Guarded by this object's lock. */
  private final Map<String, Views.Trouble> activeWarningsByCode = new TreeMap<>();

  /** The monotonic time at which each active warning began. Guarded by this object's lock. */
  private final Map<String, Long> startNsByCode = new HashMap<>();

  /**
   * Creates an empty set of warnings that runs {@code onChange} whenever one is raised or cleared.
   */
  public Warnings(InstantSource clock, Runnable onChange) {
    this(clock, onChange, new Heartbeats(System::nanoTime));
  }

  /**
   * Creates an empty set of warnings that also gives components access to {@code heartbeats}, where
   * they record their successes for the health checks.
   */
  public Warnings(InstantSource clock, Runnable onChange, Heartbeats heartbeats) {
    this.clock = clock;
    this.onChange = onChange;
    this.heartbeats = heartbeats;
  }

  /** Returns the registry in which components record their successes for the health checks. */
  public Heartbeats heartbeats() {
    return heartbeats;
  }

  /** Raises a warning at the current time. Repeating an active warning has no effect. */
  public void raise(WarningId id, CharSequence message) {
    raise(new Views.Trouble(clock.instant(), id, message));
  }

  /**
   * Raises a warning that has its own start time and alarm flag. An active warning with the same
   * code is replaced only if the new warning has a different text, or sounds an alarm where the
   * active one does not. A warning that can disable a function keeps its start time when it is
   * replaced, so that a changing figure in its text does not make it a new alarm.
   */
  public void raise(Views.Trouble warning) {
    boolean onlyProgressChanged;
    synchronized (this) {
      Views.Trouble existing = activeWarningsByCode.get(warning.code());
      if (existing == null
          ? activeWarningsByCode.size() >= ACTIVE_WARNINGS_MAX
          : existing.sentence().equals(warning.sentence())
              && (existing.alarm() || !warning.alarm())) {
        return;
      }
      boolean continues = warning.id().kind().consequence().loss() != LostFunction.NOTHING;
      activeWarningsByCode.put(
          warning.code(),
          existing != null && continues
              ? new Views.Trouble(
                  existing.since(), warning.code(), warning.sentence(), warning.alarm())
              : warning);
      startNsByCode.putIfAbsent(warning.code(), heartbeats.nanoTime());
      onlyProgressChanged =
          existing != null
              && existing.alarm() == warning.alarm()
              && warning.id().kind() == WarningKind.CATCHING_UP;
    }
    onChange.run();
    (onlyProgressChanged ? LOG.atDebug() : LOG.atWarn())
        .addKeyValue("alarm", warning.alarm())
        .addKeyValue("code", warning.code())
        .log(warning.sentence().toString());
  }

  /** Clears the given warning, if it is active. */
  public void clear(WarningId id) {
    clear(id, "warning cleared");
  }

  /** Clears the given warning and logs {@code logMessage}, if the warning is active. */
  public void clear(WarningId id, String logMessage) {
    boolean wasActive;
    synchronized (this) {
      wasActive = activeWarningsByCode.remove(id.code()) != null;
      startNsByCode.remove(id.code());
    }
    if (wasActive) {
      LOG.atInfo().addKeyValue("code", id.code()).log(logMessage);
      onChange.run();
    }
  }

  public synchronized boolean isActive(WarningId id) {
    return activeWarningsByCode.containsKey(id.code());
  }

  /** Returns the active warnings, sorted by code. */
  public synchronized List<Views.Trouble> activeWarnings() {
    long nowNs = heartbeats.nanoTime();
    List<Views.Trouble> active = new ArrayList<>();
    for (Views.Trouble each : activeWarningsByCode.values()) {
      Duration age = Duration.ofNanos(nowNs - startNsByCode.getOrDefault(each.code(), nowNs));
      active.add(
          each.id().kind().consequence().soundsAfter(age)
              ? new Views.Trouble(each.since(), each.code(), each.sentence(), true)
              : each);
    }
    return active;
  }

  /** Raises a warning while its condition holds, and clears it otherwise. */
  public void set(WarningId id, boolean holds, CharSequence message) {
    if (holds) {
      raise(id, message);
    } else {
      clear(id);
    }
  }
}
