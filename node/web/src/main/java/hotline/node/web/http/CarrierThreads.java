package hotline.node.web.http;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Provides enough carrier threads that no virtual thread has to wait for others.
 *
 * <p>A node runs its background loops, its calls to other nodes and its WebSockets on virtual
 * threads. By default, the JVM has one carrier thread for each core, and never takes a carrier away
 * from a virtual thread that is computing. On two cores, two such threads would therefore hold up
 * the delivery of a STOP. With spare carriers, the operating system shares the cores among all of
 * them.
 */
final class CarrierThreads {
  /**
   * The number of carriers in addition to one for each core. A virtual thread that waits for a file
   * also keeps its carrier, so this exceeds the number of renderings, background loops and calls of
   * other parties that can hang on the disk together. A carrier is started only when it is needed.
   */
  private static final int SPARE_CARRIERS = 400;

  private CarrierThreads() {}

  /** Raises the number of carrier threads of the whole JVM, unless it is high enough already. */
  static synchronized void ensureSpareCarriers() {
    VirtualThreadSchedulerMXBean scheduler =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int required = Runtime.getRuntime().availableProcessors() + SPARE_CARRIERS;
    if (scheduler.getParallelism() < required) {
      scheduler.setParallelism(required);
    }
  }
}
