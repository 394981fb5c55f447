/**
 * Measures how much the record alone reveals about flights. An adversary that sees only the notices
 * estimates each flight, and the estimate is compared with the recorded track.
 *
 * <p>The adversary must never read anything but the record.
 */
@NullMarked
package hotline.bench.privacy;

import org.jspecify.annotations.NullMarked;
