/**
 * The host's side of the record: it admits statements, orders them, publishes checkpoints and
 * collects cosignatures.
 *
 * <p><b>Admission is decided after ordering.</b> Signatures are verified before a statement is
 * ordered. Whether the statement fits its chain, is a duplicate or uses a revoked key depends on
 * the entries before it, so these checks run in the code that applies the ordered log. Running them
 * earlier would require a second, speculative state and a means of rolling it back.
 *
 * <p><b>A host checks the other parties' copies before it orders.</b> A host that was restored from
 * an old backup would begin a second history with its first new entry, and every follower could
 * then prove misconduct by an honest party. The host therefore first inspects the other parties'
 * copies of the record. It stops only if it finds its own signature on a longer or different
 * checkpoint; if an unsigned claim were enough, any party could stop the host at will. A host that
 * can reach no other party orders nothing until an administrator tells it to proceed.
 */
@NullMarked
package hotline.node.record.host;

import org.jspecify.annotations.NullMarked;
