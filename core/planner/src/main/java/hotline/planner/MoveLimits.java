package hotline.planner;

/**
 * The moves that the planner may propose. A move is a whole number of steps on each axis. The
 * limits apply to the total displacement from the flight as its officer last entered it.
 */
public record MoveLimits(long stepFeet, long limitFeet, long stepUs, long limitUs) {
  /** The greatest number of steps within a limit, which bounds the size of the search. */
  public static final int STEPS_PER_LIMIT_MAX = 200;

  private static final long LEVEL_LIMIT_MAX_FEET = 1_000_000;
  private static final long TIME_LIMIT_MAX_US = 366 * 86_400_000_000L;

  /** Rejects steps that are not positive and limits that are negative or too large. */
  public MoveLimits {
    requireValidStepAndLimit(stepFeet, limitFeet, LEVEL_LIMIT_MAX_FEET, "ft");
    requireValidStepAndLimit(stepUs, limitUs, TIME_LIMIT_MAX_US, "us");
  }

  /** Returns the same steps with both limits doubled. */
  public MoveLimits withDoubledLimits() {
    return new MoveLimits(stepFeet, 2 * limitFeet, stepUs, 2 * limitUs);
  }

  private static void requireValidStepAndLimit(long step, long limit, long max, String unit) {
    if (step < 1 || step > max || limit < 0 || limit > max || limit / step > STEPS_PER_LIMIT_MAX) {
      throw new IllegalArgumentException(
          "the step must be 1 to %d %s (was %d), and the limit must be 0 to %d %s (was %d) and at most %d steps"
              .formatted(max, unit, step, max, unit, limit, STEPS_PER_LIMIT_MAX));
    }
  }
}
