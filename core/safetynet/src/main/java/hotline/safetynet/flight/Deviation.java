package hotline.safetynet.flight;

/**
 * Whether one aircraft keeps to one of its flights.
 *
 * @param strip the number of the aircraft's strip
 * @param status the result of the aircraft itself, and not of its formation
 * @param cause the same for the aircraft of a formation that has left its flight as a whole;
 *     otherwise empty
 */
public record Deviation(long strip, Verdict verdict, ConformanceStatus status, String cause) {
  /** The results of the comparison. */
  public enum Verdict {
    /** The aircraft is inside or on the ground, or its deviation has been reported. */
    NONE,
    /** The latest reports show neither that nor a deviation. */
    UNDECIDED,
    /** Doubtful positions have left the flight. Nothing may be proposed on their strength. */
    SEEMS_OUTSIDE,
    /** The aircraft has left a flight that nobody has activated. */
    OUTSIDE_NOT_ACTIVE,
    /** The aircraft is outside. Its status proposes a report, unless it is still in its blocks. */
    OUTSIDE;

    public boolean isPresent() {
      return compareTo(UNDECIDED) > 0;
    }
  }
}
