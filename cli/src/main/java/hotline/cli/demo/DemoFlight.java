package hotline.cli.demo;

import hotline.cli.print.QuantityText;
import hotline.traffic.RecordedTrack;
import org.jspecify.annotations.Nullable;

/**
 * A flight of the play and the notice that covers it.
 *
 * @param track as recorded, moved to begin in the future
 * @param entity its notice
 * @param category of its notice
 * @param shift the sum of its moves; null if there is none
 */
record DemoFlight(RecordedTrack track, String entity, String category, @Nullable ShiftBy shift) {

  /** A change of level, of time, or of both. */
  record ShiftBy(long feet, long seconds) {
    @Override
    public String toString() {
      String level = QuantityText.feet(Math.abs(feet)) + " " + (feet > 0 ? "higher" : "lower");
      String time = Math.abs(seconds) / 60 + " min " + (seconds > 0 ? "later" : "earlier");
      return feet == 0 ? time : seconds == 0 ? level : level + " and " + time;
    }
  }

  /** Returns this flight after a further move. */
  DemoFlight shifted(ShiftBy by) {
    ShiftBy total =
        shift == null ? by : new ShiftBy(shift.feet() + by.feet(), shift.seconds() + by.seconds());
    return new DemoFlight(track, entity, category, total);
  }

  /** The track as the notice now says it will be flown. */
  RecordedTrack asAmended() {
    return shift == null
        ? track
        : track.moved(shift.seconds() * 1_000_000, Math.toIntExact(shift.feet()));
  }
}
