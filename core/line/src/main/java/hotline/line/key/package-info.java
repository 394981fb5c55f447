/**
 * The enrolment and revocation of keys. The rules turn statements signed by root keys into effects.
 * A revocation does not affect earlier statements.
 *
 * <p>Only a party's root key may add or revoke its keys, and a revoked key must never become valid
 * again.
 *
 * <p><b>A party changes its node keys without the others' consent.</b> A party that has lost a key
 * must not have to wait for the signature of a party with which it is in dispute. Enrolments and
 * revocations travel in the urgent lane, so the host cannot delay a revocation. Both only add to a
 * set, so the result is the same in any order. Two parties may enrol the same key; if that were
 * refused, the host could block an enrolment that it sees coming by enrolling the key first.
 */
@NullMarked
package hotline.line.key;

import org.jspecify.annotations.NullMarked;
