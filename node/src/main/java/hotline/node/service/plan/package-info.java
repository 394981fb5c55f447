/**
 * Runs the planner in the node: obtains the other parties' volumes by enquiry, presents the plan,
 * and applies the moves that the officer chooses.
 *
 * <p>No flight changes without a request to move it. Airspace that could not be obtained is never
 * treated as free, and is never reported as proof that no move exists.
 */
@NullMarked
package hotline.node.service.plan;

import org.jspecify.annotations.NullMarked;
