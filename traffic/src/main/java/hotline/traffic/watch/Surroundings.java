package hotline.traffic.watch;

/** What a node knows about the ground and the airspace along the path of a manoeuvre. */
public interface Surroundings {
  /** The surroundings of a node that knows neither terrain nor protected airspace. */
  Surroundings UNKNOWN = new Surroundings() {};

  /** Returns the highest ground under a leg in feet above sea level, or NaN if it is unknown. */
  default double highestGroundFt(Advice.Point from, Advice.Point to) {
    return Double.NaN;
  }

  /** Returns whether the manoeuvre enters airspace that another party has protected. */
  default boolean entersProtectedAirspace(Advice manoeuvre) {
    return false;
  }
}
