package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.traffic.report.Place;
import hotline.traffic.search.Movers;
import hotline.traffic.search.SweptBoxes;
import hotline.traffic.separation.RelativeMotion;
import java.util.ArrayList;
import java.util.List;

/**
 * The pairs that {@link WayPredictor} has to look at: every pair for which it may predict a loss,
 * and not many more.
 *
 * <p>A way in plan is straight, unless the aircraft turns or is declared to; and a height on a way
 * lies between that of now and that of its rate at the end, or of the rate at which it will leave
 * its level, or is as far off as was declared. So the box of an aircraft holds its straight way, or
 * all that it can reach if it turns, and the heights that it can reach.
 *
 * <p>The margin covers where a prediction still stands outside of the minima, a declared way that
 * is taken as straight, and by how much a plane differs from the globe over 75 s and 60 NM below
 * 80° of latitude.
 */
final class Candidates {
  /** No way is followed farther. */
  static final int AHEAD_S = 77;

  static final double MARGIN_M = 2_200 + 2 * Snapshot.STRAIGHT_M;
  static final double MARGIN_FT = 100;

  /** Looks at pairs in one update: a bound for aircraft that somebody has invented. */
  private static final long LOOKS_MAX = 40_000_000;

  /** Pairs that are judged in one update. */
  private static final int PAIRS_MAX = 100_000;

  /** Faster, and higher, is nothing that is watched for. */
  private static final double SPEED_MAX_MPS = 1_500;

  private final double turningRadiansPerS;
  private final Minima minima;
  private final int aheadS;

  Candidates(Minima minima, int lookAheadS) {
    this.minima = minima;
    aheadS = Math.min(lookAheadS, AHEAD_S);
    turningRadiansPerS = Math.toRadians(Tuning.TURNING_DEGREES_PER_S);
  }

  /**
   * The pairs to judge.
   *
   * @param isWhole whether none was left out because there were too many
   */
  record Pairs(List<int[]> all, boolean isWhole) {}

  Pairs of(List<Snapshot> now) {
    return of(now, 0);
  }

  /**
   * Finds the pairs. The box of an aircraft without a pressure height is made taller by the margin,
   * or by the largest difference between the two heights of any aircraft.
   */
  Pairs of(List<Snapshot> now, long datumMarginFt) {
    double slackFt = (double) datumMarginFt;
    boolean[] turns = new boolean[now.size()];
    Movers movers = new Movers(now.size());
    for (int i = 0; i < turns.length; i++) {
      Snapshot each = now.get(i);
      turns[i] = turns(each);
      if (Math.abs(each.geometricOffsetFt()) > slackFt) {
        slackFt = Math.abs(each.geometricOffsetFt());
      }
      movers.add(
          place(each), each.heightFt(), limited(each.eastMps()), limited(each.northMps()), 0);
    }
    double nearM = minima.horizontalMm() / 1000.0 + MARGIN_M;
    SweptBoxes boxes = new SweptBoxes(movers);
    for (int i = 0; i < turns.length; i++) {
      Snapshot each = now.get(i);
      double feet =
          (minima.verticalFeet() + MARGIN_FT) / 2
              + each.reachFt(aheadS) * (1 + Tuning.SPREAD_OF_CLIMB)
              + (each.geometricOnly() ? slackFt : 0);
      if (turns[i]) {
        boxes.set(i, 0, 0, nearM / 2 + each.reachM(aheadS), feet);
      } else {
        boxes.set(i, 0, aheadS, nearM / 2, feet);
      }
    }
    List<int[]> pairs = new ArrayList<>();
    boolean whole =
        boxes.overlaps(
            LOOKS_MAX,
            (first, second) -> {
              RelativeMotion motion = movers.seen(first, second);
              double nearestM =
                  turns[first] || turns[second]
                      ? motion.horizontalM(0)
                          - now.get(first).reachM(aheadS)
                          - now.get(second).reachM(aheadS)
                      : motion.horizontalM(motion.nearest(0, aheadS));
              return nearestM > nearM || add(pairs, first, second);
            });
    return new Pairs(pairs, whole);
  }

  private static boolean add(List<int[]> pairs, int first, int second) {
    if (pairs.size() >= PAIRS_MAX) {
      return false;
    }
    pairs.add(new int[] {first, second});
    return true;
  }

  private boolean turns(Snapshot one) {
    return Math.abs(one.turnRadiansPerS()) >= turningRadiansPerS || one.bends();
  }

  private static double limited(double mps) {
    return Math.clamp(mps, -SPEED_MAX_MPS, SPEED_MAX_MPS);
  }

  private static Place place(Snapshot at) {
    return place(at.latDegrees(), at.lngDegrees());
  }

  /** The place on the globe that degrees which may go past its edges stand for. */
  static Place place(double latDegrees, double lngDegrees) {
    double lng = Math.abs(lngDegrees) <= 180 ? lngDegrees : Math.IEEEremainder(lngDegrees, 360);
    return new Place(
        Math.round(Math.clamp(latDegrees, -90, 90) * 1e9),
        Math.clamp(Math.round(lng * 1e9), -180_000_000_000L, 180_000_000_000L));
  }
}
