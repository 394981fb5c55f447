/**
 * The common representation of surveillance data for all feed formats.
 *
 * <p>Every decoder produces {@link hotline.traffic.report.TargetReport}s. Missing values are null
 * and are never guessed. Pressure altitude and geometric height are separate fields, and one is
 * never substituted for the other. All values are integers: µs, 10⁻⁹ degree, feet, and thousandths
 * of a knot and of a degree.
 *
 * <p>No decoder reads SIL, SDA, NACv or NICbaro, because they describe the installed equipment
 * rather than one report.
 */
@NullMarked
package hotline.traffic.report;

import org.jspecify.annotations.NullMarked;
