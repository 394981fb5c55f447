/**
 * Moves a party from a line whose host has left to the line that continues it.
 *
 * <p>{@link hotline.node.succession.LineSwitch} exchanges the line in a stopped node's data folder,
 * and survives an interruption at any point. The new line comes with a {@link
 * hotline.node.succession.CarryOver}, which lists what was still open on the old one. {@link
 * hotline.node.succession.CarryOverService} then submits those items through the node's ordinary
 * API, and shows a warning for each item until it has been carried over or dismissed.
 */
@NullMarked
package hotline.node.succession;

import org.jspecify.annotations.NullMarked;
