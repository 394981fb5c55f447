package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.search.ConflictSearch;
import hotline.traffic.search.Movers;
import hotline.traffic.separation.Interval;
import hotline.traffic.separation.RelativeMotion;
import java.util.List;
import java.util.Optional;

/**
 * The baseline predictor, which assumes that both aircraft continue at their last reported
 * velocity.
 */
record StraightPredictor(Minima minima, int lookAheadS) implements Predictor {
  /** The assumed maximum closing speed of two aircraft. */
  private static final double MAX_CLOSING_SPEED_MPS = 700;

  private static final double EARTH_RADIUS_M = 6_350_000;

  /**
   * Returns the pairs for which this predictor could report a loss. It computes in a plane, whereas
   * the search works on the globe; over a path of length L, the two differ by less than 2 L² (1 +
   * tan latitude) / R.
   */
  CandidatePairFinder.CandidatePairs findCandidatePairs(List<AircraftSnapshot> now) {
    Movers movers = new Movers(now.size());
    double pathM = 0;
    double latDegrees = 0;
    for (AircraftSnapshot each : now) {
      movers.add(
          CandidatePairFinder.toPlace(each.latDegrees(), each.lngDegrees()),
          each.heightFt(),
          each.eastMps(),
          each.northMps(),
          each.climbFps());
      pathM = Math.max(pathM, each.speedMps() * lookAheadS + minima.horizontalMm() / 1000.0);
      latDegrees = Math.max(latDegrees, Math.min(90, Math.abs(each.latDegrees())));
    }
    double marginM =
        2
            * pathM
            * Math.min(1, pathM * (1 + Math.tan(Math.toRadians(latDegrees))) / EARTH_RADIUS_M);
    ConflictSearch search = new ConflictSearch(minima.widened(marginM, 1), lookAheadS);
    return new CandidatePairFinder.CandidatePairs(
        search.search(movers).stream()
            .map(each -> new int[] {each.first(), each.second()})
            .toList(),
        true);
  }

  @Override
  public Optional<Prediction> predict(
      AircraftSnapshot one, AircraftSnapshot other, boolean sameParty, boolean alertRaised) {
    double[] apart = one.horizontalOffsetFrom(other);
    double reachM = minima.horizontalMm() / 1000.0 + MAX_CLOSING_SPEED_MPS * lookAheadS;
    if (Math.hypot(apart[0], apart[1]) > reachM) {
      return Optional.empty();
    }
    return new RelativeMotion(
            apart[0],
            apart[1],
            one.eastMps() - other.eastMps(),
            one.northMps() - other.northMps(),
            one.heightFt() - other.heightFt(),
            one.climbFps() - other.climbFps())
        .lost(minima)
        .flatMap(new Interval(0, lookAheadS)::meet)
        .map(loss -> new Prediction(loss.fromS(), Cause.STRAIGHT));
  }
}
