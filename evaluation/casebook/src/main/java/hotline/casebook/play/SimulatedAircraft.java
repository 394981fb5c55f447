package hotline.casebook.play;

import hotline.airspace.Position;
import java.time.Duration;

/**
 * An invented aircraft that flies straight and level.
 *
 * @param address its 24-bit transponder address, as six hexadecimal digits
 * @param flightLevel its flight level
 * @param trackDegrees degrees from true north
 */
public record SimulatedAircraft(
    String address, Position position, int flightLevel, int trackDegrees, int speedKnots) {
  /** Millimetres in a nautical mile. */
  public static final long MM_PER_NM = 1_852_000;

  /**
   * Returns the position at the given distance in nautical miles and bearing in degrees from
   * Zurich.
   */
  public static Position positionFromZurich(double miles, int bearing) {
    return ScenarioRun.ZURICH.toward(bearing * 1_000L, Math.round(miles * MM_PER_NM));
  }

  public SimulatedAircraft afterFlying(Duration time) {
    long flownMm = speedKnots * MM_PER_NM * time.toMillis() / 3_600_000;
    return new SimulatedAircraft(
        address,
        position.toward(trackDegrees * 1_000L, flownMm),
        flightLevel,
        trackDegrees,
        speedKnots);
  }

  /**
   * Returns this aircraft after a turn to the right, or to the left if {@code degrees} is negative.
   */
  public SimulatedAircraft afterTurning(int degrees) {
    return new SimulatedAircraft(
        address, position, flightLevel, Math.floorMod(trackDegrees + degrees, 360), speedKnots);
  }

  public double distanceNmFrom(Position other) {
    return (double) position.distanceMm(other) / MM_PER_NM;
  }
}
