package hotline.node.config;

import static hotline.node.base.SettingChecks.require;

import hotline.airspace.Minima;
import hotline.safetynet.flight.ConformanceLimits;
import hotline.safetynet.picture.WatchSettings;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings for live traffic: feeds, separation minima and alerts.
 *
 * @param minima the separation minima for all areas, already reduced for altitude jitter; if null,
 *     the minima of the terms in force apply in each area, less {@code jitterFt}
 * @param jitterFt the feet subtracted from the terms' vertical minima, 0 to {@link #JITTER_MAX_FT}
 * @param lookAheadS the prediction horizon in seconds, 10 to 600
 * @param conformance when one of this party's aircraft is considered outside its notice
 * @param alerts how other parties are warned of alerts
 * @param bases the airfields that this party adds to those of the map
 */
public record TrafficConfig(
    List<FeedConfig> feeds,
    @Nullable Minima minima,
    int jitterFt,
    int lookAheadS,
    ConformanceConfig conformance,
    AlertConfig alerts,
    List<Base> bases) {

  /**
   * The separation minima that apply when no terms are in force: 5 NM and 800 ft. The vertical
   * minimum is below 1,000 ft to allow for fluctuations in the reported altitudes of aircraft at
   * adjacent levels.
   */
  public static final Minima DEFAULT_MINIMA = WatchSettings.DEFAULT_MINIMA;

  /**
   * The default allowance for fluctuations in reported altitudes (jitter), in feet. It allows 100
   * ft for each of two aircraft.
   */
  public static final int DEFAULT_JITTER_FT = WatchSettings.DEFAULT.jitterFt();

  /**
   * The largest permitted allowance for fluctuations in reported altitudes (jitter), in feet. A
   * larger value would hide real losses of separation.
   */
  public static final int JITTER_MAX_FT = 500;

  /** The default for how far ahead a loss of separation is predicted, in seconds. */
  public static final int DEFAULT_LOOK_AHEAD_S = WatchSettings.DEFAULT.lookAheadS();

  /** The default traffic settings, which have no surveillance feed. */
  public static final TrafficConfig WITHOUT_FEEDS =
      new TrafficConfig(
          List.of(), null, DEFAULT_JITTER_FT, DEFAULT_LOOK_AHEAD_S, ConformanceConfig.DEFAULT);

  private static final int BASES_MAX = 200;

  public TrafficConfig {
    require(
        feeds.size() <= FeedConfig.FEED_COUNT_MAX, "feeds: at most " + FeedConfig.FEED_COUNT_MAX);
    require(
        feeds.size() == 1 || feeds.stream().allMatch(each -> each.speed() == 1),
        "feeds: a recording with a speed must be the only feed, because it sets the time of all"
            + " traffic");
    require(
        jitterFt >= 0 && jitterFt <= JITTER_MAX_FT,
        "separation: jitter: must be from 0ft to 500ft");
    require(
        lookAheadS >= 10 && lookAheadS <= 600, "separation: lookahead: must be from 10s to 600s");
    require(bases.size() <= BASES_MAX, "bases: at most " + BASES_MAX);
    feeds = List.copyOf(feeds);
    bases = List.copyOf(bases);
  }

  /** Creates settings without bases. */
  public TrafficConfig(
      List<FeedConfig> feeds,
      @Nullable Minima minima,
      int jitterFt,
      int lookAheadS,
      ConformanceConfig conformance,
      AlertConfig alerts) {
    this(feeds, minima, jitterFt, lookAheadS, conformance, alerts, List.of());
  }

  /**
   * Creates settings with the default alert behaviour, in which only an officer warns other
   * parties.
   */
  public TrafficConfig(
      List<FeedConfig> feeds,
      @Nullable Minima minima,
      int jitterFt,
      int lookAheadS,
      ConformanceConfig conformance) {
    this(feeds, minima, jitterFt, lookAheadS, conformance, AlertConfig.DEFAULT);
  }

  /** Returns the part of these settings that the checks need. */
  public WatchSettings toWatchSettings() {
    return new WatchSettings(
        minima,
        jitterFt,
        lookAheadS,
        new ConformanceLimits(
            conformance.tolerance(), conformance.afterS(), conformance.contingentS()),
        feeds.stream().collect(Collectors.toMap(FeedConfig::name, FeedConfig::limits)),
        conformance.ours(),
        alerts.sound() == AlertConfig.SoundChoice.ALL);
  }
}
