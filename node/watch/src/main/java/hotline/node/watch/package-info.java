/**
 * The live watch. The subpackages read the feeds, run the checks and store their results.
 *
 * <p>This package holds what the checks of live traffic know about the line: the terms, the flights
 * and the settings. The record's side pushes these facts into {@link
 * hotline.node.watch.WatchContext}, which lives as long as the node.
 *
 * <p>None of its own classes reads a file or the record. The checks and their views therefore
 * continue with the last known flights while the record hangs or is closed.
 */
@NullMarked
package hotline.node.watch;

import org.jspecify.annotations.NullMarked;
