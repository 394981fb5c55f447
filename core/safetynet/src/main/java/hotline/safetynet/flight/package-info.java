/**
 * Matches tracks to this party's flights, compares every aircraft with the declared volumes, and
 * proposes the reports that follow. A doubtful position is never compared.
 */
@NullMarked
package hotline.safetynet.flight;

import org.jspecify.annotations.NullMarked;
