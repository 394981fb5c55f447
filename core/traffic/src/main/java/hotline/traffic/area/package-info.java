/**
 * The area proximity warning: detects aircraft that are inside a declared volume in which they do
 * not belong, or that will enter one within a minute.
 *
 * <p>The inputs are the states of aircraft and the protected areas; the output is at most one
 * warning for each area. The package uses no clock, I/O or randomness. An overload is always
 * reported, and silence of a track never ends a warning.
 */
@NullMarked
package hotline.traffic.area;

import org.jspecify.annotations.NullMarked;
