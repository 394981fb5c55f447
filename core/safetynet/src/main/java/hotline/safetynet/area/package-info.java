/**
 * Checks aircraft against declared airspace, keep-outs and declared paths.
 *
 * <p>A conflict in which only the buffers overlap sounds if our aircraft is more than 1 NM or 300
 * ft from where its buffer in time allows it to be. It also sounds if the other party's path has no
 * foreign aircraft on time, but one that is up to five minutes early or late. Either condition must
 * last for 12 s, so that one bad report does not sound.
 */
@NullMarked
package hotline.safetynet.area;

import org.jspecify.annotations.NullMarked;
