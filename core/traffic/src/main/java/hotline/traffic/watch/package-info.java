/**
 * Conflict detection. For live tracks, it produces alerts, and advice that both parties can follow
 * at once ({@link hotline.traffic.watch.PairAdvisor}). For a recording, it produces the actual
 * losses of separation, the alerts, and a score of their quality.
 *
 * <p>A recording is processed instant by instant, like live traffic, so an alert never depends on
 * later rows. The package uses no clock or I/O and is deterministic: the same recording gives the
 * same report. Recordings have only pressure altitudes, and a row without one takes no part in
 * losses or predictions.
 *
 * <p>Motion alone can foresee at most 303 of the 339 losses in the folded odd hours
 * (docs/reference/accuracy.md). In the others, the aircraft fly level, straight or in a steady
 * turn, until the last minute. Earlier traffic does not predict these manoeuvres either. Of 44
 * aircraft that began one, only 3 were at a place where more than a third of the flights of the
 * even hours had done the same. Of 3,000 randomly chosen level aircraft, 53 were at such places,
 * and only 4 of those left their level. Learning flows from traffic would therefore add more
 * nuisance alerts than foreseen losses.
 *
 * <p>{@link hotline.traffic.watch.Replay} and its helper classes evaluate the watch. They stay in
 * this package because they have been released here; the live watch must never use them.
 *
 * <p>Distances are chords between the points of the ellipsoid below the aircraft. At 5 NM, a chord
 * is less than 1 mm shorter than the geodesic.
 */
@NullMarked
package hotline.traffic.watch;

import org.jspecify.annotations.NullMarked;
