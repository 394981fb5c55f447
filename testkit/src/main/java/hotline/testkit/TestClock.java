package hotline.testkit;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Tells fixtures whether the test on the calling thread may use real time. JUnit finds this class
 * as a service in every module that depends on {@code testkit}.
 */
public final class TestClock implements TestExecutionListener {
  /** For each class or test that has begun on a thread, whether it is marked; innermost first. */
  private static final ThreadLocal<Deque<Boolean>> MARKS = ThreadLocal.withInitial(ArrayDeque::new);

  /** Creates the listener. JUnit calls this constructor when it loads the class as a service. */
  public TestClock() {}

  /**
   * Returns whether the running test is marked {@link RealTime} or {@link InBrowser}. In a {@code
   * BeforeAll} method, only the marks of the class count. Code outside a test, such as a child
   * process, always runs in real time.
   */
  public static boolean isRealTime() {
    return MARKS.get().isEmpty() || MARKS.get().getFirst();
  }

  /** Fails the running test unless it is marked. The message names the fixture. */
  public static void requireRealTime(String fixture) {
    if (!isRealTime()) {
      throw new AssertionError(fixture + " uses real time, so its test must be marked @RealTime");
    }
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    boolean isMarked =
        switch (test.getSource().orElse(null)) {
          case MethodSource source ->
              SuiteFilter.isRealTime(source.getJavaClass(), source.getJavaMethod());
          case ClassSource source -> SuiteFilter.isRealTime(source.getJavaClass());
          case null, default -> isRealTime();
        };
    MARKS.get().push(isMarked);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    MARKS.get().pop();
  }
}
