/**
 * Finds changes of level and time that resolve the conflicts of one party's flights. {@link
 * hotline.planner.Planner} takes a {@link hotline.planner.PlanningProblem} and returns a {@link
 * hotline.planner.Resolution}.
 *
 * <p>A resolution never creates a conflict, either with another party or among the party's own
 * flights. It is usually, but not provably, the best one: the search is a heuristic.
 *
 * <p>The package uses no clock, files or threads. The effort of the search is counted in steps, so
 * the same problem always gives the same resolution.
 */
@NullMarked
package hotline.planner;

import org.jspecify.annotations.NullMarked;
