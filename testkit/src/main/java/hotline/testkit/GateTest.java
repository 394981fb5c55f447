package hotline.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that is too slow for {@code mvn verify}, because it takes more than about a third of
 * a second, repeats a case many times, starts processes or waits in real time. Both {@code .ci/run}
 * and {@code .ci/long} always run it.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface GateTest {}
