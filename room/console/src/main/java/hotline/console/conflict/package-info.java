/** Presents a conflict between two declared flights, in the same way on every page. */
@NullMarked
package hotline.console.conflict;

import org.jspecify.annotations.NullMarked;
