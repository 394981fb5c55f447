package hotline.line.arrangement;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.line.commitment.ExactVolume;
import java.util.LongSummaryStatistics;

/**
 * The side of a level on which an aircraft has to stay, and the reference of that level.
 *
 * <p>It converts heights to <em>reaches</em>. A reach is a height in feet of the level's reference,
 * negated if the aircraft has to stay below, so that a greater reach is always better. A conversion
 * between references lessens it by all that is uncertain.
 *
 * @param isHigh whether the aircraft stays at or above the level
 * @param seaFeet the least favourable height of sea level above the ellipsoid in the place
 * @param allowanceFeet the altimeter error that an altitude above sea level must leave room for
 */
public record LevelSide(
    boolean isHigh, boolean isAboveSea, long seaFeet, long datumMarginFeet, long allowanceFeet) {

  /** The reach of a flight that nothing restricts. */
  public static final long UNLIMITED = 1_000_000;

  /** Converts a height of the level's reference to a reach, or a reach to a height. */
  public long signed(long feet) {
    return isHigh ? feet : -feet;
  }

  /**
   * Returns the greatest reach that an aircraft can choose in a volume. A path leaves no choice.
   */
  public long bestReachIn(ExactVolume volume) {
    HeightBand band = volume.volume().heights();
    return volume.path() != null
        ? leastReachIn(volume)
        : reachOf(band.datum(), isHigh ? band.highest() : band.floor())
            - (isAboveSea && !band.datum().isInFeet() ? allowanceFeet : 0);
  }

  /** Returns the reach that an aircraft has wherever it is in a volume. */
  public long leastReachIn(ExactVolume volume) {
    HeightBand band = volume.volume().heights();
    FlightPath path = volume.path();
    if (path == null) {
      return leastReachBetween(band.datum(), band.floor(), band.highest());
    }
    LongSummaryStatistics flown =
        path.points().stream().mapToLong(PathPoint::height).summaryStatistics();
    return leastReachBetween(band.datum(), flown.getMin(), flown.getMax());
  }

  /** Returns the reach that an aircraft has anywhere between two heights of a datum. */
  public long leastReachBetween(Datum datum, long floor, long ceiling) {
    return reachOf(datum, isHigh ? floor : ceiling);
  }

  private long reachOf(Datum datum, long height) {
    boolean isPressure = datum.isInFeet();
    long feet = isPressure ? height : toFeet(height) - (isAboveSea ? seaFeet : 0);
    return signed(feet) - (isPressure == isAboveSea ? datumMarginFeet : 0);
  }

  static long toFeet(long mm) {
    return Math.round(10.0 * mm / Datum.TENTHS_OF_MM_PER_FOOT);
  }
}
