/**
 * Guides this party's flights around obstacles: finds the keep-outs and blocks that a flight
 * crosses, the levels and times that clear each, and what the pilots have yet to be told.
 *
 * <p>Everything is computed from what this node already knows. Nothing is sent to another party,
 * and no flight is changed or refused.
 *
 * <p><b>Telling a pilot is confirmed separately from acknowledging.</b> An acknowledgement means
 * that an officer has heard an item, and F2 gives one without reading it. A reminder to tell a
 * pilot therefore has its own confirmation, which names the version of the flight or keep-out that
 * was displayed.
 */
@NullMarked
package hotline.node.service.guidance;

import org.jspecify.annotations.NullMarked;
