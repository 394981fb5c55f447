/**
 * Plays a recorded feed through a node's own decoders, tracker and checks on a simulated clock, and
 * reports what an officer would have been told.
 */
@NullMarked
package hotline.demo.replay;

import org.jspecify.annotations.NullMarked;
