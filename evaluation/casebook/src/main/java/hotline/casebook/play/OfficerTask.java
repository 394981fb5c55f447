package hotline.casebook.play;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A task that South's officer must perform.
 *
 * @param instruction the instruction shown to the officer, such as "Acknowledge the STOP"
 * @param assumedReactionTime the assumed (not measured) reaction time of the simulated officer
 * @param isDone tests whether the task has been done
 */
public record OfficerTask(
    String instruction, Duration assumedReactionTime, BooleanSupplier isDone) {}
