package hotline.simulator.sky;

import hotline.simulator.sky.Plot.Sensor;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * One feed of a simulated node.
 *
 * @param delayS how long after its measurement a plot arrives
 * @param clockErrorS how far the clock that stamps the plots is ahead
 */
record SkyFeed(String party, String name, FeedFormat format, double delayS, double clockErrorS) {
  static final SkyFeed WEB = new SkyFeed("north", "web", FeedFormat.AIRCRAFT_JSON, 0, 0);
  static final SkyFeed SBS = new SkyFeed("north", "near", FeedFormat.SBS, 0.5, 0);
  static final SkyFeed BEAST = new SkyFeed("north", "raw", FeedFormat.BEAST, 0, 0);
  static final SkyFeed CAT021 = new SkyFeed("north", "station", FeedFormat.CAT021, 1, 0);
  static final SkyFeed RADAR = new SkyFeed("north", "radar", FeedFormat.CAT062, 2, 0);

  /** The feed from which South takes the positions that it shares. */
  static final SkyFeed SOUTH = new SkyFeed("south", "web", FeedFormat.AIRCRAFT_JSON, 0, 0);

  /** The timely feeds of broadcast positions. */
  static final List<SkyFeed> BROADCASTS = List.of(WEB, SBS, BEAST, CAT021);

  private static final List<FeedFormat> STAMPED_FORMATS =
      List.of(FeedFormat.SBS, FeedFormat.AIRCRAFT_JSON, FeedFormat.CAT021);
  private static final double TIMELY_DELAY_MAX_S = 10;
  private static final double MANY_MINUTES_S = 1_200;

  /** Returns a feed that is late, and whose timestamps are true. */
  static SkyFeed late(RandomGenerator random) {
    return new SkyFeed("north", "late", stampedFormat(random), random.nextInt(12, 150), 0);
  }

  /** Returns a timely feed whose clock is wrong, by seconds or by hours. */
  static SkyFeed withWrongClock(RandomGenerator random) {
    int errorS = random.nextBoolean() ? random.nextInt(12, 150) : 3_600 * random.nextInt(1, 6);
    return new SkyFeed(
        "north", "clock", stampedFormat(random), 0, random.nextInt(4) == 0 ? errorS : -errorS);
  }

  private static FeedFormat stampedFormat(RandomGenerator random) {
    return STAMPED_FORMATS.get(random.nextInt(STAMPED_FORMATS.size()));
  }

  boolean isLate() {
    return delayS > TIMELY_DELAY_MAX_S;
  }

  /** Returns whether the timestamps look like those of a late feed. */
  boolean looksLate() {
    return isLate() || (clockErrorS < 0 && clockErrorS > -MANY_MINUTES_S);
  }

  /** Returns the number of half seconds between two plots of one aircraft. */
  int periodTicks(Sensor sensor) {
    if (sensor == Sensor.ADS_B) {
      return format == FeedFormat.BEAST ? 1 : 2;
    }
    return sensor == Sensor.MULTILATERATION ? 4 : 8;
  }

  Map<String, Object> settings() {
    return switch (format) {
      case AIRCRAFT_JSON -> Map.of("kind", format.kind, "at", "http://127.0.0.1:9/aircraft.json");
      case CAT062 -> Map.of("kind", format.kind, "at", "127.0.0.1:9", "independent", true);
      default -> Map.of("kind", format.kind, "at", "127.0.0.1:9");
    };
  }
}
