package hotline.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that takes about ten seconds or more, or needs external tools. These tests are
 * divided into groups, called slices. Each run of {@code .ci/run} includes one slice, and {@code
 * .ci/long} runs all of them.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface LongTest {
  /**
   * The number of groups into which the long tests are divided. Each run of {@code .ci/run}
   * includes one group.
   */
  int SLICES = 12;

  /**
   * Returns the number of this test's group, counted from 0 and below {@link #SLICES}. Groups are
   * assigned by hand, so that two slow tests never fall into the same CI run.
   */
  int slice();
}
