/**
 * Sends and lists keep-outs, and determines which of this party's flights and aircraft they affect.
 *
 * <p>A keep-out is a STOP, so {@code service.message} delivers, replaces and lifts it, and its
 * alarm never waits for this package. What is computed here is never sent to another party.
 */
@NullMarked
package hotline.node.service.keepout;

import org.jspecify.annotations.NullMarked;
