/**
 * The pages that a duty officer sits in front of. Requests of a signed-in browser enter; HTML that
 * works without scripts leaves, and scripts that add a map, sound, signatures and live updates.
 * They know only {@code hotline.node.api}: no rule is decided here, no text leaves unescaped, and
 * nothing that is unknown is shown as good.
 */
@NullMarked
package hotline.console;

import org.jspecify.annotations.NullMarked;
