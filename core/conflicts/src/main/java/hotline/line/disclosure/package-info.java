/**
 * The signed documents that nodes exchange, and the policy for disclosing exact volumes.
 *
 * <p>{@link hotline.line.disclosure.DisclosurePolicy} discloses a volume only if it intersects the
 * requester's notice or enquiry. Received bytes are untrusted, and every answer must be verified
 * against the record before use. The caller supplies times, nonces and secrets.
 */
@NullMarked
package hotline.line.disclosure;

import org.jspecify.annotations.NullMarked;
