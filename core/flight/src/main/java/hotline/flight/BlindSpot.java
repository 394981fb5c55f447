package hotline.flight;

import hotline.text.Sentence;

/**
 * A reason why the {@link KnownTraffic} may lack something. What is missing has no known place, so
 * no flight is known to be clear while it has a blind spot.
 *
 * @param reason names the cause, and the party that is responsible for it
 */
public record BlindSpot(Missing missing, Sentence reason) {
  /** The blind spot of a flight that enters a suspension which blocks its party. */
  static final BlindSpot SUSPENSION =
      new BlindSpot(Missing.FLIGHTS, Sentence.of("notice.check.suspended"));

  /** What may be missing. */
  public enum Missing {
    /** Flights of other parties. Each is compared with this party's flights once it is known. */
    FLIGHTS,
    /** Keep-outs, with which nothing compares this party's flights. */
    KEEP_OUTS
  }

  public static BlindSpot ofFlights(Sentence reason) {
    return new BlindSpot(Missing.FLIGHTS, reason);
  }
}
