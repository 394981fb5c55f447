/**
 * One track an aircraft, across all feeds: reports enter in any order, tracks leave.
 *
 * <p>An unreported value is absent. Impossible and repeated reports are left out and counted.
 * Pressure height and geometric height are two things and neither ever stands for the other. A
 * track whose data stops is coasting, then lost, and stays until its room is needed. No clock, no
 * I/O, no chance; time comes with each call.
 */
@NullMarked
package hotline.traffic.track;

import org.jspecify.annotations.NullMarked;
