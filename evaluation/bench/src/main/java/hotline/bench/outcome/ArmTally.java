package hotline.bench.outcome;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The sums of one arm. Near collisions are counted in units of the drawn ones. */
final class ArmTally {
  /** What is summed. */
  enum Sum {
    DRAWN,
    COLLISIONS,
    /** The drawn near collisions that remain. */
    DRAWN_COLLISIONS,
    /** The squared weights of the other near collisions. */
    CHANCE_VARIANCE,
    FLIGHTS,
    EXACT_FLIGHTS,
    BROAD_FLIGHTS,
    CONFLICTS,
    HEARD_FLIGHTS,
    SOUNDS,
    /** The wider passes in which a pilot has flown advice. */
    ADVISED_PASSES,
    CLOSER_PASSES
  }

  private static final double Z_95 = 1.96;

  private final Map<Sum, Double> sums = new EnumMap<>(Sum.class);
  private final Map<String, Double> collisionsByCause = new TreeMap<>();
  private final Map<DayEncounter.Geometry, Double> collisionsByGeometry = new TreeMap<>();

  /** The largest weight that one further near collision could have. */
  private double largestWeight = 1;

  void add(Sum sum, double amount) {
    sums.merge(sum, amount, Double::sum);
  }

  double get(Sum sum) {
    return sums.getOrDefault(sum, 0.0);
  }

  /** Returns the ratio of two sums, or 0 if the second is 0. */
  double ratio(Sum one, Sum other) {
    return get(other) == 0 ? 0 : get(one) / get(other);
  }

  /** Adds near collisions that come from one encounter, by their causes. */
  void addCollisions(DayEncounter encounter, Map<String, Double> weightsByCause) {
    double weight = weightsByCause.values().stream().mapToDouble(each -> each).sum();
    add(Sum.COLLISIONS, weight);
    allowFor(weight);
    if (encounter.origin() == DayEncounter.Origin.DRAWN) {
      add(Sum.DRAWN_COLLISIONS, weight);
    } else {
      add(Sum.CHANCE_VARIANCE, weight * weight);
    }
    weightsByCause.forEach((cause, each) -> collisionsByCause.merge(cause, each, Double::sum));
    collisionsByGeometry.merge(encounter.geometry(), weight, Double::sum);
  }

  /**
   * Widens the interval for a further near collision of this weight, which may have been missed.
   */
  void allowFor(double weight) {
    largestWeight = Math.max(largestWeight, weight);
  }

  void addAll(ArmTally other) {
    allowFor(other.largestWeight);
    for (Sum each : Sum.values()) {
      add(each, other.get(each));
    }
    other.collisionsByCause.forEach(
        (cause, each) -> collisionsByCause.merge(cause, each, Double::sum));
    other.collisionsByGeometry.forEach(
        (kind, each) -> collisionsByGeometry.merge(kind, each, Double::sum));
  }

  double riskRatio() {
    return ratio(Sum.COLLISIONS, Sum.DRAWN);
  }

  /**
   * Returns the lower or the upper end of the 95 % interval of the risk ratio. It is the gamma
   * interval for a weighted sum of counts (Fay and Feuer, Statistics in Medicine 16, 791), in the
   * approximation of Wilson and Hilferty. The upper end allows for one further collision of the
   * largest weight.
   */
  double riskRatioBound(boolean isUpper) {
    double drawnVariance = get(Sum.DRAWN_COLLISIONS) * (1 - ratio(Sum.DRAWN_COLLISIONS, Sum.DRAWN));
    double further = isUpper ? largestWeight : 0;
    double mean = get(Sum.COLLISIONS) + further;
    double variance = drawnVariance + get(Sum.CHANCE_VARIANCE) + further * further;
    double spread = mean == 0 ? 0 : Math.sqrt(variance) / (3 * mean);
    return mean
        * Math.pow(Math.max(0, 1 - spread * spread + (isUpper ? Z_95 : -Z_95) * spread), 3)
        / get(Sum.DRAWN);
  }

  double collisionsOf(DayEncounter.Geometry geometry) {
    return collisionsByGeometry.getOrDefault(geometry, 0.0);
  }

  /** Returns the share of the risk ratio that each cause has, the largest first. */
  String describeCauses() {
    return collisionsByCause.entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .map(each -> "%s %.3f".formatted(each.getKey(), each.getValue() / get(Sum.DRAWN)))
        .collect(Collectors.joining("; "));
  }
}
