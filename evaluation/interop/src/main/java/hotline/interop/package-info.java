/**
 * The conformance test for other implementations of the urgent profile (spec/urgent-profile.md).
 *
 * <p>The test plays the host of a temporary line in test mode. It uses a node's own TLS, HTTP,
 * decoders and rules, so it accepts what a node accepts. It is not a node, because it must also
 * misbehave: it forges signatures, repeats statements and withholds receipts. What happens at the
 * peer's own terminal is done and reported by a {@link hotline.interop.PeerOperator}.
 */
@NullMarked
package hotline.interop;

import org.jspecify.annotations.NullMarked;
