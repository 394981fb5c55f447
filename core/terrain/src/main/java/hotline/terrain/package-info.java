/**
 * The heights of sea level and of the ground. The EGM96 geoid is shipped with the program, and
 * ground elevations come from a folder of DTED files that the party supplies. A missing or damaged
 * elevation is always reported, and is never taken as zero.
 */
@NullMarked
package hotline.terrain;

import org.jspecify.annotations.NullMarked;
