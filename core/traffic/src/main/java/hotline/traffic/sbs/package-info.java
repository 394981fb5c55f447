/**
 * Decodes the BaseStation text format, which receivers serve on port 30003, into target reports.
 *
 * <p>Parsing is strict and never throws: a line that is not fully understood is rejected.
 *
 * <p>The emergency column is ignored, because receivers derive it from the squawk.
 */
@NullMarked
package hotline.traffic.sbs;

import org.jspecify.annotations.NullMarked;
