/**
 * Sends and lists keep-outs, and determines which of this party's flights and aircraft they affect.
 *
 * <p>A keep-out is a STOP, so {@code service.message} delivers, replaces and lifts it, and its
 * alarm never waits for this package. What is computed here is never sent to another party.
 *
 * <p>Liftings are sent only when the whole keep-out ends, never when it is changed. A lifting could
 * otherwise overtake the new version, and leave the area unprotected in between. Keep-outs are
 * counted apart from plain STOPs everywhere except in the line's state, because nodes of different
 * releases compare digests of that state. The message ledger retains what the state drops.
 */
@NullMarked
package hotline.node.service.keepout;

import org.jspecify.annotations.NullMarked;
