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
 * Keeps moves clear of the declared time of this party's early flights. An aircraft that seems to
 * be early may be making an undeclared flight along the same route, so the declared flight may
 * still follow.
 *
 * <p>The planner itself sees such a flight only at its measured time. Given both times as one
 * flight, it would let an existing conflict at one of them excuse a new conflict at the other.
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

  /** Reads the flights for one search or check. */
  void update() {
    knownFlights.clear();
    early = flown.earlyAsDeclared(terms);
    earlyAndFlown =
        early.isEmpty() ? early : Stream.concat(early.stream(), flown.all(terms).stream()).toList();
  }

  /** Returns whether two flights meet after a move if the early ones keep their declared times. */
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

  /** Returns a flight on a moved route. Its call signs are read from the database only once. */
  private FlownFlight along(MovableFlight flight, List<ExactVolume> route) {
    EntityId id = flight.notice() == null ? flight.ref().entity() : flight.notice().entity();
    return knownFlights.computeIfAbsent(id, _ -> flown.along(id, route, terms)).along(route);
  }
}
