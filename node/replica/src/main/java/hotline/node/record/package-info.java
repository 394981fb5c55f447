/**
 * This party's copy of the record and the outcomes, and the state computed from them. The host
 * applies ordered entries and publishes signed checkpoints. A follower receives those checkpoints,
 * verifies the entries and cosigns. No entry is applied without being checked, and nothing is
 * signed or cosigned before it is on disk.
 *
 * <p><b>At start-up, the log is truncated to its checkpoint.</b> A starting node discards the
 * entries beyond its checkpoint, and writes them again from the sequencer's log or from the host's
 * record. Recovery therefore has a single case, and never has to guess which files are complete.
 */
@NullMarked
package hotline.node.record;

import org.jspecify.annotations.NullMarked;
