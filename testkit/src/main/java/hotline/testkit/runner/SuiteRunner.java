package hotline.testkit.runner;

import hotline.testkit.ProjectRoot;
import hotline.testkit.Suite;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Selects the jobs of a suite, runs them and records their results. */
record SuiteRunner(Suite suite, Path root, ResultFile results, PrintStream out) {
  private static final Duration SCRIPT_TIMEOUT = Duration.ofHours(3);

  /** The checks of the long suite that are not test classes. */
  private static final List<Job> LONG_SCRIPTS =
      List.of(
          new Job.Script(".ci/scripts", List.of("browser")),
          new Job.Script(".ci/fuzz", List.of("traffic")),
          new Job.Script("release/test/run", List.of("release")));

  /**
   * Runs the current {@link Suite}, and exits with 1 if a job fails. The arguments are the folders
   * of the modules. {@code .ci/long} also sets the system properties {@code parts}, {@code
   * results}, {@code commit} and {@code resume}.
   */
  public static void main(String[] modules)
      throws IOException, InterruptedException, ExecutionException {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
    String file = System.getProperty("results", "");
    String parts = System.getProperty("parts", "");
    var results =
        new ResultFile(
            file.isEmpty() ? null : Path.of(file), System.getProperty("commit", "unknown"));
    var runner = new SuiteRunner(Suite.current(), ProjectRoot.path(), results, System.out);
    List<Job> jobs;
    try {
      jobs =
          runner.select(
              List.of(modules), parts.isEmpty() ? List.of() : List.of(parts.split(" ", -1)));
    } catch (IllegalStateException e) {
      System.err.println("ci: " + e.getMessage());
      System.exit(1);
      return;
    }
    System.exit(runner.run(jobs, Boolean.getBoolean("resume")) ? 0 : 1);
  }

  /**
   * Returns the jobs of some parts, or all jobs if no part is named. Long jobs come first, so that
   * short ones fill the cores at the end: the modules run from the top down, and their classes by
   * the times that have been recorded.
   *
   * @throws IllegalStateException if there is no such job
   */
  List<Job> select(List<String> modules, List<String> parts) throws IOException {
    List<Job> jobs = new ArrayList<>();
    for (String module : modules.reversed()) {
      new TestModule(root.resolve(module))
          .findTestClasses(suite).stream()
              .sorted(Comparator.comparingDouble(results::secondsOf).reversed())
              .forEach(jobs::add);
    }
    if (suite == Suite.LONG) {
      jobs.addAll(LONG_SCRIPTS);
    }
    jobs.removeIf(job -> !parts.isEmpty() && Collections.disjoint(job.parts(), parts));
    if (jobs.isEmpty()) {
      throw new IllegalStateException("there are no tests in " + parts + ". Name another part.");
    }
    return jobs;
  }

  /**
   * Runs jobs, and returns whether all have passed.
   *
   * @param resume whether to leave out the jobs that are recorded as passed
   */
  boolean run(List<Job> selected, boolean resume)
      throws IOException, InterruptedException, ExecutionException {
    List<Job> jobs =
        selected.stream().filter(job -> !resume || results.passedOn(job).isEmpty()).toList();
    List<Job.TestClass> classes =
        jobs.stream()
            .filter(Job.TestClass.class::isInstance)
            .map(Job.TestClass.class::cast)
            .toList();
    out.printf(
        "Running %s test methods in %s classes.%n",
        classes.stream().mapToInt(Job.TestClass::methodCount).sum(), classes.size());
    results.markPending(jobs);
    SuiteReport report = new SuiteReport(out, jobs.size());
    Consumer<Job.Result> listener =
        result -> {
          results.add(result);
          report.add(result);
        };
    new JobQueue(
            suite,
            JobQueue.Limits.ORDINARY,
            classes.stream().filter(job -> !job.realTime()).toList())
        .run(listener);
    new JobQueue(
            suite,
            JobQueue.Limits.REAL_TIME,
            classes.stream().filter(Job.TestClass::realTime).toList())
        .run(listener);
    for (Job job : jobs) {
      if (job instanceof Job.Script script) {
        listener.accept(runScript(script));
      }
    }
    if (resume) {
      listEarlierPasses(selected.stream().filter(job -> !jobs.contains(job)).toList());
    }
    return report.finish();
  }

  private Job.Result runScript(Job.Script script) throws IOException, InterruptedException {
    long startNs = System.nanoTime();
    Process process =
        new ProcessBuilder(root.resolve(script.name()).toString()).inheritIO().start();
    boolean passed = process.waitFor(SCRIPT_TIMEOUT) && process.exitValue() == 0;
    TestJvm.kill(process.toHandle());
    return new Job.Result(
        script, passed ? 1 : 0, passed ? 0 : 1, Duration.ofNanos(System.nanoTime() - startNs));
  }

  private void listEarlierPasses(List<Job> omitted) {
    out.println("Not repeated, because they have already passed: " + omitted.size());
    for (Job job : omitted) {
      results
          .passedOn(job)
          .filter(commit -> !results.isCurrent(commit))
          .ifPresent(
              commit -> out.println("  " + job.name() + " passed on earlier sources: " + commit));
    }
  }
}
