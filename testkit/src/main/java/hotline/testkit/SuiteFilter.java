package hotline.testkit;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Removes the tests that do not belong to the running {@link Suite}. JUnit finds this class as a
 * service in every module that depends on {@code testkit}.
 *
 * <p>The system property {@code hotline.parts} limits a run to a comma-separated list of parts. The
 * part of a test is {@code browser} if it is marked {@link InBrowser}, and otherwise its module.
 *
 * <p>Nothing is removed when tests are chosen by hand, with {@code -Dtest} or in an IDE.
 */
public final class SuiteFilter implements PostDiscoveryFilter {
  /** The system property that limits a test run to certain modules, or to the browser tests. */
  static final String PARTS_PROPERTY_NAME = "hotline.parts";

  /** The packages of the tests whose sequencer depends on the suite. */
  private static final String SCENARIO_PACKAGE_PREFIX = "hotline.node.scenario.";

  /** Creates the filter. JUnit calls this constructor when it loads the class as a service. */
  public SuiteFilter() {}

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (System.getProperty(Suite.SUITE_PROPERTY_NAME) == null
        || System.getProperty("test") != null
        || !(test.getSource().orElse(null) instanceof MethodSource source)) {
      return FilterResult.includedIf(true);
    }
    Class<?> testClass = source.getJavaClass();
    Method method = source.getJavaMethod();
    String parts = System.getProperty(PARTS_PROPERTY_NAME, "");
    return FilterResult.includedIf(
        isIncludedInSuite(Suite.current(), Suite.ciRunNumber(), testClass, method)
            && (parts.isEmpty()
                || !Collections.disjoint(
                    List.of(parts.split(",", -1)),
                    partsOf(moduleOf(testClass), testClass, method))));
  }

  /**
   * Returns whether the given suite includes the test method. {@code ciRunNumber} selects which
   * group of the slow and browser tests the CI suite includes. A {@link LongTest} on a method
   * overrides a {@link GateTest} on its class.
   */
  static boolean isIncludedInSuite(
      Suite suite, int ciRunNumber, Class<?> testClass, Method method) {
    if (findAnnotation(GateTest.class, testClass, method).isPresent()
        && !method.isAnnotationPresent(LongTest.class)) {
      return suite != Suite.QUICK;
    }
    Optional<LongTest> longTest = findAnnotation(LongTest.class, testClass, method);
    if (longTest.isPresent()) {
      return suite.includesTestGroup(longTest.get().slice(), LongTest.SLICES, ciRunNumber);
    }
    if (findAnnotation(InBrowser.class, testClass, method).isPresent()) {
      int groupNumber = (testClass.getName() + method.getName()).hashCode();
      return suite.includesTestGroup(groupNumber, InBrowser.SLICES, ciRunNumber);
    }
    // The gate follows the quick suite, which has already run this test.
    return suite != Suite.GATE
        || method.isAnnotationPresent(RotatingTest.class)
        || (testClass.getName().startsWith(SCENARIO_PACKAGE_PREFIX)
            && suite.usesRatis(testClass.getName(), ciRunNumber));
  }

  /**
   * Returns the module whose {@code target/test-classes} contains a class. The working directory
   * does not show this, because with several forks Surefire discovers the tests in Maven's own
   * process.
   */
  static String moduleOf(Class<?> testClass) {
    Path classes =
        Path.of(
            URI.create(testClass.getProtectionDomain().getCodeSource().getLocation().toString()));
    return classes.getName(classes.getNameCount() - 3).toString();
  }

  /**
   * Returns the names by which {@code hotline.parts} selects a test method. A browser test is
   * selected by {@code browser}. Any other test is selected by the module that contains it, and by
   * the module whose package it tests. These differ for the tests of {@code cli} and {@code demo},
   * which are in the module {@code app}.
   */
  static List<String> partsOf(String module, Class<?> testClass, Method method) {
    return findAnnotation(InBrowser.class, testClass, method).isPresent()
        ? List.of("browser")
        : List.of(module, testClass.getPackageName().split("\\.", -1)[1]);
  }

  private static <A extends Annotation> Optional<A> findAnnotation(
      Class<A> annotation, Class<?> testClass, Method method) {
    return Optional.ofNullable(method.getAnnotation(annotation))
        .or(() -> Optional.ofNullable(testClass.getAnnotation(annotation)));
  }
}
