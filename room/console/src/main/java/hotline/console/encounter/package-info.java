/** The page of the log of encounters. */
@NullMarked
package hotline.console.encounter;

import org.jspecify.annotations.NullMarked;
