/**
 * Declares the take-offs, delays and landings that the node learns of, and lists the flights that
 * need attention.
 */
@NullMarked
package hotline.node.service.follow;

import org.jspecify.annotations.NullMarked;
