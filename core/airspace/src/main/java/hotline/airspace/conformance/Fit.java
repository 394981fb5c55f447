package hotline.airspace.conformance;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The position of one observation of an aircraft (a sighting) relative to the volumes of its
 * notice.
 */
public sealed interface Fit {
  /**
   * The sighting is within the footprint, heights and times of a volume, limits included.
   *
   * @param datumsDiffer whether the height is in a different datum from the volume, and is inside
   *     even allowing for the datum margin
   */
  record Inside(boolean datumsDiffer) implements Fit {}

  /**
   * The sighting is within the footprint and times of a volume, but it is unknown whether it is
   * within the heights.
   */
  record NoHeight() implements Fit {}

  /**
   * The sighting is outside all volumes. The deviations refer to the nearest volume, measured in
   * multiples of the tolerance; each is 0 if the sighting is inside in that dimension.
   *
   * @param horizontalMm the distance from the footprint
   * @param verticalFeet the distance from the height band, rounded up; null if it cannot be
   *     determined
   * @param timeUs the time after the volume's end or, if negative, before its start
   * @param datumsDiffer whether the height is in a different datum from the band, so that the datum
   *     margin was subtracted
   * @param beyond whether any of the three deviations exceeds the tolerance
   */
  record Outside(
      long horizontalMm,
      @Nullable Long verticalFeet,
      long timeUs,
      boolean datumsDiffer,
      boolean beyond)
      implements Fit {}

  /**
   * Compares a sighting with the volumes of a notice.
   *
   * @param volumes at least one
   * @param datumMarginFeet the margin from the terms, applied if the height is known only in the
   *     other datum
   */
  static Fit of(
      Sighting sighting, List<Volume> volumes, Tolerance tolerance, long datumMarginFeet) {
    if (volumes.isEmpty()) {
      throw new IllegalArgumentException("volumes must not be empty");
    }
    // Containment is far cheaper to test than a distance, so it is tried for all volumes first.
    boolean mayBeInside = false;
    for (Volume volume : volumes) {
      if (timeOutsideIntervalUs(volume.times(), sighting.timeUs()) == 0) {
        Vertical vertical = Vertical.of(volume.heights(), sighting, datumMarginFeet);
        if ((vertical.feet == null || vertical.feet == 0)
            && volume.footprint().contains(sighting.position())) {
          if (vertical.feet != null) {
            return new Inside(vertical.datumsDiffer);
          }
          mayBeInside = true;
        }
      }
    }
    if (mayBeInside) {
      return new NoHeight();
    }
    double minRatio = Double.POSITIVE_INFINITY;
    Outside nearest = new Outside(0, null, 0, false, true);
    for (Volume volume : volumes) {
      long timeUs = timeOutsideIntervalUs(volume.times(), sighting.timeUs());
      if (tolerance.maxDeviationRatio(0, 0, Math.abs(timeUs)) >= minRatio) {
        continue;
      }
      Vertical vertical = Vertical.of(volume.heights(), sighting, datumMarginFeet);
      long feet = vertical.feet == null ? 0 : vertical.feet;
      if (tolerance.maxDeviationRatio(0, feet, Math.abs(timeUs)) >= minRatio) {
        continue;
      }
      long mm = volume.footprint().distanceMm(sighting.position());
      double ratio = tolerance.maxDeviationRatio(mm, feet, Math.abs(timeUs));
      if (ratio < minRatio) {
        minRatio = ratio;
        nearest = new Outside(mm, vertical.feet, timeUs, vertical.datumsDiffer, ratio > 1);
      }
    }
    return nearest;
  }

  /**
   * Returns how far an instant lies outside the interval. The result is positive after the end,
   * negative before the start, and 0 within the interval, including its ends.
   */
  private static long timeOutsideIntervalUs(TimeInterval times, long atUs) {
    return atUs > times.endUs() ? atUs - times.endUs() : Math.min(0, atUs - times.startUs());
  }

  /**
   * How far an aircraft is above or below a height band.
   *
   * @param feet the distance outside the band; null if it cannot be determined
   */
  record Vertical(@Nullable Long feet, boolean datumsDiffer) {
    private static final Vertical UNKNOWN = new Vertical(null, false);

    static Vertical of(HeightBand band, Sighting sighting, long datumMarginFeet) {
      Datum datum = band.datum();
      OptionalLong same = sighting.height(datum);
      if (same.isPresent()) {
        return ofOptionalFeet(band.outsideFeet(datum, same.getAsLong(), 0), false);
      }
      for (Datum other : Datum.values()) {
        OptionalLong height = sighting.height(other);
        if (height.isPresent()) {
          return ofOptionalFeet(band.outsideFeet(other, height.getAsLong(), datumMarginFeet), true);
        }
      }
      return UNKNOWN;
    }

    private static Vertical ofOptionalFeet(OptionalLong feet, boolean datumsDiffer) {
      return feet.isEmpty() ? UNKNOWN : new Vertical(feet.getAsLong(), datumsDiffer);
    }
  }
}
