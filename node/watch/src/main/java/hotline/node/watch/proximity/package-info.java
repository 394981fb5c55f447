/**
 * Runs the area proximity warning in a node. The inputs are the live traffic, this party's notices
 * and the known airspace of other parties; the outputs are warnings for the officer.
 *
 * <p>The checks run on their own thread, so they do not delay the thread that checks separation.
 * Nothing is sent to another party.
 *
 * <p><b>Switching off a flight's warning does not exempt its aircraft.</b> Officers switch off the
 * area proximity warning for a flight because of civil traffic in its corridor. That must not also
 * hide their own aircraft entering the other party's airspace, which is the accident that the line
 * exists to prevent.
 */
@NullMarked
package hotline.node.watch.proximity;

import org.jspecify.annotations.NullMarked;
