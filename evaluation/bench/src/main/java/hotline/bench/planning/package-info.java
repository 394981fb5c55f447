/** Measures how many conflicts the planner resolves in recorded traffic, and how fast. */
@NullMarked
package hotline.bench.planning;

import org.jspecify.annotations.NullMarked;
