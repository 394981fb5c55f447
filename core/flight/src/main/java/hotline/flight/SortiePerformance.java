package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.EarthSurface;
import hotline.flight.Sortie.Leg;
import hotline.flight.Sortie.Piece;
import hotline.line.arrangement.LevelSide;
import hotline.line.arrangement.Performance;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement.Region;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the levels that a sortie can keep in the region of an arrangement.
 *
 * <p>It computes the profile that is as far on one side as possible at every moment. That profile
 * stays within the volumes, takes off and lands as planned, and needs no more than the declared
 * rates. The sortie can keep a level if this profile keeps it wherever it is in the region.
 *
 * <p>This class is immutable.
 */
public final class SortiePerformance implements Performance {
  private static final long STEP_US = 10_000_000;
  private static final double STEPS_PER_MINUTE = 6;

  private final Sortie sortie;

  /** The volumes of the sortie, and those of its way to a level that it was given in flight. */
  private final List<ExactVolume> volumes;

  private final @Nullable EarthSurface earth;
  private final long agreedUs;

  /** The largest margin of time that the sortie has anywhere. */
  private final long marginUs;

  private final int stepCount;

  /** The declared rates, in feet for each step. */
  private final double climbFeet;

  private final double descentFeet;

  private SortiePerformance(
      Sortie sortie, List<ExactVolume> volumes, @Nullable EarthSurface earth, long agreedUs) {
    this.sortie = sortie;
    this.volumes = volumes;
    this.earth = earth;
    this.agreedUs = agreedUs;
    marginUs =
        IntStream.range(0, sortie.legs().size())
            .mapToLong(sortie::marginAtEndUs)
            .max()
            .orElseThrow();
    stepCount = Math.toIntExact(Math.ceilDiv(sortie.endUs() - sortie.startUs(), STEP_US) + 1);
    climbFeet = sortie.rates().climbFeetPerMinute() / STEPS_PER_MINUTE;
    descentFeet = sortie.rates().descentFeetPerMinute() / STEPS_PER_MINUTE;
  }

  /**
   * Returns the performance of a route, or empty if it is not a sortie.
   *
   * @param agreedUs when the arrangement is agreed. Until its pilot has reacted, a climbing or
   *     descending aircraft may be anywhere in its volume
   */
  public static Optional<SortiePerformance> of(
      FlownRoute route, @Nullable EarthSurface earth, long agreedUs) {
    return Optional.ofNullable(route.sortie())
        .map(sortie -> new SortiePerformance(sortie, route.volumes(), earth, agreedUs));
  }

  @Override
  public long reachAtRates(Region region, LevelSide side) {
    return leastOf(
        utmostProfile(side), stepsIn(region).filter(step -> timeOf(step) >= agreedUs - marginUs));
  }

  /**
   * An upper limit holds the aircraft down in the place, and also while it descends to that limit
   * and climbs away from it. Each piece must then allow the lowest level of its leg, which the
   * officer has chosen, or else the clearance that the planner leaves.
   */
  @Override
  public long reachOverTerrain(Region region, LevelSide side) {
    if (side.isHigh()) {
      return LevelSide.UNLIMITED;
    }
    double[] headroom = headroomAround(region);
    Set<Piece> inPlace = piecesIn(region).collect(Collectors.toSet());
    long reach = LevelSide.UNLIMITED;
    for (Piece each : airbornePieces().toList()) {
      long spareFeet =
          inPlace.contains(each)
              ? 0
              : leastOf(headroom, stepsBetween(each.startUs(), each.endUs()));
      long legReach = side.bestReachIn(each.level());
      if (legReach + spareFeet < reach) {
        long lowestFeet =
            TerrainCheck.lowestAdvisableFeet(
                each.level().volume().footprint(),
                !side.isAboveSea(),
                earth,
                side.datumMarginFeet());
        reach = Math.min(reach, Math.max(legReach, side.signed(lowestFeet)) + spareFeet);
      }
    }
    return reach;
  }

  /** Returns by how much the sortie can be higher throughout one region than throughout another. */
  public long changeMaxFeet(Region high, Region low) {
    return leastOf(headroomAround(low), stepsIn(high));
  }

  /**
   * Returns, for each step, how far the aircraft can be above a level that it keeps in a region.
   */
  private double[] headroomAround(Region region) {
    double[] feet = new double[stepCount];
    Arrays.fill(feet, (double) LevelSide.UNLIMITED);
    stepsIn(region).forEach(step -> feet[step] = 0);
    for (int step = 1; step < stepCount; step++) {
      feet[step] = Math.min(feet[step], feet[step - 1] + climbFeet);
    }
    for (int step = stepCount - 2; step >= 0; step--) {
      feet[step] = Math.min(feet[step], feet[step + 1] + descentFeet);
    }
    return feet;
  }

  private static long leastOf(double[] feet, IntStream steps) {
    return steps.mapToLong(step -> (long) Math.floor(feet[step])).min().orElse(LevelSide.UNLIMITED);
  }

  private Stream<Piece> airbornePieces() {
    return sortie.pieces().stream().filter(each -> !sortie.legs().get(each.leg()).isOnGround());
  }

  /** Returns the steps at which an arrangement for a region binds the aircraft. */
  private IntStream stepsIn(Region region) {
    TimeInterval period = region.period().widenedBy(marginUs);
    return piecesIn(region)
        .flatMapToInt(each -> stepsIn(region.place(), each))
        .filter(step -> timeOf(step) >= period.startUs() && timeOf(step) <= period.endUs());
  }

  private Stream<Piece> piecesIn(Region region) {
    return airbornePieces()
        .filter(each -> each.level().volume().times().overlaps(region.period()))
        .filter(each -> each.level().volume().footprint().intersects(region.place()));
  }

  /**
   * Returns the steps at which the aircraft is in a place while it flies a piece. A pilot who has a
   * level to keep can fly the centre line on time, but may be anywhere in a stay or a turn.
   */
  private IntStream stepsIn(Circle place, Piece piece) {
    IntStream steps = stepsBetween(piece.startUs(), piece.endUs());
    return piece.level().volume().footprint() instanceof Circle
        ? steps
        : steps
            .filter(step -> place.contains(sortie.positionAt(piece.leg(), timeOf(step))))
            .flatMap(step -> stepsBetween(timeOf(step - 1), timeOf(step + 1)));
  }

  /** Returns the greatest reach that the aircraft can have at each step. */
  private double[] utmostProfile(LevelSide side) {
    double[] best = new double[stepCount];
    double[] least = new double[stepCount];
    Arrays.fill(best, Double.NEGATIVE_INFINITY);
    Arrays.fill(least, Double.POSITIVE_INFINITY);
    var changing = new BitSet();
    Set<ExactVolume> level = sortie.pieces().stream().map(Piece::level).collect(Collectors.toSet());
    for (ExactVolume volume : volumes) {
      long bestReach = side.bestReachIn(volume);
      long leastReach = side.leastReachIn(volume);
      boolean isChange = !level.contains(volume);

      plannedSteps(volume.volume())
          .forEach(step -> {
            best[step] = Math.max(best[step], (double) bestReach);
            least[step] = Math.min(least[step], (double) leastReach);
            changing.set(step, changing.get(step) || isChange);
          });
    }
    List<Leg> legs = sortie.legs();
    for (int i = 0; i < legs.size(); i++) {
      if (legs.get(i).isOnGround()) {
        Heights ground =
            i == 0 ? sortie.changes().getFirst().from() : sortie.changes().get(i - 1).to();
        long reach = side.leastReachBetween(ground.datum(), ground.floor(), ground.ceiling());
        stepsBetween(legs.get(i).startUs(), legs.get(i).endUs())
            .forEach(step -> {
              best[step] = (double) reach;
              least[step] = Math.min(least[step], (double) reach);
            });
      }
    }
    // The first pass limits how soon the aircraft gets there, and the second how long it can stay.
    for (int step = 0; step < stepCount; step++) {
      double reached =
          step == 0 ? best[0] : best[step - 1] + (side.isHigh() ? climbFeet : descentFeet);
      boolean isUnknown = changing.get(step) && timeOf(step) <= agreedUs + REACTION_US;
      best[step] = isUnknown ? least[step] : Math.max(least[step], Math.min(best[step], reached));
    }
    for (int step = stepCount - 2; step >= 0; step--) {
      double left = best[step + 1] + (side.isHigh() ? descentFeet : climbFeet);
      best[step] = Math.max(least[step], Math.min(best[step], left));
    }
    return best;
  }

  /** Returns the steps at which a punctual aircraft is in a volume. */
  private IntStream plannedSteps(Volume volume) {
    long earlyUs = sortie.assumptions().timeMarginUs();
    long lateUs = earlyUs;
    for (Piece each : sortie.pieces()) {
      Volume level = each.level().volume();
      if (level.footprint().equals(volume.footprint()) && level.times().overlaps(volume.times())) {
        earlyUs = sortie.marginUs(each.leg(), each.startUs());
        lateUs = sortie.marginUs(each.leg(), each.endUs());
      }
    }
    return stepsBetween(volume.times().startUs() + earlyUs, volume.times().endUs() - lateUs);
  }

  private long timeOf(int step) {
    return sortie.startUs() + step * STEP_US;
  }

  /** Returns the steps of a period, which is rounded outward. */
  private IntStream stepsBetween(long fromUs, long untilUs) {
    return IntStream.rangeClosed(
        Math.clamp(Math.floorDiv(fromUs - sortie.startUs(), STEP_US), 0, stepCount),
        Math.clamp(Math.ceilDiv(untilUs - sortie.startUs(), STEP_US), -1, stepCount - 1));
  }
}
