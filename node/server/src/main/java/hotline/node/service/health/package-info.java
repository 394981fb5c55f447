/**
 * Runs the health checks that must pass before the console displays "Nothing to do". A check passes
 * only if its component was recently observed to work. The mere absence of a warning must never
 * make a check pass.
 */
@NullMarked
package hotline.node.service.health;

import org.jspecify.annotations.NullMarked;
