/**
 * The follower's side of the record: it submits statements, copies and verifies the host's entries,
 * and stores evidence if the host breaks a promise or forks the record.
 *
 * <p>A cosignature states that the follower holds and has verified the entries; it does not state
 * that the host serves them.
 *
 * <p><b>The other parties show that a copy of the record is current.</b> A checkpoint carries no
 * signed time, because a dishonest host could sign a fresh time on an old tree. Instead, followers
 * compare their checkpoints. A longer one with the host's signature proves that entries are
 * missing, whoever serves it. A follower fetches them from that party only if nothing has arrived
 * from the host for one round of the comparison, so a healthy line transfers each entry once.
 */
@NullMarked
package hotline.node.record.follower;

import org.jspecify.annotations.NullMarked;
