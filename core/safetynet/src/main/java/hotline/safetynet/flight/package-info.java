/**
 * Follows each of this party's aircraft from take-off to landing.
 *
 * <p>{@link hotline.safetynet.flight.StripBoard} keeps one strip for each aircraft, and alone
 * decides which tracks are ours. {@link hotline.safetynet.flight.FlightWatch} compares the aircraft
 * with the declared volumes, and proposes the reports that follow; a doubtful position proposes
 * nothing. {@link hotline.safetynet.flight.AircraftChecks} turns each loss, deviation and emergency
 * into a danger.
 */
@NullMarked
package hotline.safetynet.flight;

import org.jspecify.annotations.NullMarked;
