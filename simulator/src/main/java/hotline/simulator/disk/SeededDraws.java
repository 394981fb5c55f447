package hotline.simulator.disk;

/** Random draws of a disk; one seed gives the same draws. */
@FunctionalInterface
public interface SeededDraws {
  /** One of 0 to {@code bound - 1}. */
  int of(int bound);
}
