package hotline.node.web.http;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Provides enough carrier threads that a request with a STOP does not wait for other requests.
 *
 * <p>The HTTP server handles each request on a virtual thread. By default, the JVM has one carrier
 * thread for each core, and never takes a carrier away from a virtual thread that is computing. On
 * two cores, two requests that render pages would therefore prevent the node from even reading a
 * third. With spare carriers, the operating system shares the cores among all of them.
 */
final class CarrierThreads {
  /**
   * The number of carriers in addition to one for each core. A virtual thread that waits for a file
   * also keeps its carrier, so this exceeds the number of renderings, background loops and calls of
   * other parties that can hang on the disk together. A carrier exists only while it is needed.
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
