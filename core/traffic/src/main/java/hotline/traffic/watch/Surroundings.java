package hotline.traffic.watch;

import java.util.List;
import java.util.stream.IntStream;

/** What a node knows about the ground and the airspace along the path of a manoeuvre. */
public interface Surroundings {
  /** The surroundings of a node that knows neither terrain nor protected airspace. */
  Surroundings UNKNOWN = new Surroundings() {};

  /** Below this level, a descent over unknown ground is a last resort. */
  int BLIND_DESCENT_BELOW_FT = 18_000;

  /** The lowest level to which a descent over unknown ground is advised. */
  int BLIND_DESCENT_FLOOR_FT = 5_000;

  /** Returns the highest ground under a leg in feet above sea level, or NaN if it is unknown. */
  default double highestGroundFt(Advice.Point from, Advice.Point to) {
    return Double.NaN;
  }

  /**
   * Returns whether a manoeuvre descends below {@link #BLIND_DESCENT_BELOW_FT} where the ground is
   * unknown on any part of its path.
   */
  default boolean isBlindDescent(Advice manoeuvre) {
    List<Advice.Point> way = manoeuvre.way();
    return manoeuvre.manoeuvre() == Manoeuvre.DESCEND
        && manoeuvre.levelFt() < BLIND_DESCENT_BELOW_FT
        && IntStream.range(1, way.size())
            .anyMatch(i -> Double.isNaN(highestGroundFt(way.get(i - 1), way.get(i))));
  }

  /** Returns whether the manoeuvre enters airspace that another party has protected. */
  default boolean entersProtectedAirspace(Advice manoeuvre) {
    return false;
  }

  /** Returns the titles of the agreed lines that the aircraft must not cross, but would. */
  default List<String> crossedLines(Advice manoeuvre) {
    return List.of();
  }

  /**
   * Returns whether the manoeuvre enters a keep-out, which is a reason to revise earlier advice.
   */
  default boolean entersKeepOut(Advice manoeuvre) {
    return false;
  }
}
