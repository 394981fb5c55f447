package hotline.bench.outcome;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The near collisions of an arm, divided by those of the same days without a line.
 *
 * @param interval the 95 % interval, or empty if the counts are too few for one
 */
record RiskRatio(double value, Optional<Interval> interval) {
  record Interval(double low, double high) {}

  private static final double Z_95 = 1.96;

  /** The least number of equally weighted days that the near collisions must be worth. */
  private static final int EFFECTIVE_DAYS_MIN = 15;

  /**
   * Estimates the ratio from independent days. The interval comes from the spread between the days,
   * on a logarithmic scale.
   *
   * <p>Near collisions that were found by chance are rare, and differ widely in their weights. The
   * interval is therefore omitted unless they are spread over enough days, because the heaviest
   * ones may otherwise be missing altogether.
   *
   * @param byChance the part of each day's near collisions that was not drawn
   */
  static RiskRatio of(double[] days, double[] byChance, double[] withoutLine) {
    double sum = Arrays.stream(days).sum();
    double value = sum / Arrays.stream(withoutLine).sum();
    if (!isSpread(byChance) || !isSpread(withoutLine)) {
      return new RiskRatio(value, Optional.empty());
    }
    double squares =
        IntStream.range(0, days.length)
            .mapToDouble(i -> Math.pow(days[i] - value * withoutLine[i], 2))
            .sum();
    double factor = Math.exp(Z_95 * Math.sqrt(squares * days.length / (days.length - 1)) / sum);
    return new RiskRatio(value, Optional.of(new Interval(value / factor, value * factor)));
  }

  private static boolean isSpread(double[] days) {
    double sum = Arrays.stream(days).sum();
    return sum * sum > EFFECTIVE_DAYS_MIN * Arrays.stream(days).map(each -> each * each).sum();
  }
}
