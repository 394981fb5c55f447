/**
 * Plays the cases of docs/guide/casebook.md: to produce the results table, as a narration with both
 * consoles open, or as a drill for an officer. It never touches the folder or the keys of a real
 * line.
 */
@NullMarked
package hotline.casebook;

import org.jspecify.annotations.NullMarked;
