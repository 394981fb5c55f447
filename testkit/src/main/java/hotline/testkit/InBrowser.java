package hotline.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that drives a browser. Each run of the CI script {@code .ci/run} includes a
 * different twelfth of these tests, and all those that are also marked {@link GateTest}. The script
 * {@code .ci/long} runs all of them.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface InBrowser {
  /**
   * The number of groups into which the browser tests are divided. Each run of {@code .ci/run}
   * includes one group.
   */
  int SLICES = 12;
}
