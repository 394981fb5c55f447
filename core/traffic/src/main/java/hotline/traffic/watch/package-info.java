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
 *
 * <p>A manoeuvre that could weaken the other aircraft's is advised only as a last resort, and only
 * if the two together still pass 30 % of the horizontal minimum, or 70 % of the vertical one,
 * apart.
 *
 * <p>Towards a third aircraft, the advice allows for 100 ft of error in the reported heights, and
 * does not use the tolerance for jitter. It therefore does not level an aircraft off 800 ft below
 * another.
 *
 * <p>A formation's change of level is checked both for members that end at the advised level and
 * for members that keep their height relative to the others.
 *
 * <p><b>Motion is extrapolated for little more than a minute.</b> Beyond that, most alerts are
 * wrong, because climbing aircraft level off and turning aircraft roll out. Many losses of
 * separation begin with a manoeuvre that cannot be observed a minute earlier. Only declared paths
 * help in those cases.
 *
 * <p>An aircraft may use the dimension in which it lacks priority only if its manoeuvre is
 * compatible with everything that the other node could select from nine pictures, which differ by
 * up to 0.4 NM and 200 ft. The price is that a card sometimes offers nothing although an agreed
 * manoeuvre would work.
 *
 * <p>A node that lacks an address must allow for both roles of the other aircraft, because the
 * other node may know both addresses. This usually rules out a change of level. If both aircraft
 * would turn right and then stay on parallel tracks, the clearly faster one turns left instead.
 *
 * <p>An alert concerns one pair, because groups of aircraft merge and split from second to second,
 * so alerts about groups could be neither acknowledged nor counted.
 */
@NullMarked
package hotline.traffic.watch;

import org.jspecify.annotations.NullMarked;
