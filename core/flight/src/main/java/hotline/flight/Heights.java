package hotline.flight;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.line.commitment.ExactVolume;
import hotline.planner.Displacement;
import java.util.stream.LongStream;

/**
 * The heights between which an aircraft may be, in the unit of their datum. Unlike a {@link
 * HeightBand}, they can be a single height.
 */
public record Heights(Datum datum, long floor, long ceiling) {
  /** Returns the heights that a band declares. This is the inverse of {@link #toBand}. */
  static Heights of(HeightBand band) {
    return new Heights(band.datum(), band.floor(), band.highest());
  }

  /** Returns the heights of a volume's path, which has no buffer, or else those of the volume. */
  static Heights of(ExactVolume volume) {
    FlightPath path = volume.path();
    if (path == null) {
      return of(volume.volume().heights());
    }
    long height = path.points().getFirst().height();
    return new Heights(path.datum(), height, height);
  }

  /** Returns the floor in feet, without regard to the difference between the datums. */
  public long floorFeet() {
    return datum.isInFeet() ? floor : Math.floorDiv(10 * floor, Datum.TENTHS_OF_MM_PER_FOOT);
  }

  /** Returns the ceiling in feet, without regard to the difference between the datums. */
  public long ceilingFeet() {
    return datum.isInFeet() ? ceiling : Math.ceilDiv(10 * ceiling, Datum.TENTHS_OF_MM_PER_FOOT);
  }

  /** Returns the pressure altitudes that these heights can have in any weather. */
  Heights asPressure(long datumMarginFeet) {
    return datum == Datum.STANDARD_PRESSURE
        ? this
        : new Heights(
            Datum.STANDARD_PRESSURE,
            floorFeet() - datumMarginFeet,
            ceilingFeet() + datumMarginFeet);
  }

  /** Returns the heights that contain both. They are pressure altitudes if the datums differ. */
  Heights including(Heights other, long datumMarginFeet) {
    return datum == other.datum
        ? new Heights(datum, Math.min(floor, other.floor), Math.max(ceiling, other.ceiling))
        : asPressure(datumMarginFeet).including(other.asPressure(datumMarginFeet), 0);
  }

  /** Returns whether a band contains these heights, in any weather if the datums differ. */
  boolean areWithin(HeightBand band, long datumMarginFeet) {
    return LongStream.of(floor, ceiling)
        .allMatch(each -> band.outsideFeet(datum, each, datumMarginFeet).orElse(1) == 0);
  }

  /** Returns the greatest climb from one of these heights to one of the others. */
  long feetUpTo(Heights other, long datumMarginFeet) {
    return equals(other)
        ? 0
        : other.ceilingFeet() - floorFeet() + (datum == other.datum ? 0 : datumMarginFeet);
  }

  Heights raised(long feet) {
    long change = new Displacement(feet, 0).heightChangeIn(datum);
    return new Heights(datum, floor + change, ceiling + change);
  }

  /** Returns these heights with a tolerance above and below. A negative one narrows them. */
  Heights widenedBy(long feet) {
    return new Heights(datum, raised(-feet).floor, raised(feet).ceiling);
  }

  /** Returns the smallest valid band that contains these heights, as far as the datum reaches. */
  HeightBand toBand() {
    long low = Math.clamp(floor, datum.least(), datum.most() - 1);
    return new HeightBand(datum, low, Math.clamp(ceiling, low + 1, datum.most()));
  }
}
