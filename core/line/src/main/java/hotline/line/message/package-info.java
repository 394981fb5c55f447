/**
 * Defines the rules for messages between posts, which turn messages and replies into effects.
 * Delivered, displayed, accepted (acknowledged by a person) and answered are four separate steps,
 * each signed by the addressed party. Silence never counts as any of them.
 *
 * <p><b>Translations and read-backs are messages.</b> As messages, they are signed, recorded and
 * answered without any new rule. The page shows a translation below the original, never in its
 * place. Only the owner's node has a flight's exact volumes, so only that node can confirm a
 * read-back.
 *
 * <p><b>No rule depends on the time of a spoken message.</b> A message that was passed by telephone
 * and entered later carries both times. The time of the telephone call is only the sender's claim,
 * so no rule depends on it. Its only effect is that it can prevent the message from sounding an
 * alarm.
 */
@NullMarked
package hotline.line.message;

import org.jspecify.annotations.NullMarked;
