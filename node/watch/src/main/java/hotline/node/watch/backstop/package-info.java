/**
 * Runs the {@link hotline.safetynet.backstop.Backstop} on a node, and turns its collisions into
 * findings that sound and are logged. Nothing in this package sends a message.
 *
 * <p>The backstop has its own thread and its own copy of each feed's queue, and takes no lock that
 * the main watch holds while it checks a picture. It reads only two published results of the main
 * watch. The strips can add identifiers of our aircraft, and an alert can cover a collision. If the
 * main watch fails or stalls, its alerts become outdated and cover nothing.
 *
 * <p>Findings are not restored after a restart, because a danger that is still present is found
 * again within seconds.
 */
@NullMarked
package hotline.node.watch.backstop;

import org.jspecify.annotations.NullMarked;
