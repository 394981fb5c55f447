package hotline.planner;

import hotline.airspace.AgreedMinima;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The protected airspace of an own flight. Other parties' flights are compared with what it has
 * declared, and the party's own flights with what it flies. The two differ only for a broad flight.
 */
record OwnGeometry(FlightGeometry flown, FlightGeometry declared) {
  static OwnGeometry of(OwnFlight<?> flight, AgreedMinima minima) {
    return of(flight, UnaryOperator.identity(), minima);
  }

  /** Returns the geometry of volumes that are derived from a flight's, such as by a move. */
  static OwnGeometry of(
      OwnFlight<?> flight, UnaryOperator<List<FlightVolume>> change, AgreedMinima minima) {
    FlightGeometry declared = FlightGeometry.of(change.apply(flight.declared()), minima);
    return new OwnGeometry(
        flight.isBroad() ? FlightGeometry.of(change.apply(flight.volumes()), minima) : declared,
        declared);
  }

  /**
   * Returns the flown geometry for a comparison with this party's flights, and otherwise the
   * declared one.
   */
  FlightGeometry towards(boolean isOwnParty) {
    return isOwnParty ? flown : declared;
  }
}
