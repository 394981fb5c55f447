package hotline.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that drives a browser. The gate runs a rotating sixth of these tests, and those that
 * are also a {@link GateTest}. The long suite runs all of them.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface InBrowser {
  /** The number of rotations after which the gate has run every browser test. */
  int SLICES = 6;
}
