/** The page that leads the officers of a new line through its first steps. */
@NullMarked
package hotline.console.start;

import org.jspecify.annotations.NullMarked;
