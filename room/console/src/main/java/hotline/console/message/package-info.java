/** Messages and their translations. */
@NullMarked
package hotline.console.message;

import org.jspecify.annotations.NullMarked;
