package hotline.traffic.separation;

/**
 * The protected vertical cylinder around an aircraft. Its surface is excluded: aircraft exactly at
 * a minimum are still separated.
 *
 * @param radiusM the horizontal minimum, above 0
 * @param halfHeightM the vertical minimum, above 0, which applies both upwards and downwards
 */
public record Cylinder(double radiusM, double halfHeightM) {
  private static final double MAX_DIMENSION_M = 1e8;

  /** Rejects sizes that are not positive or are too large. */
  public Cylinder {
    if (!(radiusM > 0
        && radiusM <= MAX_DIMENSION_M
        && halfHeightM > 0
        && halfHeightM <= MAX_DIMENSION_M)) {
      throw new IllegalArgumentException(
          "the cylinder's radius or half-height is out of range: " + radiusM + ", " + halfHeightM);
    }
  }
}
