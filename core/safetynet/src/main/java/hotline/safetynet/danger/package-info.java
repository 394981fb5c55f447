/**
 * Numbers the dangers of every check, decides when each sounds, and keeps its history.
 *
 * <p>A node stores {@link hotline.safetynet.danger.Danger} by the names of its components. Later
 * versions may add components that can be null, but must not rename any.
 *
 * <p>A danger sounds again at a level that has been absent for 15 s. False positions can cause
 * dangers in bulk, so some share one sound a minute: a danger with two strangers that have jumped,
 * a danger with one while more than 16 have jumped, and a reported aircraft that has jumped.
 */
@NullMarked
package hotline.safetynet.danger;

import org.jspecify.annotations.NullMarked;
