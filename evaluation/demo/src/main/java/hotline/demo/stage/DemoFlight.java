package hotline.demo.stage;

import hotline.cli.print.QuantityText;
import hotline.traffic.RecordedTrack;
import org.jspecify.annotations.Nullable;

/**
 * A flight in the demo and the notice that covers it.
 *
 * @param track the recorded track, shifted in time so that it begins in the future
 * @param entity the entity id of the notice
 * @param category the category of the notice
 * @param shift the sum of all moves of the flight, or null if it has not been moved
 */
public record DemoFlight(
    RecordedTrack track, String entity, String category, @Nullable FlightShift shift) {

  /** A change of level, of time, or of both. */
  public record FlightShift(long feet, long seconds) {
    @Override
    public String toString() {
      String level =
          QuantityText.formatFeet(Math.abs(feet)) + " " + (feet > 0 ? "higher" : "lower");
      String time = Math.abs(seconds) / 60 + " min " + (seconds > 0 ? "later" : "earlier");
      return feet == 0 ? time : seconds == 0 ? level : level + " and " + time;
    }
  }

  /** Returns this flight after a further move. */
  public DemoFlight shifted(FlightShift by) {
    FlightShift total =
        shift == null
            ? by
            : new FlightShift(shift.feet() + by.feet(), shift.seconds() + by.seconds());
    return new DemoFlight(track, entity, category, total);
  }

  /** Returns the track with all moves applied. */
  public RecordedTrack amendedTrack() {
    return shift == null
        ? track
        : track.moved(shift.seconds() * 1_000_000, Math.toIntExact(shift.feet()));
  }
}
