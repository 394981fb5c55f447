/**
 * The urgent lane, which carries STOP, DISTRESS, WARNING and line checks, with their receipts and
 * answers. These statements have their own chains, file, threads and connections, and are sent
 * directly to every peer. The same bytes are added to the record when that is possible.
 *
 * <p>Nothing here waits for the record or the terms, or is blocked by a suspension. A statement
 * never raises an alarm twice, even across a restart, and one that arrives late raises one only if
 * it is a STOP or DISTRESS.
 *
 * <p><b>An urgent message is late only if both clocks agree.</b> A WARNING that is more than ten
 * minutes old on arrival does not sound an alarm. An age that is measured on a single clock is
 * correct even if that clock is set wrongly, so every call between nodes carries the time at which
 * it was sent. A message is late only if it is too old by both the sender's clock and the
 * receiver's. In case of doubt, the alarm sounds. A message that comes through the record is judged
 * again if a call from its sender shows within ten minutes that the sender's clock is behind. One
 * wrong clock therefore cannot silence a WARNING, but two can: if the sender's clock jumps ten
 * minutes ahead while the message waits for delivery, and the receiver's clock is also that far
 * ahead, the message is listed without a sound.
 *
 * <p><b>A STOP in another mode sounds as a fault, not as a STOP.</b> A peer that was left in test
 * mode may mean its STOP, so the officer is told to call. The warning does not quote the message or
 * put it into effect, because a hostile party could then stop flights and later claim that it was
 * only testing. A STOP of an exercise does not sound, so that a drill is never mistaken for a real
 * event.
 */
@NullMarked
package hotline.node.urgent;

import org.jspecify.annotations.NullMarked;
