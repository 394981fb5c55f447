package hotline.traffic.watch;

import java.util.List;
import java.util.stream.IntStream;

/** What a node knows about the ground and the airspace along the path of a manoeuvre. */
public interface Surroundings {
  /** The surroundings of a node that knows neither terrain nor protected airspace. */
  Surroundings UNKNOWN = new Surroundings() {};

  /** Below this level, a descent over ground that has no estimate is a last resort. */
  int BLIND_DESCENT_BELOW_FT = 18_000;

  /**
   * The required height above the ground: 1,000 ft of obstacle clearance, and another 1,000 ft
   * because the pressure altitude can differ from the true altitude.
   */
  int TERRAIN_CLEARANCE_FT = 2_000;

  /** This level has the required height above all ground on Earth. */
  int ABOVE_ALL_TERRAIN_FT = 32_000;

  /** The lowest level at which a {@linkplain #isBlindDescent blind descent} may end. */
  int BLIND_DESCENT_FLOOR_FT = 5_000;

  /** Returns the highest ground under a leg in feet above sea level, or NaN if it is unknown. */
  default double highestGroundFt(Advice.Point from, Advice.Point to) {
    return Double.NaN;
  }

  /**
   * Estimates an upper bound of the ground under a leg in feet above sea level, or returns NaN. Low
   * aircraft often fly below it, so it never forbids a manoeuvre, and only makes a descent blind.
   */
  default double estimateHighestGroundFt(Advice.Point from, Advice.Point to) {
    return Double.NaN;
  }

  /**
   * Returns whether a manoeuvre descends to a level that may not clear unknown ground on some part
   * of its path. The level must clear the estimate of that ground or, if there is none, must not be
   * below {@link #BLIND_DESCENT_BELOW_FT}.
   */
  default boolean isBlindDescent(Advice manoeuvre) {
    List<Advice.Point> way = manoeuvre.way();
    return manoeuvre.manoeuvre() == Manoeuvre.DESCEND
        && manoeuvre.levelFt() < ABOVE_ALL_TERRAIN_FT
        && IntStream.range(1, way.size())
            .anyMatch(i -> isBlindAt(manoeuvre.levelFt(), way.get(i - 1), way.get(i)));
  }

  private boolean isBlindAt(int levelFt, Advice.Point from, Advice.Point to) {
    double estimateFt = estimateHighestGroundFt(from, to);
    double safeFt =
        Double.isNaN(estimateFt) ? BLIND_DESCENT_BELOW_FT : estimateFt + TERRAIN_CLEARANCE_FT;
    return levelFt < safeFt && Double.isNaN(highestGroundFt(from, to));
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
