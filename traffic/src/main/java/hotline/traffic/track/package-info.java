/**
 * Fuses reports from all feeds, which may arrive in any order, into one track per aircraft.
 *
 * <p>Unreported values are null. Impossible and repeated values are discarded and counted. Pressure
 * altitude and geometric height are never substituted for each other. A track whose data stops is
 * first coasting and then lost, and is retained until its space is needed. The package uses no
 * clock, I/O or randomness; the time is passed in with each call.
 */
@NullMarked
package hotline.traffic.track;

import org.jspecify.annotations.NullMarked;
