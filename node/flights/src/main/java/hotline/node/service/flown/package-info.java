/**
 * Places flights at their real times, and collects the traffic against which a flight is checked.
 */
@NullMarked
package hotline.node.service.flown;

import org.jspecify.annotations.NullMarked;
