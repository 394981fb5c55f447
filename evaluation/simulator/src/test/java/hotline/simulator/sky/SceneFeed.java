package hotline.simulator.sky;

import hotline.simulator.sky.Plot.Sensor;
import java.util.HashMap;
import java.util.Map;

/** The feeds that can show the aircraft of a {@link Scene}. */
enum SceneFeed {
  ADSB(FeedFormat.AIRCRAFT_JSON, 1, 0),
  /** A radar that reports no addresses, and shows every aircraft slightly too far east. */
  RADAR(FeedFormat.CAT062, 4, 1),
  /** A second such radar, whose error is to the west. */
  SECOND_RADAR(FeedFormat.CAT062, 4, 2),
  SLOW_RADAR(FeedFormat.CAT062, 12, 3),
  /** Satellite trackers, with the manual's settings. Each aircraft has its own interval. */
  SATELLITE(FeedFormat.SBS, 1, 0),
  /** South's receiver. North learns of its aircraft only through shared positions. */
  SOUTH(FeedFormat.AIRCRAFT_JSON, 1, 0);

  final FeedFormat format;
  private final int periodS;
  private final int phaseS;

  SceneFeed(FeedFormat format, int periodS, int phaseS) {
    this.format = format;
    this.periodS = periodS;
    this.phaseS = phaseS;
  }

  String party() {
    return this == SOUTH ? "south" : "north";
  }

  /** Returns the feed's name in the settings, which also begins the id of a radar's track. */
  String feedName() {
    return switch (this) {
      case ADSB, SOUTH -> "adsb";
      case RADAR -> "radar";
      case SECOND_RADAR -> "radar2";
      case SLOW_RADAR -> "radarslow";
      case SATELLITE -> "satellite";
    };
  }

  Sensor sensor() {
    return format == FeedFormat.CAT062 ? Sensor.RADAR : Sensor.ADS_B;
  }

  boolean sendsAt(int second) {
    return Math.floorMod(second, periodS) == phaseS;
  }

  Map<String, Object> settings() {
    var settings = new HashMap<>(new SkyFeed(party(), feedName(), format, 0, 0).settings());
    if (this == SATELLITE) {
      settings.putAll(Map.of("coasting", "150s", "lost", "360s"));
    }
    return settings;
  }
}
