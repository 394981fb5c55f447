package hotline.casebook.play;

import hotline.airspace.Position;
import java.time.Duration;

/**
 * An invented aircraft that flies straight and level.
 *
 * @param address its 24-bit transponder address, as six hexadecimal digits
 * @param level its flight level
 * @param track degrees from true north
 */
public record InventedAircraft(String address, Position place, int level, int track, int knots) {
  /** Millimetres in a nautical mile. */
  public static final long NM = 1_852_000;

  /**
   * Returns the position at the given distance in nautical miles and bearing in degrees from
   * Zurich.
   */
  public static Position fromZurich(double miles, int bearing) {
    return Play.ZURICH.toward(bearing * 1_000L, Math.round(miles * NM));
  }

  public InventedAircraft after(Duration time) {
    long flownMm = knots * NM * time.toMillis() / 3_600_000;
    return new InventedAircraft(
        address, place.toward(track * 1_000L, flownMm), level, track, knots);
  }

  /**
   * Returns this aircraft after a turn to the right, or to the left if {@code degrees} is negative.
   */
  public InventedAircraft turned(int degrees) {
    return new InventedAircraft(address, place, level, Math.floorMod(track + degrees, 360), knots);
  }

  public double milesFrom(Position other) {
    return (double) place.distanceMm(other) / NM;
  }
}
