/**
 * Both sides of the C2SP {@code add-checkpoint} call: the witness, which cosigns only extensions of
 * the tree that it last cosigned, and the log that requests the cosignature.
 *
 * <p>Requests and replies are passed as bytes, and the time as an argument; the caller provides
 * HTTP. A witness must never release a cosignature before its tree is durable, nor cosign two trees
 * of which neither is a prefix of the other.
 */
@NullMarked
package hotline.record.witness;

import org.jspecify.annotations.NullMarked;
