package hotline.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that takes minutes or needs outside tools. The gate runs the tests of one slice, and
 * the long suite runs all of them.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface LongTest {
  /** The number of rotations after which the gate has run every long test. */
  int SLICES = 12;

  /**
   * Returns the slice, from 0 to {@code SLICES - 1}. Slices are assigned by hand, so that two slow
   * tests never fall into the same run of the gate.
   */
  int slice();
}
