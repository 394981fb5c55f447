package hotline.bench.outcome;

import hotline.flight.FlightAirspace;
import hotline.flight.GridBlocks;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * One flight of a day, as it stands in one arm of the study.
 *
 * @param flown how it will be flown without advice
 * @param airspace what is declared for it; {@link FlightAirspace#UNKNOWN} if nothing is
 * @param moved the sum of the planner's moves
 */
record StudiedFlight(Draw draw, FlownPath flown, FlightAirspace airspace, Displacement moved) {
  /**
   * What has been drawn for a flight, which is the same in every arm.
   *
   * @param address its transponder address, which is unique within the day
   * @param lateMinutes the delay at take-off, to the nearest minute
   * @param lateSeconds the rest of that delay, from -30 to 29. No officer acts on it.
   * @param pair the number of the drawn near collision to which it belongs, or -1
   */
  record Draw(
      RecordedFlight recorded,
      int address,
      boolean isNorth,
      boolean isDeclared,
      long takeOffS,
      int lateMinutes,
      int lateSeconds,
      int pair) {
    /** Returns the flight as it is flown without a line. */
    FlownPath path() {
      return recorded.path().delayed(takeOffS);
    }

    long plannedS() {
      return takeOffS - 60L * lateMinutes - lateSeconds;
    }
  }

  StudiedFlight(Draw draw) {
    this(draw, draw.path(), FlightAirspace.UNKNOWN, Displacement.NONE);
  }

  StudiedFlight with(FlightAirspace next) {
    return new StudiedFlight(draw, flown, next, moved);
  }

  StudiedFlight delayed(long byS) {
    return new StudiedFlight(draw, flown.delayed(byS), airspace, moved);
  }

  boolean isDeclared() {
    return !airspace.declared().isEmpty();
  }

  /** Returns whether the flight takes off over a minute from the time of its declared route. */
  boolean isLate() {
    return Math.abs(
            flown.startS
                - GridBlocks.spanOf(airspace.flown().volumes()).startUs() / 1_000_000
                - TermsDefaults.SEPARATION.bufferTimeUs() / 1_000_000)
        > 60;
  }

  boolean isNorth() {
    return draw.isNorth();
  }

  String address() {
    return HexFormat.of().toHexDigits(draw.address(), 6);
  }

  NoticeRef ref() {
    return new NoticeRef(
        new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(draw.address()).array()), 1);
  }
}
