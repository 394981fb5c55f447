package hotline.node.config;

import static hotline.node.config.SettingValues.require;

import hotline.airspace.Minima;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of live traffic: feeds, minima, alerts.
 *
 * @param minima how near aircraft may come, everywhere; the tolerance for heights that jitter is in
 *     them. Null: as the terms in force say, area by area, less the jitter
 * @param jitterFt the feet taken off the terms' vertical minima, 0 to {@link #JITTER_MAX_FT}
 * @param lookAheadS how far ahead is predicted, 10 to 600
 * @param conformance when an own aircraft counts as outside of its notice
 * @param alerts whom its alerts are told to
 */
public record TrafficConfig(
    List<FeedConfig> feeds,
    @Nullable Minima minima,
    int jitterFt,
    int lookAheadS,
    ConformanceConfig conformance,
    AlertConfig alerts) {

  /** Where no terms are: 5 NM and 800 ft, levels 1,000 ft apart with their jitter. */
  public static final Minima STANDARD = new Minima(9_260_000, 800);

  /** Up to 100 ft of each of two aircraft. */
  public static final int STANDARD_JITTER_FT = 200;

  /** More would hide real losses of separation. */
  public static final int JITTER_MAX_FT = 500;

  /** Two minutes. */
  public static final int STANDARD_S = 120;

  /** No feeds. */
  public static final TrafficConfig NONE =
      new TrafficConfig(
          List.of(), null, STANDARD_JITTER_FT, STANDARD_S, ConformanceConfig.STANDARD);

  public TrafficConfig {
    require(feeds.size() <= FeedConfig.FEEDS_MAX, "feeds: at most " + FeedConfig.FEEDS_MAX);
    require(
        feeds.size() == 1 || feeds.stream().allMatch(each -> each.speed() == 1),
        "feeds: a recording with a speed is the only feed, for it sets the time of all traffic");
    require(jitterFt >= 0 && jitterFt <= JITTER_MAX_FT, "separation: jitter: 0ft to 500ft");
    require(lookAheadS >= 10 && lookAheadS <= 600, "separation: lookahead: 10s to 600s");
    feeds = List.copyOf(feeds);
  }

  /** Alerts go to this party's officers alone. */
  public TrafficConfig(
      List<FeedConfig> feeds,
      @Nullable Minima minima,
      int jitterFt,
      int lookAheadS,
      ConformanceConfig conformance) {
    this(feeds, minima, jitterFt, lookAheadS, conformance, AlertConfig.STANDARD);
  }
}
