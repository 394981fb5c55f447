/**
 * The backstop: a second check for collisions of our aircraft, which shares no code with the
 * tracker or the pair check.
 *
 * <p>The main watch has many filters, and each of them can hide an aircraft. The backstop therefore
 * reads the decoded reports itself, and knows only our identifiers and the airfields. It merges no
 * tracks, and knows no doubts, formations or flights. It stays small, so that one person can read
 * all of it. {@code docs/safety.md} lists what it cannot find.
 *
 * <p>{@code RawTrack} holds what one source has reported of one aircraft, {@code TrackPair} decides
 * whether two tracks are about to collide, {@code Surface} excuses those on the ground, and {@link
 * hotline.safetynet.backstop.Backstop} selects the pairs. Distances are in NM, speeds in knots and
 * heights in feet. An unknown value is NaN.
 */
@NullMarked
package hotline.safetynet.backstop;

import org.jspecify.annotations.NullMarked;
