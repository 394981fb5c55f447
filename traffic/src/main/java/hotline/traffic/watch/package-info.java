/**
 * The watch over traffic. Live tracks enter; alerts leave, with possible manoeuvres for either
 * side. Or the text of a recording enters; its losses of separation leave, with the alerts and how
 * good they were.
 *
 * <p>A recording is walked instant by instant as live traffic would come: an alert knows nothing of
 * later rows. No clock, no I/O, no chance; the same recording gives the same report. Recordings
 * have only pressure heights: a row without one is in no loss and in no prediction.
 *
 * <p>Motion alone foresees at most 303 of the 339 losses of folded odd hours (docs/traffic.md):
 * before the others the aircraft are level, and fly straight or turn, until the last minute. Where
 * others had flown before does not tell it either. Of 44 aircraft that began such a manoeuvre, 3
 * were where more than a third of the flights of the even hours had done the same; of 3,000 level
 * aircraft taken by chance 53 were at such places, and 4 of these left their level. So flows
 * learned from traffic would add more nuisance than losses foreseen.
 *
 * <p>{@link hotline.traffic.watch.Replay} and the classes that only it uses evaluate the watch.
 * They are released in this package; the live watch must never use them.
 *
 * <p>Distances are straight chords between the points of the ellipsoid below the aircraft: at 5 NM
 * less than 1 mm shorter than the geodesic.
 */
@NullMarked
package hotline.traffic.watch;

import org.jspecify.annotations.NullMarked;
