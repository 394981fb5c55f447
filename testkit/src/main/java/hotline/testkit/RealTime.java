package hotline.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test whose verdict can depend on the machine's load, because it runs nodes on real
 * threads or its subject is a timeout, Raft or a race. The gate and the long suite run such tests
 * last and one at a time, so that each has a core to spare.
 *
 * <p>This mark selects only the stage and the {@linkplain TestClock clock of the fixtures}. {@link
 * GateTest} and {@link LongTest} select the suite.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface RealTime {}
