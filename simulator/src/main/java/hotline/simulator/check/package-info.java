/**
 * The invariants of every simulated world. Checkers see what a party or a network could see: a
 * node's answers to its officer and to its peers, and the bytes of its copy. They share no rule
 * with the node, so that a rule that is wrong there is not wrong here too.
 *
 * <ul>
 *   <li>Nothing acknowledged is lost: a statement that was acknowledged to an officer comes into
 *       the record or is taken back there; a promised place has that leaf; a 204 to an urgent
 *       message outlives every cut; a cosigned size is never forgotten.
 *   <li>No statement stands twice; chains have no gap, and their times do not go back.
 *   <li>Every copy is a prefix of the longest, byte by byte. Confirmed entries never shrink while a
 *       node runs, and the host shows none as confirmed that too few have cosigned.
 *   <li>An urgent message arrives within 4 s of an open way between two running nodes. An
 *       unreachable party is reported within 20 s, and no longer than 4 s after the way is open.
 *   <li>Everything that an honest node accepts is signed by its party, for this line. From its
 *       revocation on a key signs nothing valid, and its earlier statements stay. An officer's key
 *       likewise, but never keeps an urgent statement out.
 *   <li>No trouble and no evidence accuses an honest party. Each folder of evidence convinces a
 *       stranger ({@code Convictions}). A node that was shown another history, or other outcomes
 *       than its own, twice has evidence; nobody cosigns a forged checkpoint.
 *   <li>15 minutes after all is repaired everything said is recorded and confirmed everywhere. No
 *       loop, call or start ends in an exception, and a node starts after every cut on a disk that
 *       works.
 * </ul>
 *
 * <p>Not seen here: a thief who goes on in the victim's own chain before the revocation, because
 * nobody can tell the two apart; a host that keeps up two whole, valid histories; and wrongs within
 * opened volumes. The last two have tests of their own.
 */
@NullMarked
package hotline.simulator.check;

import org.jspecify.annotations.NullMarked;
