/**
 * Commands that need no running node and of which no node knows: simulated lines, the casebook and
 * its drills, judged encounters, recordings decoded and replayed.
 *
 * <p>A file that a person named enters; tables, JSON and CSV leave. {@code hotline.traffic}
 * computes; this package only reads and writes files. A file is never read beyond a stated size.
 */
@NullMarked
package hotline.cli.evaluation;

import org.jspecify.annotations.NullMarked;
