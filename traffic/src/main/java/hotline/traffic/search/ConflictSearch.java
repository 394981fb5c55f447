package hotline.traffic.search;

import hotline.airspace.Minima;
import hotline.traffic.separation.Interval;
import hotline.traffic.separation.RelativeMotion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Every pair of aircraft that straight motion brings inside the minima within a look-ahead.
 *
 * <p>The look-ahead is cut into slices. Only pairs whose {@link SweptBoxes} of a slice overlap are
 * judged, in closed form; a loss is told in the slice in which it begins, so once. Thread-safe.
 */
public final class ConflictSearch {
  /** Shorter slices are sorted more often, longer ones have more pairs to judge. */
  private static final double SLICE_S = 150;

  /** A millimetre: more than all rounding. */
  private static final double ROUNDING_M = 0.001;

  /** Each found pair costs memory too. */
  private static final int LOOKS_PER_FOUND = 20;

  private final Minima minima;
  private final Interval ahead;
  private final double horizontalM;
  private final double verticalFt;
  private final double lookAheadS;
  private final int slices;

  /**
   * A search.
   *
   * @param minima how near aircraft may come
   * @param lookAheadS seconds, 1 to 3,600
   */
  public ConflictSearch(Minima minima, int lookAheadS) {
    if (lookAheadS < 1 || lookAheadS > 3_600) {
      throw new IllegalArgumentException("not a look-ahead: " + lookAheadS + " s");
    }
    this.minima = minima;
    ahead = new Interval(0, lookAheadS);
    horizontalM = minima.horizontalMm() / 1000.0;
    verticalFt = minima.verticalFeet();
    this.lookAheadS = lookAheadS;
    slices = (int) Math.ceil(lookAheadS / SLICE_S);
  }

  /** The same with the released minima. */
  public ConflictSearch(hotline.traffic.Minima minima, int lookAheadS) {
    this(minima.asMinima(), lookAheadS);
  }

  /**
   * A pair that is, or will be, inside the minima.
   *
   * @param first number of the one that was added first
   * @param second number of the other
   * @param fromS when it begins, 0 if it has
   * @param untilS when it ends, at most the look-ahead
   */
  public record Found(int first, int second, double fromS, double untilS) {}

  /** The found pairs, and whether all pairs were checked. */
  public record Result(List<Found> found, boolean isWhole) {
    /** Keeps an unmodifiable copy. */
    public Result {
      found = List.copyOf(found);
    }
  }

  /** The pairs, by no order that means anything but always the same. */
  public List<Found> search(Movers movers) {
    return search(movers, Long.MAX_VALUE).found();
  }

  /**
   * The same, giving up after so many looks at a pair: aircraft can be invented, as many and as
   * near to each other as a liar likes.
   */
  public Result search(Movers movers, long looksMax) {
    return search(movers, looksMax, UnaryOperator.identity());
  }

  /**
   * The same, with the same result, on the threads that the caller allows.
   *
   * @param threads gets the slices: {@code IntStream::parallel} uses all cores
   */
  public Result search(Movers movers, long looksMax, UnaryOperator<IntStream> threads) {
    List<Result> parts =
        threads
            .apply(IntStream.range(0, slices))
            .mapToObj(slice -> slice(movers, slice, looksMax / slices))
            .toList();
    List<Found> found = new ArrayList<>();
    parts.forEach(part -> found.addAll(part.found()));
    return new Result(found, parts.stream().allMatch(Result::isWhole));
  }

  private Result slice(Movers movers, int slice, long looksMax) {
    double fromS = slice * lookAheadS / slices;
    double untilS = (slice + 1) * lookAheadS / slices;
    SweptBoxes boxes = new SweptBoxes(movers);
    for (int i = 0; i < movers.size(); i++) {
      boxes.set(i, fromS, untilS, horizontalM / 2, verticalFt / 2);
    }
    List<Found> found = new ArrayList<>();
    long foundMax = looksMax / LOOKS_PER_FOUND;
    boolean whole =
        boxes.overlaps(
            looksMax,
            (first, second) -> {
              RelativeMotion motion = movers.seen(first, second);
              if (motion.horizontalM(motion.nearest(fromS, untilS)) < horizontalM + ROUNDING_M) {
                judge(movers, first, second, fromS, untilS, found);
              }
              return found.size() <= foundMax;
            });
    return new Result(found, whole);
  }

  /** The same by looking at every pair: the yardstick. */
  public List<Found> exhaustive(Movers movers) {
    List<Found> found = new ArrayList<>();
    for (int i = 0; i < movers.size(); i++) {
      for (int j = i + 1; j < movers.size(); j++) {
        judge(movers, i, j, 0, Double.POSITIVE_INFINITY, found);
      }
    }
    return found;
  }

  /** Adds the pair if it loses separation, beginning in {@code fromS ≤ t < untilS}. */
  private void judge(
      Movers movers, int first, int second, double fromS, double untilS, List<Found> found) {
    movers
        .seen(first, second)
        .lost(minima)
        .flatMap(ahead::meet)
        .filter(lost -> lost.fromS() >= fromS && lost.fromS() < untilS)
        .ifPresent(lost -> found.add(new Found(first, second, lost.fromS(), lost.untilS())));
  }
}
