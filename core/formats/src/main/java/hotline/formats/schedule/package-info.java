/** Reads the schedules of NOTAMs, and expands them into periods that enclose the stated times. */
@NullMarked
package hotline.formats.schedule;

import org.jspecify.annotations.NullMarked;
