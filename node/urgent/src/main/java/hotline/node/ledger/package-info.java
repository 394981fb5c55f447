/**
 * Maintains a database of all messages between the parties and their replies, and derives from it
 * which messages are still open.
 */
@NullMarked
package hotline.node.ledger;

import org.jspecify.annotations.NullMarked;
