package hotline.node.base;

import hotline.api.query.ProgressApi;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the progress of this node's long tasks. A task is listed only after two seconds, so that
 * quick ones do not flicker on the screens. This class is thread-safe.
 */
public final class RunningTasks implements ProgressApi {
  private static final long LISTED_AFTER_NS = Duration.ofSeconds(2).toNanos();

  private final LongSupplier nanoTime;
  private final Runnable changeListener;
  private final Set<Reporter> reporters = new LinkedHashSet<>();
  private volatile boolean restoringConflicts;

  public RunningTasks(LongSupplier nanoTime, Runnable changeListener) {
    this.nanoTime = nanoTime;
    this.changeListener = changeListener;
  }

  /** Returns a reporter for one task at a time. It holds no resource until it reports. */
  public Reporter newReporter() {
    return new Reporter();
  }

  @Override
  public synchronized List<RunningTask> runningTasks() {
    return reporters.stream()
        .filter(Reporter::isListed)
        .flatMap(each -> Stream.ofNullable(each.latest))
        .toList();
  }

  @Override
  public boolean isRestoringConflicts() {
    return restoringConflicts;
  }

  public void setRestoringConflicts(boolean restoring) {
    restoringConflicts = restoring;
  }

  /** Reports the progress of a task. The task begins with its first report. */
  public final class Reporter implements AutoCloseable {
    private @Nullable RunningTask latest;
    private long startedNs;

    private Reporter() {}

    public void report(RunningTask progress) {
      set(progress);
    }

    /** Ends the task. A further report begins a new one. */
    @Override
    public void close() {
      set(null);
    }

    private void set(@Nullable RunningTask progress) {
      boolean wasListed;
      synchronized (RunningTasks.this) {
        wasListed = isListed();
        latest = progress;
        if (progress == null) {
          reporters.remove(this);
        } else if (reporters.add(this)) {
          startedNs = nanoTime.getAsLong();
        }
      }
      if (wasListed) {
        changeListener.run();
      }
    }

    private boolean isListed() {
      return latest != null && nanoTime.getAsLong() - startedNs > LISTED_AFTER_NS;
    }
  }
}
