/** Displays conflicts, and proposes, verifies and ends the arrangements that settle them. */
@NullMarked
package hotline.node.service.conflict;

import org.jspecify.annotations.NullMarked;
