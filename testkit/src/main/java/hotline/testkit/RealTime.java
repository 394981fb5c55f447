package hotline.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that runs in real time, because its subject is a process, a port, Raft or a race. It
 * is not part of {@code mvn verify}. The gate and the long suite run such tests last and one at a
 * time, so that each has a core to spare.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface RealTime {}
