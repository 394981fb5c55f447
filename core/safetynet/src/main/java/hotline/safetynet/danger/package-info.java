/**
 * Numbers the dangers of every check, decides when each sounds, and keeps its history.
 *
 * <p>A node stores {@link hotline.safetynet.danger.Danger} by the names of its components. Later
 * versions may add components that can be null, but must not rename any.
 */
@NullMarked
package hotline.safetynet.danger;

import org.jspecify.annotations.NullMarked;
