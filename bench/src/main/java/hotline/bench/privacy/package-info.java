/**
 * Measures how much the record alone reveals of flights: an adversary with nothing but notices,
 * measured against the tracks that they were made from. Recorded traffic enters, a table leaves.
 *
 * <p>What must never happen here: that the adversary reads anything but the record.
 */
@NullMarked
package hotline.bench.privacy;

import org.jspecify.annotations.NullMarked;
