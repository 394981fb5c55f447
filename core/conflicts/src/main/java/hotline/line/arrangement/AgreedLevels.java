package hotline.line.arrangement;

import static hotline.line.arrangement.ConflictArea.MINUTE_US;

import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.EarthSurface;
import hotline.line.arrangement.ArrangementCheck.Fault;
import hotline.line.arrangement.ArrangementCheck.Flight;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement.Level;
import hotline.line.message.Arrangement.Region;
import hotline.line.message.Arrangement.Vertical;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Checks and suggests the levels of an arrangement.
 *
 * <p>The other party's flight is judged by its volumes alone: each must contain heights on the
 * permitted side. Whether its aircraft can be at those heights in time is for its own node to
 * check, as this one does with the {@link Performance} of its own sortie.
 *
 * <p>This class is not thread-safe.
 */
public final class AgreedLevels {
  /**
   * How long a block of a longer flight must last to leave its aircraft a choice of level, apart
   * from its margins of time. A climb or descent is declared as short blocks, in which that choice
   * depends on the rates.
   */
  private static final long FREE_BLOCK_MIN_US = 10 * MINUTE_US;

  private static final long[] STEPS_FEET = {1_000, 500, 100};

  /** What can keep this party's flight from a level, in the order in which it is reported. */
  private static final List<Fault> OWN_LIMITS =
      List.of(Fault.BEYOND_OWN_FLIGHT, Fault.BEYOND_OWN_RATES, Fault.NEAR_TERRAIN);

  private record OwnLimit(Fault fault, Region region, LevelSide side) {}

  /**
   * Levels that leave the other flight as much as this party's flight can give.
   *
   * @param holdsOtherLow whether they hold the other flight so near the terrain that its node will
   *     probably refuse them
   * @param demandFeet how much of the heights of a climb or descent the other flight must give up
   */
  private record Offer(Vertical levels, boolean holdsOtherLow, long demandFeet) {
    static final Comparator<Offer> LIKELIEST_FIRST =
        Comparator.comparing(Offer::holdsOtherLow).thenComparingLong(Offer::demandFeet);
  }

  private final ArrangementCheck check;
  private final Flight own;
  private final Flight other;
  private final Map<OwnLimit, Long> ownReaches = new HashMap<>();

  AgreedLevels(ArrangementCheck check) {
    this.check = check;
    own = check.own();
    other = check.other();
  }

  Optional<Fault> findFault(Region region, Vertical levels) {
    Level above = levels.atOrAbove();
    Level below = levels.atOrBelow();
    if (above.feet() - below.feet() < check.gapFeet(above.isAboveSea(), below.isAboveSea())) {
      return Optional.of(Fault.LEVELS_TOO_CLOSE);
    }
    LevelSide ours = sideOf(own, levels, region);
    LevelSide theirs = sideOf(other, levels, region);
    return OWN_LIMITS.stream()
        .filter(each -> reachOf(levels, ours) > ownReach(each, region, ours))
        .findFirst()
        .or(() ->
            Optional.of(Fault.BEYOND_OTHER_FLIGHT)
                .filter(
                    _ -> reachOf(levels, theirs) > reachIn(other, region, theirs::bestReachIn)));
  }

  /** Returns whether the other flight can keep its level in a region whatever its rates are. */
  public boolean isCertainForOther(Region region, Vertical levels) {
    LevelSide side = sideOf(other, levels, region);
    return reachOf(levels, side) <= certainReach(other, region, side);
  }

  /**
   * Returns levels that both flights can keep, as far as this node can tell. It prefers levels that
   * do not depend on the other flight's rates. If possible, the flight that is higher then stays
   * above, so that the aircraft need not pass through each other's levels.
   *
   * @param ownFeet the level at which this party's aircraft is seen
   */
  public Optional<Vertical> suggest(OptionalLong ownFeet, long nowUs) {
    boolean isOwnHigher =
        ownFeet.orElseGet(() -> nextLevelFeet(own, nowUs)) >= nextLevelFeet(other, nowUs);
    return suggest(isOwnHigher, Set.copyOf(OWN_LIMITS));
  }

  /**
   * Returns why {@link #suggest} finds no levels: the first limit of the own flight that does it.
   */
  public Fault findWhyNoneFit() {
    Set<Fault> limits = EnumSet.noneOf(Fault.class);
    for (Fault each : OWN_LIMITS) {
      limits.add(each);
      if (suggest(true, limits).isEmpty()) {
        return each;
      }
    }
    return Fault.BEYOND_OWN_FLIGHT;
  }

  private Optional<Vertical> suggest(boolean prefersOwnAbove, Set<Fault> limits) {
    List<Region> regions = check.area().candidateRegions();
    List<Boolean> orders = List.of(prefersOwnAbove, !prefersOwnAbove);
    for (boolean isOwnAbove : orders) {
      for (Region region : regions) {
        Optional<Vertical> levels = divideRoom(isOwnAbove, region, limits);
        if (levels.isPresent()) {
          return levels;
        }
      }
    }
    return orders.stream()
        .flatMap(isOwnAbove -> offerAllRoom(isOwnAbove, regions.getLast(), limits).stream())
        .min(Offer.LIKELIEST_FIRST)
        .map(Offer::levels);
  }

  /** Returns round levels in the middle of the room that both flights certainly have. */
  private Optional<Vertical> divideRoom(boolean isOwnAbove, Region region, Set<Fault> limits) {
    LevelSide ours = usualSideOf(own, isOwnAbove, region);
    LevelSide theirs = usualSideOf(other, !isOwnAbove, region);
    long ourReach = ownReach(limits, region, ours);
    long theirReach = certainReach(other, region, theirs);
    long gapFeet = gapFeet(ours, theirs);
    long highestFloor = isOwnAbove ? ourReach : theirReach;
    long lowestCeiling = -(isOwnAbove ? theirReach : ourReach);
    long top = Math.min(highestFloor, region.band().ceiling());
    long bottom = Math.max(lowestCeiling, Math.max(0, region.band().floor()));
    for (long stepFeet : STEPS_FEET) {
      long belowFeet = Math.round((top + bottom - gapFeet) / 2.0 / stepFeet) * stepFeet;
      if (belowFeet > 0 && belowFeet >= lowestCeiling && belowFeet + gapFeet <= highestFloor) {
        return Optional.of(levelsOf(ours, theirs, belowFeet));
      }
    }
    return Optional.empty();
  }

  /** Returns the own flight's utmost level, which gives the other flight its best chance. */
  private Optional<Offer> offerAllRoom(boolean isOwnAbove, Region region, Set<Fault> limits) {
    LevelSide ours = usualSideOf(own, isOwnAbove, region);
    LevelSide theirs = usualSideOf(other, !isOwnAbove, region);
    long gapFeet = gapFeet(ours, theirs);
    long bestReach = reachIn(other, region, theirs::bestReachIn);
    long ourReach = Math.floorDiv(ownReach(limits, region, ours), 100) * 100;
    long theirReach = gapFeet - ourReach;
    long belowFeet = -(isOwnAbove ? theirReach : ourReach);
    if (belowFeet <= 0 || theirReach > bestReach) {
      return Optional.empty();
    }
    long demandFeet = Math.max(0, theirReach - certainReach(other, region, theirs));
    boolean holdsOtherLow =
        isOwnAbove
            && demandFeet > 0
            && belowFeet < check.lowestAdvisableFeet().applyAsLong(region.place());
    return Optional.of(new Offer(levelsOf(ours, theirs, belowFeet), holdsOtherLow, demandFeet));
  }

  private long gapFeet(LevelSide one, LevelSide another) {
    return Math.ceilDiv(check.gapFeet(one.isAboveSea(), another.isAboveSea()), 100) * 100;
  }

  private Vertical levelsOf(LevelSide ours, LevelSide theirs, long belowFeet) {
    LevelSide upper = ours.isHigh() ? ours : theirs;
    LevelSide lower = ours.isHigh() ? theirs : ours;
    return new Vertical(
        (ours.isHigh() ? own : other).entity(),
        new Level(belowFeet + gapFeet(ours, theirs), upper.isAboveSea()),
        new Level(belowFeet, lower.isAboveSea()));
  }

  /** Returns the middle of the band in which a flight is in the place, or will enter it. */
  private long nextLevelFeet(Flight flight, long nowUs) {
    return flight
        .volumesIn(check.area().largestRegion())
        .map(ExactVolume::volume)
        .filter(each -> each.times().endUs() > nowUs)
        .min(Comparator.comparingLong(each -> each.times().startUs()))
        .map(each -> {
          HeightBand band = each.heights();
          long middle = (band.floor() + band.ceiling()) / 2;
          return band.datum().isInFeet() ? middle : LevelSide.toFeet(middle);
        })
        .orElse(0L);
  }

  private static long reachOf(Vertical levels, LevelSide side) {
    return side.signed((side.isHigh() ? levels.atOrAbove() : levels.atOrBelow()).feet());
  }

  private LevelSide sideOf(Flight flight, Vertical levels, Region region) {
    boolean isHigh = levels.upper().equals(flight.entity());
    return sideOf(isHigh, (isHigh ? levels.atOrAbove() : levels.atOrBelow()).isAboveSea(), region);
  }

  /** Returns a side with an altitude if the flight has no flight level in a region. */
  private LevelSide usualSideOf(Flight flight, boolean isHigh, Region region) {
    Stream<ExactVolume> volumes = flight.volumesIn(region);
    return sideOf(
        isHigh, volumes.noneMatch(it -> it.volume().heights().datum().isInFeet()), region);
  }

  private LevelSide sideOf(boolean isHigh, boolean isAboveSea, Region region) {
    long seaFeet = 0;
    if (isAboveSea) {
      EarthSurface.SeaLevel sea = check.surface().seaLevel(region.place());
      seaFeet = LevelSide.toFeet(isHigh ? sea.highestMm() : sea.lowestMm());
    }
    long marginFeet = check.area().minima().datumMarginFeet();
    return new LevelSide(isHigh, isAboveSea, seaFeet, marginFeet, check.allowanceFeet());
  }

  private long ownReach(Set<Fault> limits, Region region, LevelSide side) {
    return limits.stream().mapToLong(each -> ownReach(each, region, side)).min().orElseThrow();
  }

  /** Without a performance, the own flight is held to what it can keep at any rate. */
  private long ownReach(Fault limit, Region region, LevelSide side) {
    Performance performance = check.performance();
    return ownReaches.computeIfAbsent(
        new OwnLimit(limit, region, side),
        _ -> {
          if (performance == null) {
            return certainReach(own, region, side);
          }
          return switch (limit) {
            // A level that all volumes keep needs no rate.
            case BEYOND_OWN_RATES ->
                Math.max(
                    performance.reachAtRates(region, side),
                    reachIn(own, region, side::leastReachIn));
            case NEAR_TERRAIN -> performance.reachOverTerrain(region, side);
            default -> reachIn(own, region, side::bestReachIn);
          };
        });
  }

  /** Returns the reach that a flight can keep throughout a region whatever its rates are. */
  private long certainReach(Flight flight, Region region, LevelSide side) {
    return reachIn(
        flight,
        region,
        it -> leavesChoice(flight, it) ? side.bestReachIn(it) : side.leastReachIn(it));
  }

  private boolean leavesChoice(Flight flight, ExactVolume volume) {
    TimeInterval times = volume.volume().times();
    long durationUs = times.endUs() - times.startUs();
    return (durationUs >= FREE_BLOCK_MIN_US
            && durationUs - 2 * check.extraMarginUs(flight, volume) >= FREE_BLOCK_MIN_US)
        || (check.isRoundedTo(times.startUs(), flight.times().startUs())
            && check.isRoundedTo(times.endUs(), flight.times().endUs()));
  }

  private static long reachIn(Flight flight, Region region, ToLongFunction<ExactVolume> reach) {
    return flight.volumesIn(region).mapToLong(reach).min().orElse(LevelSide.UNLIMITED);
  }
}
