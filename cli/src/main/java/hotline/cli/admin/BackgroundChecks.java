package hotline.cli.admin;

import hotline.api.admin.AdminViews;
import hotline.cli.health.HealthFinding;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the health checks in the background, one run at a time, and caches the latest results. The
 * administration page refreshes every few seconds, but a run is too expensive for that: it puts
 * load on the disk and waits for unreachable peers.
 *
 * <p>This class is thread-safe.
 */
final class BackgroundChecks {
  private static final Duration RESULT_LIFETIME = Duration.ofMinutes(10);

  private final Supplier<List<HealthFinding>> checks;
  private final Executor executor;
  private final InstantSource clock;

  /** Whether a run is in progress. Guarded by this, as are the results. */
  private boolean running;

  private @Nullable Instant finished;
  private List<AdminViews.Finding> findings = List.of();

  BackgroundChecks(Supplier<List<HealthFinding>> checks, Executor executor, InstantSource clock) {
    this.checks = checks;
    this.executor = executor;
    this.clock = clock;
  }

  /** Returns the latest check results, and starts a new run if they are missing or outdated. */
  synchronized AdminViews.CheckRun latest() {
    if (finished == null
        || Duration.between(finished, clock.instant()).abs().compareTo(RESULT_LIFETIME) >= 0) {
      start();
    }
    return new AdminViews.CheckRun(finished, running, findings);
  }

  synchronized void start() {
    if (!running) {
      running = true;
      executor.execute(this::run);
    }
  }

  private void run() {
    List<HealthFinding> results =
        List.of(HealthFinding.fail("check", "The checks ended early.", "Read the node's log."));
    try {
      results = checks.get();
    } finally {
      publish(results);
    }
  }

  private synchronized void publish(List<HealthFinding> results) {
    findings =
        results.stream()
            .map(each ->
                new AdminViews.Finding(each.check(), gradeOf(each), each.detail(), each.advice()))
            .toList();
    finished = clock.instant();
    running = false;
  }

  static AdminViews.Grade gradeOf(HealthFinding finding) {
    return switch (finding.result()) {
      case FINE -> AdminViews.Grade.FINE;
      case WARN -> AdminViews.Grade.WARN;
      case FAIL -> AdminViews.Grade.FAIL;
    };
  }
}
