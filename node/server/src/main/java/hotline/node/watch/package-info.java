/**
 * Holds what the checks of live traffic know about the line: the terms, the flights and the
 * settings. The record's side pushes these facts into {@link hotline.node.watch.WatchContext},
 * which lives as long as the node.
 *
 * <p>Nothing in this package reads a file or the record. The checks and their views therefore
 * continue with the last known flights while the record hangs or is closed.
 */
@NullMarked
package hotline.node.watch;

import org.jspecify.annotations.NullMarked;
