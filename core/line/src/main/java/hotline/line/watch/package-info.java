/**
 * Tracks the officer on watch at each post, from WATCH-TAKE and WATCH-HANDOVER statements. A
 * handover takes effect only when someone takes the watch. The record shows both who was named and
 * who took over.
 */
@NullMarked
package hotline.line.watch;

import org.jspecify.annotations.NullMarked;
