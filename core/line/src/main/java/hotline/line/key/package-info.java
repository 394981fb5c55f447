/**
 * The enrolment and revocation of keys. The rules turn statements signed by root keys into effects.
 * A revocation does not affect earlier statements.
 *
 * <p>Only a party's root key may add or revoke its keys, and a revoked key must never become valid
 * again.
 */
@NullMarked
package hotline.line.key;

import org.jspecify.annotations.NullMarked;
