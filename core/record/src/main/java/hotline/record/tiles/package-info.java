/**
 * Stores a log as C2SP tlog-tiles files, writes them in a crash-safe manner, and reads untrusted
 * copies.
 *
 * <p>{@link hotline.record.tiles.LogStore} is a party's own copy, with a single writer. {@link
 * hotline.record.tiles.VerifiedLog} reads any copy against a checkpoint. Neither may ever return
 * data that does not hash to the root for which it was requested.
 */
@NullMarked
package hotline.record.tiles;

import org.jspecify.annotations.NullMarked;
