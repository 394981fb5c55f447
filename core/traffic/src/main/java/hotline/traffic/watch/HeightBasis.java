package hotline.traffic.watch;

import hotline.airspace.Minima;

/** How the heights of two aircraft are compared. The first applicable constant is used. */
public enum HeightBasis {
  /** Both aircraft report a pressure height. */
  PRESSURE,
  /** Both aircraft report a geometric height. */
  GEOMETRIC,
  /**
   * One aircraft reports only a pressure height, and the other only a geometric height. The margin
   * between datums is added to the vertical minimum.
   */
  MIXED,
  /** An aircraft reports no height, and may be at any level. Only a pass within 1 NM counts. */
  UNKNOWN;

  Minima applyTo(Minima minima, long datumMarginFt) {
    if (this == UNKNOWN) {
      return new Minima(1_852_000, 100_000);
    }
    return this == MIXED ? minima.widened(0, (double) datumMarginFt) : minima;
  }
}
