/**
 * Parses CSV tables into rows, and reports the line, column and cause of each problem.
 *
 * <p>Any text yields either rows or problems. Missing values are never guessed. The package uses no
 * clock or I/O.
 */
@NullMarked
package hotline.traffic.csv;

import org.jspecify.annotations.NullMarked;
