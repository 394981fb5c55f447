package hotline.bench.outcome;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** The sums of one arm. Near collisions are counted in units of the drawn ones. */
final class ArmTally {
  /** What is summed. The costs count only ordinary flights. */
  enum Sum {
    DRAWN,
    /** The drawn near collisions that remain. */
    DRAWN_REMAINING,
    BETWEEN,
    /** The number of encounters, other than the drawn ones, that have added to {@link #BETWEEN}. */
    NEW_ENCOUNTERS,
    /** The part of {@link #BETWEEN} that comes from those encounters. */
    NEW,
    WITHIN,
    WITHIN_ENCOUNTERS,
    FLIGHTS,
    CONFLICTS,
    /** The flights that have waited, once or several times. */
    WAITS,
    /** The waits, at the end of each of which a reminder sounds. */
    REMINDERS,
    /** The flights that have taken off after "No move found" or "Not known". */
    UNCLEARED,
    WAITED_MINUTES,
    /** The flights whose planned time the planner has changed. */
    RESCHEDULED,
    LEVEL_CHANGES,
    EXACT_FLIGHTS,
    BROAD_FLIGHTS,
    /** The broad flights whose amendment during the day has hinted at their take-off. */
    AMENDED_BLOCKS,
    HEARD_FLIGHTS,
    WATCH_SOUNDS,
    /** The sampled wider passes in which a pilot has flown advice. */
    ADVISED_PASSES,
    /** The number of wider passes for which those samples stand. */
    ALL_ADVISED_PASSES,
    CLOSER_PASSES
  }

  private final Map<Sum, Double> sums = new EnumMap<>(Sum.class);
  private final Map<String, Double> collisionsByCause = new TreeMap<>();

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

  /** Adds the near collisions between the parties that come from one encounter, by their causes. */
  void addBetween(Map<String, Double> weightsByCause) {
    weightsByCause.forEach((cause, weight) -> {
      add(Sum.BETWEEN, weight);
      collisionsByCause.merge(cause, weight, Double::sum);
    });
  }

  /** Adds the near collisions within a party that come from one encounter. */
  void addWithin(double weight) {
    add(Sum.WITHIN, weight);
    add(Sum.WITHIN_ENCOUNTERS, weight > 0 ? 1 : 0);
  }

  void addAll(ArmTally other) {
    other.sums.forEach(this::add);
    other.collisionsByCause.forEach(
        (cause, each) -> collisionsByCause.merge(cause, each, Double::sum));
  }

  /** Returns the near collisions between the parties by their causes. */
  Map<String, Double> collisionsByCause() {
    return Map.copyOf(collisionsByCause);
  }
}
