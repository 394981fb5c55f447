/**
 * Evaluates the health checks on which "Nothing to do" depends. A check passes only with recent
 * positive evidence. The absence of a warning must never make a check pass.
 */
@NullMarked
package hotline.node.service.health;

import org.jspecify.annotations.NullMarked;
