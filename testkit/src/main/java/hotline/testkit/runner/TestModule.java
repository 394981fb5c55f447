package hotline.testkit.runner;

import hotline.testkit.InBrowser;
import hotline.testkit.RealTime;
import hotline.testkit.Suite;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A Maven module that has been built with the profile {@code full}, and the tests in it. */
record TestModule(Path folder) {
  private static final Set<String> COMPUTING_MODULES =
      Set.of(
          "airspace",
          "record",
          "traffic",
          "planner",
          "line",
          "conflicts",
          "evidence",
          "positions",
          "safetynet",
          "simulator");

  String name() {
    return folder.getFileName().toString();
  }

  /** Returns whether the module's tests compute, instead of waiting for real nodes. */
  boolean onlyComputes() {
    return COMPUTING_MODULES.contains(name());
  }

  /** Returns the class path of the module's tests, followed by that of the runner. */
  List<String> classPath() throws IOException {
    return Stream.of(
            folder.resolve("target/test-classes").toString(),
            folder.resolve("target/classes").toString(),
            Files.readString(folder.resolve("target/test-classpath")).strip(),
            System.getProperty("java.class.path"))
        .flatMap(path -> Stream.of(path.split(File.pathSeparator, -1)))
        .filter(entry -> !entry.isEmpty())
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .distinct()
        .toList();
  }

  /**
   * Returns the classes that have tests in a suite, in the order of their names.
   *
   * @throws IllegalStateException if a test in the source files would run in no suite, for example
   *     because no profile compiles its folder
   */
  List<Job.TestClass> findTestClasses(Suite suite) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath()) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    try (var loader = new URLClassLoader(urls.toArray(URL[]::new), previous)) {
      thread.setContextClassLoader(loader);
      Set<String> missing = TestSources.findTestsIn(folder);
      Map<Class<?>, Integer> methodCounts = new TreeMap<>(Comparator.comparing(Class::getName));
      Set<Class<?>> longClasses = new HashSet<>();
      for (MethodSource test : discoverTests()) {
        missing.remove(test.getClassName() + "#" + test.getMethodName());
        if (suite.includes(test.getJavaClass(), test.getJavaMethod())) {
          methodCounts.merge(test.getJavaClass(), 1, Integer::sum);
        }
        if (!runsInGate(test)) {
          longClasses.add(test.getJavaClass());
        }
      }
      if (!missing.isEmpty()) {
        throw new IllegalStateException(
            "these tests would never run. Give their class a name that ends with Test, and put it"
                + " into a folder that the module compiles: "
                + missing);
      }
      SuiteUsers suiteUsers = new SuiteUsers(loader);
      List<Job.TestClass> jobs = new ArrayList<>();
      for (var each : methodCounts.entrySet()) {
        Class<?> type = each.getKey();
        boolean grows =
            suite == Suite.LONG && (longClasses.contains(type) || suiteUsers.includes(type));
        jobs.add(toJob(type, each.getValue(), grows));
      }
      return jobs;
    } finally {
      thread.setContextClassLoader(previous);
    }
  }

  /** Returns whether the gate runs a test, either itself or through {@code mvn verify}. */
  private boolean runsInGate(MethodSource test) {
    Path source = Path.of("src/test/java", test.getClassName().replace('.', '/') + ".java");
    return Suite.GATE.includes(test.getJavaClass(), test.getJavaMethod())
        || (Suite.QUICK.includes(test.getJavaClass(), test.getJavaMethod())
            && Files.exists(folder.resolve(source)));
  }

  /**
   * Creates the job for a class. Unless it drives a browser, it belongs to the part of its module
   * and to that of its package. These differ for the tests of {@code cli} and {@code demo}, which
   * are in the module {@code app}.
   */
  private Job.TestClass toJob(Class<?> type, int methodCount, boolean growsInLongSuite) {
    List<String> parts =
        type.isAnnotationPresent(InBrowser.class)
            ? List.of("browser", type.getSimpleName())
            : List.of(name(), type.getName().split("\\.", -1)[1], type.getSimpleName());
    Job.Load ordinaryLoad = onlyComputes() ? Job.Load.COMPUTING : Job.Load.WAITING;
    Job.Load load = type.isAnnotationPresent(RealTime.class) ? Job.Load.REAL_TIME : ordinaryLoad;
    return new Job.TestClass(type.getName(), parts, this, methodCount, load, growsInLongSuite);
  }

  private List<MethodSource> discoverTests() {
    TestPlan plan =
        LauncherFactory.create(
                LauncherConfig.builder().enablePostDiscoveryFilterAutoRegistration(false).build())
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(
                        DiscoverySelectors.selectClasspathRoots(
                            Set.of(folder.resolve("target/test-classes"))))
                    .filters(ClassNameFilter.includeClassNamePatterns("[^$]*Test"))
                    .build());
    return plan.getRoots().stream()
        .flatMap(root -> plan.getDescendants(root).stream())
        .flatMap(test -> test.getSource().stream())
        .filter(MethodSource.class::isInstance)
        .map(MethodSource.class::cast)
        .toList();
  }
}
