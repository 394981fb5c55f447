package hotline.node.service.plan;

import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.line.base.EntityId;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Terms;
import hotline.node.service.notice.FlownFlights;
import hotline.planner.Displacement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Forbids moves that would conflict with an early flight of this party at its declared time. A
 * flight is early if an aircraft has been seen on its route ahead of schedule. That aircraft may be
 * making another, undeclared flight, in which case the declared flight is still to come.
 *
 * <p>The planner is given an early flight only at its measured time. It tolerates two own flights
 * that already conflict, so if it were given both times as one flight, a conflict at one time would
 * allow a move to create a conflict at the other.
 *
 * <p>This class is not thread-safe.
 */
final class EarlyFlightRestrictions {
  private final FlownFlights flown;
  private final Terms terms;
  private final Map<EntityId, FlownFlight> knownFlights = new HashMap<>();
  private List<FlownFlight> early = List.of();
  private List<FlownFlight> earlyAndFlown = List.of();

  EarlyFlightRestrictions(FlownFlights flown, Terms terms) {
    this.flown = flown;
    this.terms = terms;
  }

  /** Reads this party's current flights. Call it before each search for moves or check of moves. */
  void update() {
    knownFlights.clear();
    early = flown.earlyAsDeclared(terms);
    earlyAndFlown =
        early.isEmpty() ? early : Stream.concat(early.stream(), flown.all(terms).stream()).toList();
  }

  /**
   * Returns whether the moved flight would conflict with another of this party, if either is early
   * but flies at its declared time.
   */
  boolean forbids(MovableFlight flight, Displacement move) {
    List<FlownFlight> avoided = flight.delayUs() < 0 ? earlyAndFlown : early;
    return !avoided.isEmpty()
        && flight
            .after(move)
            .map(moved ->
                FlightDelay.delayed(moved.flown().volumes(), Math.max(0, flight.delayUs())))
            .map(route -> along(flight, route).meetingsWith(avoided, flight.readAtUs()))
            .filter(meetings -> !meetings.isEmpty())
            .isPresent();
  }

  /**
   * Returns the flight as it would be flown along the given route. The first result for each flight
   * is cached, so that its call signs are not read from the database for every move.
   */
  private FlownFlight along(MovableFlight flight, List<ExactVolume> route) {
    EntityId id = flight.notice() == null ? flight.ref().entity() : flight.notice().entity();
    return knownFlights.computeIfAbsent(id, _ -> flown.along(id, route, terms)).along(route);
  }
}
