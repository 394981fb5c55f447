package hotline.traffic.search;

import hotline.airspace.Minima;
import hotline.traffic.separation.Interval;
import hotline.traffic.separation.RelativeMotion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Finds all pairs of aircraft that will lose separation within the look-ahead time if they continue
 * straight.
 *
 * <p>The look-ahead is divided into slices. In each slice, only pairs whose {@link SweptBoxes}
 * overlap are tested, in closed form. Each loss is reported once, in the slice in which it begins.
 * This class is thread-safe.
 */
public final class ConflictSearch {
  /**
   * The length of a slice. Shorter slices need more sorting, and longer ones produce more candidate
   * pairs.
   */
  private static final double TIME_SLICE_S = 150;

  /** A margin of one millimetre, which exceeds all rounding errors. */
  private static final double ROUNDING_MARGIN_M = 0.001;

  /**
   * The ratio of the comparison limit to the result limit. Limiting the results bounds the memory
   * that a search uses.
   */
  private static final int COMPARISONS_PER_RESULT = 20;

  private final Minima minima;
  private final Interval lookAheadInterval;
  private final double horizontalMinimumM;
  private final double verticalMinimumFt;
  private final double lookAheadS;
  private final int sliceCount;

  /**
   * Creates a search.
   *
   * @param minima the separation minima
   * @param lookAheadS the look-ahead in seconds, 1 to 3,600
   */
  public ConflictSearch(Minima minima, int lookAheadS) {
    if (lookAheadS < 1 || lookAheadS > 3_600) {
      throw new IllegalArgumentException("invalid look-ahead: " + lookAheadS + " s");
    }
    this.minima = minima;
    lookAheadInterval = new Interval(0, lookAheadS);
    horizontalMinimumM = minima.horizontalMm() / 1000.0;
    verticalMinimumFt = minima.verticalFeet();
    this.lookAheadS = lookAheadS;
    sliceCount = (int) Math.ceil(lookAheadS / TIME_SLICE_S);
  }

  /**
   * A pair of aircraft that have lost separation or will lose it.
   *
   * @param first the index of the aircraft that was added first
   * @param second the index of the other
   * @param fromS when the loss begins; 0 if it has begun
   * @param untilS when it ends, limited to the look-ahead
   */
  public record Found(int first, int second, double fromS, double untilS) {}

  /** The found pairs, and whether all pairs were checked. */
  public record Result(List<Found> found, boolean isWhole) {
    /** Makes an unmodifiable copy. */
    public Result {
      found = List.copyOf(found);
    }
  }

  /** Returns all conflicting pairs, in an unspecified but deterministic order. */
  public List<Found> search(Movers movers) {
    return search(movers, Long.MAX_VALUE).found();
  }

  /**
   * Searches, but gives up after {@code comparisonsMax} comparisons. The limit protects against a
   * feed that is flooded with fake aircraft close together.
   */
  public Result search(Movers movers, long comparisonsMax) {
    return search(movers, comparisonsMax, UnaryOperator.identity());
  }

  /**
   * Searches like {@link #search(Movers, long)}, with the same result, optionally in parallel.
   *
   * @param threads is applied to the stream of slices; {@code IntStream::parallel} uses all cores
   */
  public Result search(Movers movers, long comparisonsMax, UnaryOperator<IntStream> threads) {
    List<Result> parts =
        threads
            .apply(IntStream.range(0, sliceCount))
            .mapToObj(slice -> searchSlice(movers, slice, comparisonsMax / sliceCount))
            .toList();
    List<Found> found = new ArrayList<>();
    parts.forEach(part -> found.addAll(part.found()));
    return new Result(found, parts.stream().allMatch(Result::isWhole));
  }

  private Result searchSlice(Movers movers, int slice, long comparisonsMax) {
    double fromS = slice * lookAheadS / sliceCount;
    double untilS = (slice + 1) * lookAheadS / sliceCount;
    SweptBoxes boxes = new SweptBoxes(movers);
    for (int i = 0; i < movers.size(); i++) {
      boxes.set(i, fromS, untilS, horizontalMinimumM / 2, verticalMinimumFt / 2);
    }
    List<Found> found = new ArrayList<>();
    long foundMax = comparisonsMax / COMPARISONS_PER_RESULT;
    boolean complete =
        boxes.overlaps(
            comparisonsMax,
            (first, second) -> {
              RelativeMotion motion = movers.seen(first, second);
              if (motion.horizontalM(motion.nearest(fromS, untilS))
                  < horizontalMinimumM + ROUNDING_MARGIN_M) {
                addIfConflicting(movers, first, second, fromS, untilS, found);
              }
              return found.size() <= foundMax;
            });
    return new Result(found, complete);
  }

  /**
   * Finds the conflicting pairs by testing every pair. It is the reference for testing {@link
   * #search(Movers)}.
   */
  public List<Found> exhaustive(Movers movers) {
    List<Found> found = new ArrayList<>();
    for (int i = 0; i < movers.size(); i++) {
      for (int j = i + 1; j < movers.size(); j++) {
        addIfConflicting(movers, i, j, 0, Double.POSITIVE_INFINITY, found);
      }
    }
    return found;
  }

  /** Adds the pair if it has a loss of separation that begins in {@code fromS ≤ t < untilS}. */
  private void addIfConflicting(
      Movers movers, int first, int second, double fromS, double untilS, List<Found> found) {
    movers
        .seen(first, second)
        .lost(minima)
        .flatMap(lookAheadInterval::meet)
        .filter(lost -> lost.fromS() >= fromS && lost.fromS() < untilS)
        .ifPresent(lost -> found.add(new Found(first, second, lost.fromS(), lost.untilS())));
  }
}
