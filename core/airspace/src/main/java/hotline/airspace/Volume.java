package hotline.airspace;

/**
 * A 4-D volume: a footprint between two heights during an interval of time.
 *
 * <p>Any valid footprint, band and interval form a valid volume. To validate untrusted input, first
 * call the {@code check} method of each part ({@link Position#check}, {@link Circle#check}, {@link
 * Outline#check}, {@link HeightBand#check}, {@link TimeInterval#check}).
 */
public record Volume(Footprint footprint, HeightBand heights, TimeInterval times) {
  /**
   * Returns whether the two volumes overlap. Touching in height or time does not count, but
   * footprints that touch within {@link Footprint#ERROR_BOUND_MM} are considered to intersect.
   *
   * @param datumMarginFeet the margin from the terms, applied if the height datums differ
   */
  public boolean overlaps(Volume other, long datumMarginFeet) {
    return times.overlaps(other.times)
        && heights.overlaps(other.heights, datumMarginFeet)
        && footprint.intersects(other.footprint);
  }
}
