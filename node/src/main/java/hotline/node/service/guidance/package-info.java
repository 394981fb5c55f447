/**
 * Guides this party's flights around obstacles: finds the keep-outs and blocks that a flight
 * crosses, the levels and times that clear each, and what the pilots have yet to be told.
 *
 * <p>Everything is computed from what this node already knows. Nothing is sent to another party,
 * and no flight is changed or refused.
 */
@NullMarked
package hotline.node.service.guidance;

import org.jspecify.annotations.NullMarked;
