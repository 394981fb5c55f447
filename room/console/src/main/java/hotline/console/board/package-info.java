/**
 * The drawings of the day board: its time axis, and the panel of the selected flight. They are
 * rendered on the server, and every choice is a link, so the board needs no script.
 */
@NullMarked
package hotline.console.board;

import org.jspecify.annotations.NullMarked;
