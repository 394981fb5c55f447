/**
 * Defines the rules for messages between posts, which turn messages and replies into effects.
 * Delivered, displayed, accepted (acknowledged by a person) and answered are four separate steps,
 * each signed by the addressed party. Silence never counts as any of them.
 */
@NullMarked
package hotline.line.message;

import org.jspecify.annotations.NullMarked;
