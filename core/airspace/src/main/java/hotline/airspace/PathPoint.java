package hotline.airspace;

/**
 * The position and height of a flight at one instant.
 *
 * @param timeUs the instant in UTC, in microseconds since 1970
 * @param height the height in the unit of the path's datum
 */
public record PathPoint(long timeUs, Position position, long height) {
  /** Rejects a time outside the years 1970 to 9999. */
  public PathPoint {
    if (timeUs < 0 || timeUs > TimeInterval.MAX_US) {
      throw new IllegalArgumentException(
          "give a time in the years 1970 to 9999, not " + timeUs + " us");
    }
  }
}
