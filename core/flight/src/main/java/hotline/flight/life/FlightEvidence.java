package hotline.flight.life;

/**
 * What the record, the strips and the clock say about a flight. Unlike a {@link FlightFact}, none
 * of it is stored with the flight.
 *
 * @param version the recorded version of the notice
 * @param reportedUs when the flight was first reported as flying; 0 if that is not known
 * @param plannedUs the take-off time of the recorded version
 * @param recoveredUs when the private database was last recovered, if the flight was due by then;
 *     otherwise -1
 */
public record FlightEvidence(
    long version,
    Report report,
    long reportedUs,
    boolean isBroad,
    long plannedUs,
    Aircraft aircraft,
    long recoveredUs,
    long nowUs) {

  /** What the record says about the flight. */
  public enum Report {
    NONE,
    ACTIVATED,
    /** It is nonconforming or contingent. */
    DEVIATING
  }

  /** What the strips say about the flight's aircraft, wherever those are. */
  public enum Aircraft {
    NOT_SEEN_FLYING,
    /** An aircraft has flown under this flight, and is on the ground again. */
    HAS_FLOWN,
    FLYING
  }
}
