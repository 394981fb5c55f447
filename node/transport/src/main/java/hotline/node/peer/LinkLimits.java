package hotline.node.peer;

import java.time.Duration;

/**
 * Defines the slowest link that a line supports. The time limits of calls between nodes are derived
 * from it.
 */
public final class LinkLimits {
  /**
   * The lowest rate that a transfer must sustain, in bytes per second. It is half the capacity of a
   * 9.6 kbit/s link.
   */
  static final int LOWEST_BYTES_PER_SECOND = 600;

  private LinkLimits() {}

  /** Returns how long a transfer of this size may take at the lowest rate. */
  public static Duration transferTimeAtLowestRate(long bytes) {
    return Duration.ofMillis(bytes * 1_000 / LOWEST_BYTES_PER_SECOND);
  }
}
