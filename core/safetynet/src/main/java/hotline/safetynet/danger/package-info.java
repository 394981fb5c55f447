/**
 * Numbers the dangers of every check, decides when each sounds, and keeps its history.
 *
 * <p>A node stores {@link hotline.safetynet.danger.Danger} by the names of its components. Later
 * versions may add components that can be null, but must not rename any.
 *
 * <p>A danger sounds again at a level that has been absent for 15 s. False positions can cause many
 * dangers at once, so three kinds share one sound a minute: those between two foreign aircraft
 * whose positions have jumped, those that involve one such aircraft while more than 16 have jumped,
 * and those that involve a shared position that has jumped.
 */
@NullMarked
package hotline.safetynet.danger;

import org.jspecify.annotations.NullMarked;
