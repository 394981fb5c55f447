package hotline.node.service.imports;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.formats.FiledPlan.Estimate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * Shares the total time of a flight plan among its legs. The stays keep their durations. Between
 * two points whose times the plan states, each leg gets its share of the time in still air.
 */
final class PlanTiming {
  /** An estimate that would change the speeds by more than this factor is compared, not used. */
  private static final double PACE_FACTOR_MAX = 2;

  /** Estimates are given in whole minutes. */
  private static final double ROUNDING_SECONDS = 60;

  private static final long NEAR_MM = 2 * TypedDistance.NAUTICAL_MILE_MM;

  /** A point of the route, and either the time in still air to the next one or a stay. */
  record Waypoint(String name, Position position, double stillAirSeconds, long staySeconds) {}

  private final List<Waypoint> route;

  /** The time from take-off to each point. */
  private final double[] arrivalSeconds;

  /** Computes the times. The total must leave some time for the legs, if there are any. */
  PlanTiming(List<Waypoint> route, Duration total, List<Estimate> estimates) {
    this.route = route;
    int last = route.size() - 1;
    arrivalSeconds = new double[route.size()];
    arrivalSeconds[last] = (double) total.toSeconds();
    share(0, last);
    double usualPace = paceBetween(0, 0, last, arrivalSeconds[last]);
    int fixed = 0;
    for (Estimate each :
        estimates.stream().sorted(Comparator.comparing(Estimate::elapsed)).toList()) {
      double seconds = (double) each.elapsed().toSeconds();
      int at = findPoint(each, fixed + 1, last);
      if (at >= 0
          && Math.abs(arrivalSeconds[at] - seconds) > ROUNDING_SECONDS
          && isPlausible(paceBetween(fixed, arrivalSeconds[fixed], at, seconds) / usualPace)
          && isPlausible(paceBetween(at, seconds, last, arrivalSeconds[last]) / usualPace)) {
        arrivalSeconds[at] = seconds;
        share(fixed, at);
        share(at, last);
      }
      fixed = at >= 0 && Math.abs(arrivalSeconds[at] - seconds) <= ROUNDING_SECONDS ? at : fixed;
    }
  }

  private static boolean isPlausible(double factor) {
    return factor >= 1 / PACE_FACTOR_MAX && factor <= PACE_FACTOR_MAX;
  }

  /** Returns the seconds that the legs between two points take for each second in still air. */
  private double paceBetween(int from, double fromSeconds, int to, double toSeconds) {
    List<Waypoint> part = route.subList(from, to);
    return (toSeconds - fromSeconds - (double) part.stream().mapToLong(Waypoint::staySeconds).sum())
        / part.stream().mapToDouble(Waypoint::stillAirSeconds).sum();
  }

  private void share(int from, int to) {
    double pace = paceBetween(from, arrivalSeconds[from], to, arrivalSeconds[to]);
    for (int i = from; i + 1 < to; i++) {
      Waypoint each = route.get(i);
      double legSeconds = each.stillAirSeconds() == 0 ? 0 : pace * each.stillAirSeconds();
      arrivalSeconds[i + 1] = arrivalSeconds[i] + (double) each.staySeconds() + legSeconds;
    }
  }

  /**
   * Returns the index of the route point to which an estimate refers, or -1 if there is none. If
   * the route passes that point several times, the pass that is nearest in time is chosen.
   */
  private int findPoint(Estimate estimate, int from, int to) {
    Position position = estimate.position();
    return IntStream.range(from, to)
        .filter(i ->
            position == null
                ? route.get(i).name().equals(estimate.name())
                : route.get(i).position().distanceMm(position) <= NEAR_MM)
        .boxed()
        .min(Comparator.comparingDouble(i -> secondsFrom(estimate, arrivalSeconds[i])))
        .orElse(-1);
  }

  private static double secondsFrom(Estimate estimate, double seconds) {
    return Math.abs(seconds - (double) estimate.elapsed().toSeconds());
  }

  /** Returns the duration of the leg that begins at a point. */
  double legSeconds(int index) {
    return arrivalSeconds[index + 1] - arrivalSeconds[index];
  }

  /** Returns by how many seconds the flight misses an estimate, or empty if it is off the route. */
  OptionalDouble missOf(Estimate estimate) {
    List<Double> passes = new ArrayList<>();
    int at = findPoint(estimate, 0, route.size());
    if (at >= 0) {
      passes.add(arrivalSeconds[at]);
    }
    Position position = estimate.position();
    for (int i = 0; position != null && i + 1 < route.size(); i++) {
      double before = (double) route.get(i).position().distanceMm(position);
      double after = (double) position.distanceMm(route.get(i + 1).position());
      double length = (double) route.get(i).position().distanceMm(route.get(i + 1).position());
      if (length > 0 && before + after - length <= NEAR_MM) {
        passes.add(arrivalSeconds[i] + legSeconds(i) * before / (before + after));
      }
    }
    return passes.stream().mapToDouble(each -> secondsFrom(estimate, each)).min();
  }
}
