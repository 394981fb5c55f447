/**
 * A witness of a line: checkpoints of both logs come in by the C2SP call, cosignatures leave, and
 * the newest checkpoint of each is all that is kept. No statement ever comes here, and nothing is
 * cosigned that does not continue the last cosigned tree.
 *
 * <p>It is a program of its own: a node that holds the record and promises not to look is no
 * witness.
 */
@NullMarked
package hotline.node.witness;

import org.jspecify.annotations.NullMarked;
