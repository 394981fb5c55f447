package hotline.safetynet.flight;

import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;

/**
 * Gives a leg at one flight level the depth at which it is compared with live traffic.
 *
 * <p>The volume around a path contains a vertical buffer. A leg with a width is a block that has no
 * depth, because the conflict check adds the minima itself. The watch adds no minima, so it would
 * miss an intruder that is a few hundred feet above or below that block.
 */
public final class LevelBuffer {
  /** The buffer of a path under the default terms, which is half the distance between levels. */
  private static final long FEET = 500;

  private LevelBuffer() {}

  /**
   * Returns a volume with the buffer if it is an outline at one flight level, or else unchanged.
   */
  public static ExactVolume around(ExactVolume exact) {
    Volume volume = exact.volume();
    HeightBand band = volume.heights();
    return exact.path() == null && volume.footprint() instanceof Outline && isWithin(band, 1)
        ? new ExactVolume(
            new Volume(volume.footprint(), widened(band, band.floor() + FEET), volume.times()),
            null)
        : exact;
  }

  /**
   * Returns a recorded extent with the buffer below it, if it may be rounded from one flight level.
   * That level can be its floor.
   */
  public static Extent below(Extent extent) {
    HeightBand band = extent.heights();
    return isWithin(band, 2 * FEET)
        ? new Extent(extent.cells(), widened(band, band.ceiling()), extent.times())
        : extent;
  }

  private static boolean isWithin(HeightBand band, long depthFeet) {
    return band.datum() == Datum.STANDARD_PRESSURE && band.ceiling() - band.floor() <= depthFeet;
  }

  private static HeightBand widened(HeightBand band, long ceiling) {
    Datum datum = band.datum();
    return new HeightBand(
        datum, Math.max(datum.least(), band.floor() - FEET), Math.min(datum.most(), ceiling));
  }
}
