/** Decides which changes of level and time a flight may make while the line is suspended. */
@NullMarked
package hotline.line.move;

import org.jspecify.annotations.NullMarked;
