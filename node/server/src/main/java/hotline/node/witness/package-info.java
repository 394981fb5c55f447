/**
 * A witness of a line. It receives checkpoints of the record and the outcome log through the C2SP
 * witness protocol, returns cosignatures, and stores only the latest checkpoint of each log. It
 * never receives statements, and never cosigns a checkpoint that does not extend the last one it
 * cosigned.
 *
 * <p>The witness is a separate program that never holds the record, so the parties need not trust
 * it with the record's contents.
 */
@NullMarked
package hotline.node.witness;

import org.jspecify.annotations.NullMarked;
