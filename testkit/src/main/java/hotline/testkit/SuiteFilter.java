package hotline.testkit;

import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Removes the tests that do not belong to the running {@link Suite}. JUnit finds this class as a
 * service in every module that depends on {@code testkit}.
 *
 * <p>Nothing is removed when tests are chosen by hand, with {@code -Dtest} or in an IDE.
 */
public final class SuiteFilter implements PostDiscoveryFilter {
  /** Creates the filter. JUnit calls this constructor when it loads the class as a service. */
  public SuiteFilter() {}

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (System.getProperty(Suite.SUITE_PROPERTY_NAME) == null
        || System.getProperty("test") != null
        || !(test.getSource().orElse(null) instanceof MethodSource source)) {
      return FilterResult.includedIf(true);
    }
    return FilterResult.includedIf(
        Suite.current().includes(source.getJavaClass(), source.getJavaMethod()));
  }
}
