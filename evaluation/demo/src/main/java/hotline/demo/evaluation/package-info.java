/**
 * Commands that evaluate Hotline with recorded cases, recorded traffic and simulation. They need no
 * running node, and read no file beyond a stated size.
 */
@NullMarked
package hotline.demo.evaluation;

import org.jspecify.annotations.NullMarked;
