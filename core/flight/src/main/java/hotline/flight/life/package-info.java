/**
 * The life of one of this party's flights, from the ground to its landing. {@link FlightLife} takes
 * each {@link FlightFact}, and gives the {@link FlightPhase} that every check and page reads.
 *
 * <p>A phase is private. Nothing that is sent for a broad flight may depend on it. Times are in
 * microseconds since 1970.
 */
@NullMarked
package hotline.flight.life;

import org.jspecify.annotations.NullMarked;
