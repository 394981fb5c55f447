/**
 * Implements the sending side of the routine lane. Statements are signed in order, stored, and then
 * sent until they are recorded or refused. Nothing is sent before it is on disk, and nothing is
 * signed twice.
 *
 * <p><b>Only a statement that is sent alone can be refused.</b> Pipelined batches travel on
 * separate connections and can overtake each other. A refusal for the resulting gap would be final,
 * and would end the chain. The host therefore never refuses a statement of a batch: it either
 * returns a promise or does not. The sender learns of a refusal only by sending its oldest
 * statement alone. The host does wait for the preceding batch, but only to save retries, so safety
 * does not depend on the host's version.
 *
 * <p>The withdrawal of a notice carries the notice's original time, because with a later time the
 * host would refuse all statements that were signed in between.
 *
 * <p>A node has up to four batches in flight, and its writers take turns to sign one chain. Each
 * statement waits for three syncs, which it shares with its batch: the sender's outbox, the
 * sequencer's log, and the sender's file of promises.
 */
@NullMarked
package hotline.node.outbox;

import org.jspecify.annotations.NullMarked;
