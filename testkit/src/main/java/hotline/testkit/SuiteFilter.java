package hotline.testkit;

import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Removes the tests that do not belong to the running {@link Suite}, to the stage that the system
 * property {@code hotline.stage} names, or to one of the {@code hotline.parts}. JUnit finds this
 * class as a service in every module that depends on {@code testkit}.
 *
 * <p>Nothing is removed when tests are chosen by hand, with {@code -Dtest} or in an IDE.
 */
public final class SuiteFilter implements PostDiscoveryFilter {
  private final Map<ClassLoader, SuiteUsers> suiteUsersByLoader = new HashMap<>();

  /** Creates the filter. JUnit calls this constructor when it loads the class as a service. */
  public SuiteFilter() {}

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (System.getProperty(Suite.SUITE_PROPERTY_NAME) == null
        || System.getProperty("test") != null
        || !(test.getSource().orElse(null) instanceof MethodSource source)) {
      return FilterResult.includedIf(true);
    }
    Class<?> type = source.getJavaClass();
    Method method = source.getJavaMethod();
    String stage = System.getProperty("hotline.stage", "");
    String named = System.getProperty("hotline.parts", "");
    List<String> parts = named.isEmpty() ? List.of() : List.of(named.split(",", -1));
    return FilterResult.includedIf(
        Suite.current().includes(type, method)
            && (stage.isEmpty() || stage.equals(stageOf(type, method)))
            && (parts.isEmpty() || !Collections.disjoint(parts, partsOf(type)))
            && (parts.contains(type.getSimpleName()) || !onlyRepeatsTheGate(type, method)));
  }

  static String stageOf(Class<?> type, Method method) {
    return isRealTime(type, method) ? "real-time" : "simulated";
  }

  static boolean isRealTime(Class<?> type, Method method) {
    return isRealTime(type) || method.isAnnotationPresent(RealTime.class);
  }

  static boolean isRealTime(Class<?> type) {
    return type.isAnnotationPresent(RealTime.class) || type.isAnnotationPresent(InBrowser.class);
  }

  /**
   * Returns the parts that select a class. Unless it drives a browser, these include its module and
   * its package, which differ for the tests of {@code cli} and {@code demo} in the module {@code
   * app}.
   */
  static List<String> partsOf(Class<?> type) {
    return type.isAnnotationPresent(InBrowser.class)
        ? List.of("browser", type.getSimpleName())
        : List.of(moduleOf(type), type.getName().split("\\.", -1)[1], type.getSimpleName());
  }

  private static String moduleOf(Class<?> type) {
    String folder = type.getProtectionDomain().getCodeSource().getLocation().getPath();
    return folder.replaceFirst(".*/([a-z]+)/target/.*", "$1");
  }

  /** Returns whether the long suite omits a test, because the gate runs it at the same size. */
  private boolean onlyRepeatsTheGate(Class<?> type, Method method) {
    return Suite.isLong()
        && !Suite.includesAll()
        && (Suite.QUICK.includes(type, method) || Suite.GATE.includes(type, method))
        && !suiteUsersByLoader
            .computeIfAbsent(type.getClassLoader(), SuiteUsers::new)
            .includes(type);
  }
}
