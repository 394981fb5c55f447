/**
 * Recomputes states of the line, to verify snapshots and to answer queries about the past.
 *
 * <p>A follower continues to cosign while its snapshot is checked, but does not accuse anyone of a
 * wrong entry or outcome. The urgent lane and the pages never wait for the check.
 *
 * <p>A peer's confirmation shows that two parties hold the same state, but not that the new code
 * would compute it, so the check continues after a confirmation and still discards a snapshot that
 * differs.
 */
@NullMarked
package hotline.node.record.snapshot;

import org.jspecify.annotations.NullMarked;
