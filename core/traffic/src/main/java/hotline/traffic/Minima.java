package hotline.traffic;

/**
 * Separation minima for pressure altitudes. This class is retained for compatibility with earlier
 * releases; see {@link hotline.airspace.Minima}.
 *
 * @param horizontalMm the horizontal minimum, in millimetres
 * @param verticalFt the vertical minimum, in feet
 */
public record Minima(long horizontalMm, int verticalFt) {
  /** Rejects the same values as {@link hotline.airspace.Minima}. */
  public Minima {
    var _ = new hotline.airspace.Minima(horizontalMm, verticalFt);
  }

  /** Returns the equivalent {@link hotline.airspace.Minima}. */
  public hotline.airspace.Minima asMinima() {
    return new hotline.airspace.Minima(horizontalMm, verticalFt);
  }
}
