package hotline.planner;

/**
 * Numbers the candidate moves of one flight. A row of the grid is a change of level, a column is a
 * change of time, and a cell is one move. The grid always contains the cell for not moving.
 */
record MoveGrid(StepRange levelSteps, StepRange timeSteps, long stepFeet, long stepUs) {
  private static final int LEVEL_STEPS_MAX = 20;
  private static final int TIME_STEPS_MAX = 40;

  /**
   * Returns the grid of a flight with the given offset. Very fine steps are replaced by a multiple,
   * which is the same for all flights, so that a grid has only a few thousand cells.
   */
  static MoveGrid of(MoveLimits limits, Displacement offset) {
    long stepFeet = coarsenStep(limits.stepFeet(), limits.limitFeet(), LEVEL_STEPS_MAX);
    long stepUs = coarsenStep(limits.stepUs(), limits.limitUs(), TIME_STEPS_MAX);
    return new MoveGrid(
        allowedSteps(offset.feet(), stepFeet, limits.limitFeet()),
        allowedSteps(offset.us(), stepUs, limits.limitUs()),
        stepFeet,
        stepUs);
  }

  private static long coarsenStep(long step, long limit, int stepsMax) {
    return step * Math.max(1, Math.ceilDiv(limit / step, stepsMax));
  }

  private static StepRange allowedSteps(long offset, long step, long limit) {
    // A flight that was moved under doubled limits is at most three times the limit away from any
    // valid offset.
    int stepsMax = (int) (3 * limit / step);
    return new StepRange(
        Math.clamp(Math.ceilDiv(-limit - offset, step), -stepsMax, 0),
        Math.clamp(Math.floorDiv(limit - offset, step), 0, stepsMax));
  }

  /** Returns the grid of all moves of this flight relative to another flight. */
  MoveGrid relativeTo(MoveGrid other) {
    return new MoveGrid(
        levelSteps.minus(other.levelSteps), timeSteps.minus(other.timeSteps), stepFeet, stepUs);
  }

  /** Returns this grid with further changes of time, which reach at least so far on each side. */
  MoveGrid widenedBy(long us) {
    int steps = Math.toIntExact(Math.ceilDiv(us, stepUs));
    return new MoveGrid(
        levelSteps, timeSteps.minus(new StepRange(-steps, steps)), stepFeet, stepUs);
  }

  /** Returns the row of this grid in which the level does not change. */
  MoveGrid withoutLevels() {
    return new MoveGrid(new StepRange(0, 0), timeSteps, stepFeet, stepUs);
  }

  int cellCount() {
    return levelSteps.size() * timeSteps.size();
  }

  /** Returns the cell for not moving. */
  int noMoveCell() {
    return cellAt(0, 0);
  }

  int cellAt(int level, int time) {
    return (level - levelSteps.first()) * timeSteps.size() + time - timeSteps.first();
  }

  int levelStepOf(int cell) {
    return cell / timeSteps.size() + levelSteps.first();
  }

  int timeStepOf(int cell) {
    return cell % timeSteps.size() + timeSteps.first();
  }

  Displacement displacementOf(int cell) {
    return new Displacement(levelStepOf(cell) * stepFeet, timeStepOf(cell) * stepUs);
  }
}
