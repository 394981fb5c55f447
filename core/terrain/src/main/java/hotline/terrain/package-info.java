/**
 * The heights of sea level and of the ground. The EGM96 geoid is shipped with the program, and
 * ground elevations come from a folder of DTED files that the party supplies. A missing or damaged
 * elevation is always reported, and is never taken as zero.
 *
 * <p>The program also ships a coarse estimate of the highest ground, which is never returned as an
 * elevation. {@code core/terrain/data/build} generates it, and {@code NOTICE.txt} beside it credits
 * its sources.
 */
@NullMarked
package hotline.terrain;

import org.jspecify.annotations.NullMarked;
