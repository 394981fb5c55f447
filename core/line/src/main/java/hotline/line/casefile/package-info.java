/**
 * The features that incidents and working group cases (together called files) have in common:
 * motions, vetoes, tasks, closing and reopening. A motion is agreed only when every required party
 * has signed it. No party can change another party's text, and vetoed or retracted motions stay
 * visible.
 *
 * <p><b>Nothing is overwritten in a dispute.</b> New versions, positions and answers are appended,
 * and the latest one applies. The terms in force when a proposal is submitted determine who must
 * sign it, so later terms cannot turn it into an agreement that the parties never signed. Only the
 * required signers can veto it. A finding cannot be vetoed, because an incident could otherwise be
 * left without one.
 *
 * <p>Only its owner can attach evidence. An item belongs to one incident, so another party could
 * otherwise hide it in an unrelated one. Any party can reopen a closed incident or case; if
 * reopening needed everyone's consent, each party could suppress new facts.
 */
@NullMarked
package hotline.line.casefile;

import org.jspecify.annotations.NullMarked;
