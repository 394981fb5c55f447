package hotline.traffic;

import hotline.airspace.Minima;
import hotline.traffic.separation.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Searches exhaustively for losses of separation between two groups of tracks. It examines every
 * pair and uses no index, so it serves as the reference for testing faster searches.
 *
 * <p>The horizontal distance is the chord between the points of the W84 ellipsoid below the two
 * aircraft. A chord is never longer than the geodesic, and at 5 NM it is less than 1 mm shorter, so
 * the search errs towards reporting a loss.
 */
public final class LossSearch {
  private LossSearch() {}

  /**
   * Returns the pairs that have lost separation at an instant for which both tracks have a point.
   */
  public static List<Loss> atInstants(
      List<RecordedTrack> first, List<RecordedTrack> second, Minima minima) {
    return compareAllPairs(first, second, (one, other) -> lossAtCommonInstants(one, other, minima));
  }

  /**
   * Returns the pairs that lose separation at any time that both tracks cover.
   *
   * <p>Between consecutive points of either track, the relative motion is treated as linear, and
   * the period of the loss is solved in closed form. For points {@code L} apart and latitudes below
   * 80°, the distance differs from that given by {@link RecordedTrack#at} by less than {@code L² (1
   * + tan|lat|) / (4 R)}. At 280 m/s and below 60° of latitude, that is under 1 m for points ten
   * seconds apart, and under 35 m for a minute.
   */
  public static List<Loss> continuous(
      List<RecordedTrack> first, List<RecordedTrack> second, Minima minima) {
    return compareAllPairs(first, second, (one, other) -> lossOverCommonPeriod(one, other, minima));
  }

  private static List<Loss> compareAllPairs(
      List<RecordedTrack> first,
      List<RecordedTrack> second,
      BiFunction<EcefTrack, EcefTrack, LossAccumulator> comparePair) {
    List<EcefTrack> firstTracks = first.stream().map(EcefTrack::new).toList();
    List<EcefTrack> secondTracks = second.stream().map(EcefTrack::new).toList();
    List<Loss> found = new ArrayList<>();
    for (int i = 0; i < firstTracks.size(); i++) {
      for (int j = 0; j < secondTracks.size(); j++) {
        comparePair
            .apply(firstTracks.get(i), secondTracks.get(j))
            .toLoss(i, j)
            .ifPresent(found::add);
      }
    }
    return List.copyOf(found);
  }

  private static LossAccumulator lossAtCommonInstants(
      EcefTrack one, EcefTrack other, Minima minima) {
    LossAccumulator accumulator = new LossAccumulator();
    int i = 0;
    int j = 0;
    while (i < one.size() && j < other.size()) {
      int order = Long.compare(one.timeUs(i), other.timeUs(j));
      if (order == 0) {
        RelativeMotionSegment snapshot =
            RelativeMotionSegment.between(one, other, one.timeUs(i), one.timeUs(i));
        snapshot.lossInterval(minima).ifPresent(part -> accumulator.add(snapshot, part));
        i++;
        j++;
      } else if (order < 0) {
        i++;
      } else {
        j++;
      }
    }
    return accumulator;
  }

  private static LossAccumulator lossOverCommonPeriod(
      EcefTrack one, EcefTrack other, Minima minima) {
    LossAccumulator accumulator = new LossAccumulator();
    long fromUs = Math.max(one.timeUs(0), other.timeUs(0));
    long endUs = Math.min(one.timeUs(one.size() - 1), other.timeUs(other.size() - 1));
    boolean hasMore = fromUs <= endUs;
    while (hasMore) {
      long untilUs =
          Math.min(endUs, Math.min(one.nextPointTimeUs(fromUs), other.nextPointTimeUs(fromUs)));
      RelativeMotionSegment relative = RelativeMotionSegment.between(one, other, fromUs, untilUs);
      relative.lossInterval(minima).ifPresent(part -> accumulator.add(relative, part));
      hasMore = untilUs < endUs;
      fromUs = untilUs;
    }
    return accumulator;
  }

  /** Accumulates the periods in which one pair has lost separation. */
  private static final class LossAccumulator {
    private boolean hasLoss;
    private long fromUs;
    private long untilUs;
    private long closestTimeUs;
    private double closestDistanceMm = Double.POSITIVE_INFINITY;
    private double verticalDistanceAtClosestFt;

    void add(RelativeMotionSegment relative, Interval part) {
      if (!hasLoss) {
        fromUs = relative.floorTimeUs(part.fromS());
        hasLoss = true;
      }
      untilUs = relative.ceilTimeUs(part.untilS());
      double closest = relative.motion().nearest(part.fromS(), part.untilS());
      double mm = 1000 * relative.motion().horizontalM(closest);
      if (mm < closestDistanceMm) {
        closestDistanceMm = mm;
        closestTimeUs = relative.roundedTimeUs(closest);
        verticalDistanceAtClosestFt = relative.motion().vertical(closest);
      }
    }

    Optional<Loss> toLoss(int first, int second) {
      return hasLoss
          ? Optional.of(
              new Loss(
                  first,
                  second,
                  fromUs,
                  untilUs,
                  closestTimeUs,
                  Math.round(closestDistanceMm),
                  Math.round(verticalDistanceAtClosestFt)))
          : Optional.empty();
    }
  }
}
