/**
 * Applies the facts about this party's flights, and gives the phase of each. Nothing else decides
 * whether one of those flights is airborne. This package sends nothing.
 */
@NullMarked
package hotline.node.service.life;

import org.jspecify.annotations.NullMarked;
