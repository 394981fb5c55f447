/**
 * The simulation in which a case runs: two real nodes, their officers and one injected fault. A run
 * without a listener is determined by its seed alone and does not follow the real clock.
 *
 * <p>A case waits minutes for officers and timeouts, under five variations, but in simulated time
 * this takes a fraction of a second. In a drill, simulated time follows the real clock, and browser
 * requests run while the scenario is paused.
 */
@NullMarked
package hotline.casebook.play;

import org.jspecify.annotations.NullMarked;
