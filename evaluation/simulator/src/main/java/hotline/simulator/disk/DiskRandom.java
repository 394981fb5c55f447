package hotline.simulator.disk;

/**
 * The source of a simulated disk's random decisions, such as which unsynced writes survive a power
 * cut. The same seed gives the same values.
 */
@FunctionalInterface
public interface DiskRandom {
  /** Returns a random number from 0 to {@code bound - 1}. */
  int nextInt(int bound);
}
