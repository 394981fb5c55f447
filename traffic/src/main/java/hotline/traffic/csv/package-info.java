/**
 * Tables as text: lines enter; rows leave, or the line, column and cause of a problem.
 *
 * <p>Total: any text gives one or the other. A missing value is absent, and never guessed. No
 * clock, no I/O.
 */
@NullMarked
package hotline.traffic.csv;

import org.jspecify.annotations.NullMarked;
