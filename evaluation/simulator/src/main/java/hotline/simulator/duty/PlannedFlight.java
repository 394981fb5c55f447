package hotline.simulator.duty;

import hotline.api.request.NoticeRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A flight as a simulated officer plans it: a cylinder with a radius of 3 NM and a height of 2,000
 * ft, occupied for 10 minutes.
 *
 * @param label identifies the flight among those of its party
 * @param latCentidegrees the latitude of the centre, in hundredths of a degree
 * @param lngCentidegrees the longitude of the centre, in hundredths of a degree
 */
public record PlannedFlight(
    String label, long latCentidegrees, long lngCentidegrees, long floorFt, Instant start) {
  private static final int RADIUS_NM = 3;
  private static final long HEIGHT_FT = 2_000;
  private static final Duration FLIGHT_DURATION = Duration.ofMinutes(10);

  /**
   * The horizontal gap between two flights' volumes below which they certainly conflict. It is less
   * than the default separation minimum of 5 NM, to allow for the flat-earth approximation.
   */
  private static final double CERTAIN_CONFLICT_DISTANCE_NM = 4.8;

  private static final long VERTICAL_SEPARATION_MINIMUM_FT = 1_000;

  /** Returns the request that declares this flight. */
  public NoticeRequest.Declare toDeclareRequest() {
    var volume =
        new NoticeRequest.Volume(
            List.of(latCentidegrees / 100.0 + "N " + lngCentidegrees / 100.0 + "E"),
            RADIUS_NM + " NM",
            floorFt + " ft STD",
            floorFt + HEIGHT_FT + " ft STD",
            start.toString(),
            end().toString(),
            null);
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(volume)).build();
  }

  Instant end() {
    return start.plus(FLIGHT_DURATION);
  }

  PlannedFlight raisedBy(long feet) {
    return new PlannedFlight(label, latCentidegrees, lngCentidegrees, floorFt + feet, start);
  }

  /**
   * Returns whether this flight and the other could come closer than the default separation minima.
   */
  boolean conflictsWith(PlannedFlight other) {
    double latitude = Math.toRadians((latCentidegrees + other.latCentidegrees) / 200.0);
    double northNm = (latCentidegrees - other.latCentidegrees) * 0.6;
    double eastNm = (lngCentidegrees - other.lngCentidegrees) * 0.6 * StrictMath.cos(latitude);
    return StrictMath.hypot(northNm, eastNm) - 2 * RADIUS_NM < CERTAIN_CONFLICT_DISTANCE_NM
        && Math.abs(floorFt - other.floorFt) - HEIGHT_FT < VERTICAL_SEPARATION_MINIMUM_FT
        && start.isBefore(other.end())
        && other.start.isBefore(end());
  }
}
