/**
 * Tracks which keys of each party are enrolled or revoked, also while the record is unavailable.
 */
@NullMarked
package hotline.node.record.keys;

import org.jspecify.annotations.NullMarked;
