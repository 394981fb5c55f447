/**
 * Computes statistics on flights, breaches, answer times and line checks, which every node derives
 * identically from the record. The input is each entry's effects, once and in order. All figures
 * are integers. They are based on the times that the parties signed, so a party's wrong clock
 * affects them. Only statements in the line's own mode are counted.
 */
@NullMarked
package hotline.line.statistics;

import org.jspecify.annotations.NullMarked;
