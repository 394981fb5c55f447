/** Breaches, incidents, cases of the working group, third parties and statistics. */
@NullMarked
package hotline.console.incident;

import org.jspecify.annotations.NullMarked;
