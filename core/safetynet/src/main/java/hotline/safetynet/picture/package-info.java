/**
 * Defines the picture that all checks read, and finds the aircraft that it does not show reliably.
 */
@NullMarked
package hotline.safetynet.picture;

import org.jspecify.annotations.NullMarked;
