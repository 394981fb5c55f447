/** The report of a day, and the form that repeats its flights. */
@NullMarked
package hotline.console.report;

import org.jspecify.annotations.NullMarked;
