package hotline.traffic;

/**
 * {@link hotline.airspace.Minima} by its released name, for pressure heights.
 *
 * @param horizontalMm as there
 * @param verticalFt as there
 */
public record Minima(long horizontalMm, int verticalFt) {
  /** Refuses the same values as {@link hotline.airspace.Minima}. */
  public Minima {
    var _ = new hotline.airspace.Minima(horizontalMm, verticalFt);
  }

  /** The same. */
  public hotline.airspace.Minima asMinima() {
    return new hotline.airspace.Minima(horizontalMm, verticalFt);
  }
}
