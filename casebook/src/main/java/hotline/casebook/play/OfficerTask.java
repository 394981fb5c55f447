package hotline.casebook.play;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * One thing that South's officer has to do.
 *
 * @param order the task as an instruction: "Accept the STOP"
 * @param assumed the reaction time of the played officer; an assumption, not a measurement
 * @param isDone whether a person has done it on the page
 */
public record OfficerTask(String order, Duration assumed, BooleanSupplier isDone) {}
