package hotline.traffic.watch;

/**
 * Learns whether level aircraft in each region and direction fly at odd or even thousands of feet.
 * Most states assign odd levels to eastbound flights, but some assign them to southbound ones, so
 * the rule is learned from the traffic observed so far. This class is not thread-safe.
 */
final class CruisingLevelStatistics {
  private static final int REGION_SIZE_DEGREES = 10;
  private static final int REGIONS_PER_CIRCLE = 360 / REGION_SIZE_DEGREES;
  private static final int TRACK_SECTOR_DEGREES = 30;
  private static final int TRACK_SECTOR_COUNT = 360 / TRACK_SECTOR_DEGREES;

  /**
   * The lowest height that is counted, because aircraft below it are mostly not cruising. There is
   * also an upper limit, because all levels above it are odd.
   */
  private static final double MIN_CRUISING_HEIGHT_FT = 18_000;

  private static final double MAX_CRUISING_HEIGHT_FT = 41_500;

  /** The approximate number of recent sightings that the moving average reflects. */
  private static final int MOVING_AVERAGE_SAMPLES = 20;

  private final double[] oddLevelPreference =
      new double[REGIONS_PER_CIRCLE * REGIONS_PER_CIRCLE * TRACK_SECTOR_COUNT];

  /** Returns 1 for an odd thousand of feet, and −1 for an even one. */
  static int oddLevelPreference(double feet) {
    return Math.round(feet / 1_000) % 2 == 0 ? -1 : 1;
  }

  /**
   * Returns a value from 1, if all comparable aircraft fly at odd levels, to −1 if all fly at even
   * levels; 0 if unknown.
   */
  double oddLevelPreference(double lat, double lng, double trackDegrees, double feet) {
    return isCruising(feet) ? oddLevelPreference[preferenceIndex(lat, lng, trackDegrees)] : 0;
  }

  /** Records a sighting of an aircraft in level flight. */
  void recordLevelFlight(double lat, double lng, double trackDegrees, double feet) {
    if (isCruising(feet)) {
      int at = preferenceIndex(lat, lng, trackDegrees);
      oddLevelPreference[at] +=
          (oddLevelPreference(feet) - oddLevelPreference[at]) / MOVING_AVERAGE_SAMPLES;
    }
  }

  private static boolean isCruising(double feet) {
    return feet >= MIN_CRUISING_HEIGHT_FT && feet <= MAX_CRUISING_HEIGHT_FT;
  }

  private static int preferenceIndex(double lat, double lng, double trackDegrees) {
    int region =
        bucketIndex(lat, REGION_SIZE_DEGREES) * REGIONS_PER_CIRCLE
            + bucketIndex(lng, REGION_SIZE_DEGREES);
    return region * TRACK_SECTOR_COUNT + bucketIndex(trackDegrees, TRACK_SECTOR_DEGREES);
  }

  private static int bucketIndex(double degrees, int width) {
    return Math.floorMod((int) Math.floor(degrees), 360) / width;
  }
}
