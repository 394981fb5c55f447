package hotline.testkit.runner;

import com.sun.management.OperatingSystemMXBean;
import hotline.testkit.Suite;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs test classes in the given order, several at a time. A minimum number always runs. A further
 * class starts only when the machine has been measured to have time to spare, so classes that wait
 * overlap, and classes that compute do not compete.
 *
 * <p>This class is not thread-safe. It reports all results on the caller's thread.
 */
final class JobQueue {
  private static final int CORE_COUNT = Runtime.getRuntime().availableProcessors();
  private static final Duration CLASS_TIMEOUT = Duration.ofHours(1);

  /**
   * How many classes run at a time.
   *
   * @param idleCores the idle time, in cores, that allows one more class than are running
   * @param period the period over which that time is measured
   */
  record Limits(int min, int max, double idleCores, Duration period) {
    /** The upper bounds limit the memory and the ranges of ports on a large machine. */
    static final Limits ORDINARY =
        new Limits(
            Math.min(CORE_COUNT, 4), Math.min(2 * CORE_COUNT + 1, 8), 0.5, Duration.ofSeconds(2));

    static final Limits REAL_TIME = new Limits(1, 2, 1, Duration.ofSeconds(10));
  }

  private record Completion(TestJvm jvm, Job.Result result) {}

  private final OperatingSystemMXBean machine =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final CompletionService<Completion> completions =
      new ExecutorCompletionService<>(task -> Thread.ofPlatform().daemon().start(task));
  private final List<TestJvm> idleJvms = new ArrayList<>();
  private final Suite suite;
  private final Limits limits;
  private final Deque<Job.TestClass> waiting;
  private int runningCount;
  private long measuredAtNs = System.nanoTime();

  JobQueue(Suite suite, Limits limits, List<Job.TestClass> jobs) {
    this.suite = suite;
    this.limits = limits;
    this.waiting = new ArrayDeque<>(jobs);
  }

  /** Runs every class once, also after another has failed. */
  void run(Consumer<Job.Result> listener)
      throws IOException, InterruptedException, ExecutionException {
    double _ = machine.getCpuLoad(); // Begins the first period.
    while (runningCount > 0 || !waiting.isEmpty()) {
      int wanted = Math.clamp(hasTimeToSpare() ? runningCount + 1 : 0, limits.min(), limits.max());
      while (runningCount < wanted && !waiting.isEmpty()) {
        start(waiting.removeFirst());
      }
      Future<Completion> completed = completions.poll(200, TimeUnit.MILLISECONDS);
      if (completed != null) {
        runningCount--;
        listener.accept(completed.get().result());
        release(completed.get());
      }
    }
  }

  /** Returns whether a period has just ended in which the machine had enough idle time. */
  private boolean hasTimeToSpare() {
    if (System.nanoTime() - measuredAtNs < limits.period().toNanos()) {
      return false;
    }
    measuredAtNs = System.nanoTime();
    double load = machine.getCpuLoad();
    return load >= 0 && (1 - load) * CORE_COUNT >= limits.idleCores();
  }

  private void start(Job.TestClass job) throws IOException {
    int index = idleJvms.stream().map(TestJvm::module).toList().lastIndexOf(job.module());
    TestJvm jvm = index < 0 ? new TestJvm(job.module(), suite) : idleJvms.remove(index);
    runningCount++;
    var _ = completions.submit(() -> new Completion(jvm, jvm.run(job, CLASS_TIMEOUT)));
  }

  /** Retains the JVM of a class that has passed, and ends those that no waiting class can use. */
  private void release(Completion completion) {
    if (completion.result().hasPassed()) {
      idleJvms.add(completion.jvm());
    } else {
      completion.jvm().close();
    }
    for (TestJvm jvm : List.copyOf(idleJvms)) {
      if (waiting.stream().noneMatch(job -> job.module().equals(jvm.module()))) {
        idleJvms.remove(jvm);
        jvm.close();
      }
    }
  }
}
