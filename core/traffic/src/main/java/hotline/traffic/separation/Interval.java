package hotline.traffic.separation;

import java.util.Optional;

/**
 * A non-empty interval of time, relative to a given state.
 *
 * @param fromS the start, in seconds or in the time unit of the state's rates; it may be infinite
 * @param untilS the end, later than {@code fromS}
 */
public record Interval(double fromS, double untilS) {
  static final Interval ALL_TIME = new Interval(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);

  /** Rejects an empty interval. */
  public Interval {
    if (!(fromS < untilS)) {
      throw new IllegalArgumentException("empty interval: " + fromS + " to " + untilS);
    }
  }

  /** Returns the interval between the two times, or empty unless {@code fromS} is the earlier. */
  public static Optional<Interval> of(double fromS, double untilS) {
    return fromS < untilS ? Optional.of(new Interval(fromS, untilS)) : Optional.empty();
  }

  /** Returns the intersection of the two intervals, or empty if they do not overlap. */
  public Optional<Interval> meet(Interval other) {
    return of(Math.max(fromS, other.fromS), Math.min(untilS, other.untilS));
  }

  /**
   * Returns the interval in which {@code a t² + 2 b t + c < 0}, for {@code a ≥ 0}.
   *
   * <p>To avoid cancellation, the root of larger magnitude is computed first, and the other is
   * derived from their product.
   */
  public static Optional<Interval> whereNegative(double a, double b, double c) {
    if (a == 0) {
      return c < 0 ? Optional.of(ALL_TIME) : Optional.empty();
    }
    double discriminant = b * b - a * c;
    if (discriminant <= 0) {
      return Optional.empty();
    }
    double q = -(b + Math.copySign(Math.sqrt(discriminant), b));
    double one = q / a;
    double other = c / q;
    return of(Math.min(one, other), Math.max(one, other));
  }

  /** Returns the interval in which {@code |start + rate t| < limit}. */
  public static Optional<Interval> whereWithin(double start, double rate, double limit) {
    if (rate == 0) {
      return Math.abs(start) < limit ? Optional.of(ALL_TIME) : Optional.empty();
    }
    double one = (-limit - start) / rate;
    double other = (limit - start) / rate;
    return of(Math.min(one, other), Math.max(one, other));
  }
}
