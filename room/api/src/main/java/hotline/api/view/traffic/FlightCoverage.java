package hotline.api.view.traffic;

import java.util.List;

/**
 * Compares the flights that should be in the air with the aircraft that the node checks. It covers
 * this party's active flights, and the other parties' active flights near any flight of this party.
 *
 * @param active the number of such flights
 * @param notSeen how many of them have no aircraft that is checked
 * @param possiblySeen how many of them have only an unidentified aircraft in their airspace
 * @param reported how many of them are known only from their party's reports
 * @param flights at most 100 of the flights, beginning with those that are not seen
 */
public record FlightCoverage(
    int active, int notSeen, int possiblySeen, int reported, List<ExpectedFlight> flights) {
  public static final FlightCoverage NONE = new FlightCoverage(0, 0, 0, 0, List.of());

  /** What the node knows of the aircraft of an active flight. */
  public enum FlightSighting {
    /** This flight has no trusted position, so an alert for it may be missing or wrong. */
    NOT_SEEN,
    /** An unidentified aircraft is in the airspace of another party's flight. */
    POSSIBLY_SEEN,
    /** The other party reports the position of its flight, and the report is checked. */
    REPORTED,
    /** A feed shows the aircraft of this party's flight, and it is checked or on the ground. */
    SEEN
  }

  /**
   * An active flight.
   *
   * @param name the label of this party's flight if it has one, and otherwise the reference
   */
  public record ExpectedFlight(
      String entity, String name, String party, boolean own, FlightSighting sighting) {}

  /** Returns the listed flights that are not seen. */
  public List<ExpectedFlight> unseenFlights() {
    return flights.stream().filter(each -> each.sighting() == FlightSighting.NOT_SEEN).toList();
  }
}
