package hotline.line.terms;

import static hotline.line.terms.Unit.DAY_US;
import static hotline.line.terms.Unit.DURATION;
import static hotline.line.terms.Unit.FEET;
import static hotline.line.terms.Unit.MINUTE_US;
import static hotline.line.terms.Unit.SECOND_US;

import hotline.line.base.Require;
import hotline.line.body.Kind;

/**
 * The parameters for dividing a flight path into volumes, and for moving a flight in height or time
 * to resolve a conflict.
 *
 * @param segmentUs the duration of one volume
 * @param verticalStepFt the step for height shifts
 * @param verticalLimitFt the maximum height shift, up or down
 * @param timeStepUs the step for time shifts
 * @param timeLimitUs the maximum time shift, earlier or later
 */
public record Planning(
    long segmentUs, long verticalStepFt, long verticalLimitFt, long timeStepUs, long timeLimitUs) {
  private static final long HEIGHT_SHIFT_MAX_FT = 50_000;

  /**
   * The maximum number of height steps or time steps by which the planner may move a flight. The
   * planner tries every step, so this limit bounds its search.
   */
  private static final long SHIFT_STEPS_PER_LIMIT_MAX = 100;

  private static final NumericClauseBuilder<Planning> NUMERIC_FIELDS =
      new NumericClauseBuilder<>(
              numbers -> new Planning(numbers[0], numbers[1], numbers[2], numbers[3], numbers[4]))
          .beginParagraph("planning", Kind.NOTICE, Kind.CONFLICT)
          .addNumber("planning-segment", Planning::segmentUs, DURATION, SECOND_US, DAY_US)
          .addNumber("planning-height-step", Planning::verticalStepFt, FEET, 1, HEIGHT_SHIFT_MAX_FT)
          .addNumber(
              "planning-height-limit", Planning::verticalLimitFt, FEET, 0, HEIGHT_SHIFT_MAX_FT)
          .addNumber("planning-time-step", Planning::timeStepUs, DURATION, SECOND_US, DAY_US)
          .addNumber("planning-time-limit", Planning::timeLimitUs, DURATION, 0, DAY_US);

  public static final Clause<Planning> CLAUSE =
      NUMERIC_FIELDS.buildClause(
          8, "planning", new Planning(2 * MINUTE_US, 500, 2_000, MINUTE_US, 10 * MINUTE_US));

  public Planning {
    NUMERIC_FIELDS.checkBounds(segmentUs, verticalStepFt, verticalLimitFt, timeStepUs, timeLimitUs);
    requireLimitIsMultipleOfStep("planning-height-limit", verticalLimitFt, verticalStepFt);
    requireLimitIsMultipleOfStep("planning-time-limit", timeLimitUs, timeStepUs);
  }

  private static void requireLimitIsMultipleOfStep(String name, long limit, long step) {
    Require.that(
        limit % step == 0 && limit / step <= SHIFT_STEPS_PER_LIMIT_MAX,
        "clause.error.steps",
        Clause.label(name),
        SHIFT_STEPS_PER_LIMIT_MAX);
  }
}
