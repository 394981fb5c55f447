package hotline.airspace;

/**
 * The public form of a volume: cells, heights and times, each rounded outward. The volume itself
 * lies wholly inside.
 */
public record Extent(Cells cells, HeightBand heights, TimeInterval times) {
  /**
   * Returns whether volumes inside the two extents may overlap: the cells, heights and times must
   * all overlap. Touching in height or time does not count.
   *
   * @param datumMarginFeet the margin from the terms, applied if the height datums differ
   */
  public boolean overlaps(Extent other, long datumMarginFeet) {
    return times.overlaps(other.times)
        && heights.overlaps(other.heights, datumMarginFeet)
        && cells.meets(other.cells);
  }
}
