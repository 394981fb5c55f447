/** Live traffic and its alerts. */
@NullMarked
package hotline.console.traffic;

import org.jspecify.annotations.NullMarked;
