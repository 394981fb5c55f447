package hotline.flight;

import hotline.airspace.Datum;
import hotline.airspace.LevelTable;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelAllocation.Share;
import hotline.planner.CruisingLevel;
import hotline.planner.CruisingLevel.Direction;
import hotline.planner.MoveRestrictions.Permission;
import hotline.planner.PlanningProblem;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Compares the levels at which one of this party's flights cruises or stays with the {@link
 * LevelAllocation}. Climbs and descents do not count.
 *
 * <p>The result is advice. It never decides whether two flights conflict, or whether an enquiry is
 * sent, because another party may ignore the allocation. Instances are immutable.
 */
public final class AllocationCheck {
  private static final long CHANGE_STEP_FEET = 100;
  private static final long CHANGE_MAX_FEET = 40_000;

  /**
   * A level or a band of the flight that is at least partly in another party's levels.
   *
   * @param isWhole whether all the heights are that party's. Otherwise they are a band that
   *     includes some of them
   * @param isStay whether the aircraft remains at these heights, as opposed to a block through
   *     which it may merely climb or descend
   * @param ownLevelChangeFeet the change that leads to the nearest own level for the direction that
   *     the terrain permits, or empty if there is none. It may not suit the rest of the flight
   */
  public record Intrusion(
      Heights heights,
      Direction direction,
      String owner,
      boolean isWhole,
      boolean isStay,
      OptionalLong ownLevelChangeFeet) {}

  /** All parts of the flight with the same heights and direction, and the shares that they meet. */
  private record Leg(
      Heights heights,
      Direction direction,
      boolean isStay,
      LevelTable table,
      List<Share> own,
      List<Share> others) {
    List<Share> overlappedAfter(long feet) {
      return others.stream()
          .filter(each -> each.overlaps(heights.floor() + feet, heights.ceiling() + feet))
          .toList();
    }

    /**
     * Returns whether a change of level leaves this leg wholly in a share's levels, or makes it
     * overlap them for the first time. For a stay, any increase of the overlap counts.
     */
    boolean entersAfter(Share share, long feet) {
      long before = overlapFeetAfter(share, 0);
      return isWithinAfter(List.of(share), feet)
          || ((isStay || before == 0) && overlapFeetAfter(share, feet) > before);
    }

    /** Returns how many of the leg's heights, counted in whole feet, belong to a share. */
    private long overlapFeetAfter(Share share, long feet) {
      return share.bands().stream()
          .mapToLong(band ->
              Math.min(band.ceilingFt(), heights.ceiling() + feet)
                  - Math.max(band.floorFt(), heights.floor() + feet)
                  + 1)
          .filter(overlap -> overlap > 0)
          .sum();
    }

    boolean intrudesAfter(long feet) {
      return !overlappedAfter(feet).isEmpty();
    }

    boolean isWithinAfter(List<Share> shares, long feet) {
      return shares.stream()
          .anyMatch(each -> each.includes(heights.floor() + feet, heights.ceiling() + feet));
    }

    boolean isSingleLevel() {
      return heights.floor() == heights.ceiling();
    }

    /** Returns whether the leg is then at a cruising level for its direction. Any band is. */
    boolean suitsDirectionAfter(long feet) {
      var level = new CruisingLevel(heights.floor(), direction);
      return !isSingleLevel()
          || (level.existsAfter(feet, table) && !level.isOpposedAfter(feet, table));
    }

    boolean isAtOwnLevelAfter(long feet) {
      return isWithinAfter(own, feet) && !intrudesAfter(feet) && suitsDirectionAfter(feet);
    }

    /** Returns whether a change of the whole flight corrects this leg, or at least does no harm. */
    boolean accepts(long feet) {
      return intrudesAfter(0)
          ? isAtOwnLevelAfter(feet)
          : !intrudesAfter(feet)
              && heights.floor() + feet > 0
              && (suitsDirectionAfter(feet) || !suitsDirectionAfter(0));
    }
  }

  private final List<Leg> legs;
  private final boolean isKnown;

  private AllocationCheck(List<Leg> legs, boolean isKnown) {
    this.legs = legs;
    this.isKnown = isKnown;
  }

  /**
   * Checks a flight.
   *
   * @param party the party whose flight it is
   * @param fromUs the time before which the flight is ignored, or {@link Long#MIN_VALUE} if it has
   *     not started
   */
  public static AllocationCheck of(
      FlownRoute route, String party, LevelAllocation allocation, long fromUs) {
    if (allocation.isEmpty()) {
      return new AllocationCheck(List.of(), true);
    }
    record Key(Heights heights, Direction direction, boolean isStay) {}
    Map<Key, Set<Share>> sharesByLeg = new LinkedHashMap<>();
    boolean isKnown = true;
    List<LevelParts.Part> parts = LevelParts.of(route, fromUs);
    LevelTable table =
        LevelTable.of(
            allocation.minima(),
            cells -> parts.stream().anyMatch(each -> each.meets().test(cells)));
    for (LevelParts.Part part : parts) {
      List<Share> met =
          allocation.shares().stream().filter(each -> part.meets().test(each.cells())).toList();
      if (part.heights().datum() == Datum.STANDARD_PRESSURE) {
        sharesByLeg
            .computeIfAbsent(
                new Key(part.heights(), part.direction(), part.isStay()),
                _ -> new LinkedHashSet<>())
            .addAll(met);
      } else {
        isKnown &= met.stream().allMatch(each -> each.party().equals(party));
      }
    }
    List<Leg> legs =
        sharesByLeg.entrySet().stream()
            .map(each ->
                new Leg(
                    each.getKey().heights(),
                    each.getKey().direction(),
                    each.getKey().isStay(),
                    table,
                    each.getValue().stream().filter(share -> share.party().equals(party)).toList(),
                    each.getValue().stream()
                        .filter(share -> !share.party().equals(party))
                        .toList()))
            .toList();
    return new AllocationCheck(legs, isKnown);
  }

  /**
   * Returns false if a part of the flight is not given in flight levels, and lies where another
   * party has levels. The flight may then be in those levels even if it has no intrusion.
   */
  public boolean isKnown() {
    return isKnown;
  }

  /** Returns whether the flight has any {@linkplain #intrusions intrusion}. */
  public boolean intrudes() {
    return legs.stream().anyMatch(each -> each.intrudesAfter(0));
  }

  /**
   * Returns whether this flight is in other parties' levels only where an earlier version was: with
   * the same heights, in the same shares.
   */
  public boolean entersNothingBeyond(AllocationCheck earlier) {
    return (isKnown || !earlier.isKnown)
        && legs.stream()
            .allMatch(leg ->
                leg.overlappedAfter(0).stream()
                    .allMatch(share ->
                        earlier.legs.stream()
                            .anyMatch(it ->
                                it.heights().equals(leg.heights())
                                    && it.isStay() == leg.isStay()
                                    && it.others().contains(share))));
  }

  /** Returns the levels and bands that are in other parties' levels, in the order of flight. */
  public List<Intrusion> intrusions(TerrainCheck terrain) {
    return legs.stream()
        .flatMap(leg ->
            leg.overlappedAfter(0).stream()
                .map(share ->
                    new Intrusion(
                        leg.heights(),
                        leg.direction(),
                        share.party(),
                        leg.isWithinAfter(List.of(share), 0),
                        leg.isStay(),
                        findNearestOwnLevel(leg, terrain.at(leg.heights())))))
        .distinct()
        .toList();
  }

  private static OptionalLong findNearestOwnLevel(Leg leg, TerrainCheck terrain) {
    return changesNearestFirst()
        .filter(feet -> leg.isAtOwnLevelAfter(feet) && terrain.permits(feet))
        .findFirst();
  }

  /**
   * Returns the changes of the whole flight's level that end all intrusions, nearest first. Each
   * takes every intruding leg to an own level for its direction, and takes no other leg into
   * another party's levels or to a level for the opposite direction. The changes are not checked
   * against the limits of a move, the terrain or other flights.
   *
   * @return the changes in feet; empty if there is no intrusion, or if no change suits all legs
   */
  public List<Long> changesToOwnLevels() {
    return intrudes()
        ? changesNearestFirst()
            .filter(feet -> legs.stream().allMatch(leg -> leg.accepts(feet)))
            .boxed()
            .toList()
        : List.of();
  }

  /** Returns all changes that are tried. As in the planner, a climb precedes an equal descent. */
  private static LongStream changesNearestFirst() {
    return LongStream.rangeClosed(1, CHANGE_MAX_FEET / CHANGE_STEP_FEET)
        .flatMap(step -> LongStream.of(step * CHANGE_STEP_FEET, -step * CHANGE_STEP_FEET));
  }

  /**
   * Returns the other parties into whose levels a change of level takes the flight. A band that
   * already includes some levels of a party counts only if it ends wholly within them, or if it is
   * a stay that then includes more of them.
   */
  public List<String> ownersEnteredBy(long feet) {
    if (feet == 0) {
      return List.of();
    }
    return legs.stream()
        .flatMap(leg -> leg.others().stream().filter(share -> leg.entersAfter(share, feet)))
        .map(Share::party)
        .distinct()
        .toList();
  }

  /**
   * Returns a problem in which the planner moves no flight into another party's levels. A change of
   * time remains allowed for a flight that is already there.
   *
   * @param checks gives the check of a flight that may move; it is called for each move considered
   */
  public static <K> PlanningProblem<K> restrict(
      PlanningProblem<K> problem, Function<K, AllocationCheck> checks) {
    return problem.withRestrictions((flight, move) -> {
      Permission permission = problem.restrictions().permissionToMove(flight, move);
      return permission == Permission.ALLOWED
              && move.feet() != 0
              && !checks.apply(flight).ownersEnteredBy(move.feet()).isEmpty()
          ? Permission.ALLOCATED
          : permission;
    });
  }

  /** Returns a problem without the restriction of {@link #restrict}, but with all others. */
  public static <K> PlanningProblem<K> unrestrict(PlanningProblem<K> problem) {
    return problem.withRestrictions((flight, move) -> {
      Permission permission = problem.restrictions().permissionToMove(flight, move);
      return permission == Permission.ALLOCATED ? Permission.ALLOWED : permission;
    });
  }
}
