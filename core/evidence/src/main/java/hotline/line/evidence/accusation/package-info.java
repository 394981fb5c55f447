/**
 * Writes and verifies files that prove a party's violation to a third-party verifier. Only the
 * accused party's own signature counts as proof.
 */
@NullMarked
package hotline.line.evidence.accusation;

import org.jspecify.annotations.NullMarked;
