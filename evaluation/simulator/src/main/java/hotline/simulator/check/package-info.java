/**
 * The invariants of every simulated world. The checks observe only what a party or the network
 * could observe: a node's replies to its officer and its peers, and the bytes of its copy of the
 * record. They share no rule with the node, so that a defect there is not repeated here.
 *
 * <ul>
 *   <li>Nothing that was acknowledged is lost. A statement acknowledged to an officer is recorded
 *       or withdrawn, a promised index holds the promised leaf, an urgent message acknowledged with
 *       HTTP 204 survives every power cut, and a cosigned size is never forgotten.
 *   <li>No statement is recorded twice. Chains have no gaps, and their times never decrease.
 *   <li>Every copy is a byte-for-byte prefix of the longest. The confirmed size never shrinks while
 *       a node runs, and the host confirms no entry that too few parties have cosigned.
 *   <li>An urgent message arrives within 4 s over a working link between two running nodes. An
 *       unreachable party is reported within 20 s, and the warning clears within 4 s after the link
 *       recovers.
 *   <li>Everything that an honest node accepts is signed by its party, for this line. A revoked key
 *       signs nothing valid, and its earlier statements remain. The same holds for an officer's
 *       key, except that it never causes an urgent statement to be refused.
 *   <li>No warning or evidence accuses an honest party. Each folder of evidence convinces a
 *       third-party verifier. A node that was twice shown a different history or different outcomes
 *       has evidence, and nobody cosigns a forged checkpoint.
 *   <li>Within 15 minutes after all faults are repaired, every statement is recorded and confirmed
 *       everywhere. No loop, call or start ends in an exception, and a node with a working disk
 *       starts after every power cut.
 * </ul>
 *
 * <p>These checks do not cover a thief who continues the victim's own chain before the revocation,
 * because nobody can tell the two apart. Nor do they cover a host that maintains two complete,
 * valid histories, or falsehoods within disclosed volumes; those two have their own tests.
 */
@NullMarked
package hotline.simulator.check;

import org.jspecify.annotations.NullMarked;
