/**
 * The rules by which terms are proposed, signed and come into force. They turn statements into
 * effects. Terms must never come into force without the signature of every party.
 *
 * <p><b>Parties join and leave through terms that all sign.</b> All old and new parties must sign a
 * change of membership, including a party that leaves, because no party could rely on a line from
 * which the others can remove it. After a party has left, none of its statements is accepted, not
 * even a STOP. Membership is all or nothing, so that nobody relies on a party that no longer takes
 * part. The former party's notices remain until they end, because its aircraft may still be flying.
 */
@NullMarked
package hotline.line.agreement;

import org.jspecify.annotations.NullMarked;
