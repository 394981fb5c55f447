package hotline.line.terms;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Minima;
import hotline.line.terms.LevelAllocation.Share;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the allocations in separate zones that let two parties cruise within the minima of each
 * other, one on each side of the gap.
 *
 * <p>Distances are computed in floating point, so nodes may differ about a gap that is within a
 * metre of the minimum. The result therefore never decides whether an allocation is used.
 */
final class NeighbouringShares {
  /**
   * A share with what each comparison needs.
   *
   * @param coarse a few large cells that contain the share, which rule out most comparisons
   * @param zones the zones with minima of their own that overlap the share
   * @param containing those of the zones that contain all of it
   */
  private record Region(
      Share share,
      Cells coarse,
      List<AgreedMinima.Zone> zones,
      List<AgreedMinima.Zone> containing) {
    static Region of(Share share, AgreedMinima minima) {
      Cells cells = share.cells();
      List<AgreedMinima.Zone> zones =
          minima.zones().stream().filter(zone -> zone.cells().meets(cells)).toList();
      return new Region(
          share,
          Cells.union(List.of(cells), Cells.COVERING_LEAST),
          zones,
          zones.stream().filter(zone -> zone.cells().contains(cells)).toList());
    }

    /** Returns the largest minima of an aircraft at a height, anywhere in the region. */
    Minima minimaAt(long heightFt, AgreedMinima agreed) {
      Minima largest =
          containing.stream()
              .filter(zone -> appliesAt(zone, heightFt))
              .map(AgreedMinima.Zone::minima)
              .findFirst()
              .orElse(agreed.general());
      for (AgreedMinima.Zone zone : zones) {
        largest = appliesAt(zone, heightFt) ? largest.larger(zone.minima()) : largest;
      }
      return heightFt > AgreedMinima.HIGH_LEVELS_ABOVE_FEET
          ? largest.larger(new Minima(1, agreed.highVerticalFeet()))
          : largest;
    }

    private static boolean appliesAt(AgreedMinima.Zone zone, long heightFt) {
      return zone.floorFeet() <= heightFt && heightFt <= zone.ceilingFeet();
    }

    /** Returns whether a corner of this region's cells is within a distance of another region. */
    boolean hasCornerNear(Region other, long distanceMm) {
      return Arrays.stream(share.cells().ids())
          .boxed()
          .flatMap(id -> Cells.corners(id).stream())
          .map(corner -> new Circle(corner, distanceMm))
          .anyMatch(circle -> other.coarse.meets(circle) && other.share.cells().meets(circle));
    }
  }

  private NeighbouringShares() {}

  /** Describes the pairs of shares that are too close, until each such share has been named. */
  static List<Sentence> findTooClose(List<Share> shares, AgreedMinima minima) {
    List<Region> regions = shares.stream().map(each -> Region.of(each, minima)).toList();
    List<Sentence> found = new ArrayList<>();
    Set<Share> named = new HashSet<>();
    for (int i = 0; i < regions.size(); i++) {
      Region one = regions.get(i);
      for (Region other : regions.subList(i + 1, regions.size())) {
        List<Share> pair = List.of(one.share(), other.share());
        if (!one.share().party().equals(other.share().party())
            && !one.share().cells().meets(other.share().cells())
            && !named.containsAll(pair)) {
          describeIfTooClose(one, other, minima)
              .ifPresent(words -> {
                found.add(words);
                named.addAll(pair);
              });
        }
      }
    }
    return List.copyOf(found);
  }

  private static Optional<Sentence> describeIfTooClose(
      Region one, Region other, AgreedMinima agreed) {
    Map<Long, Boolean> isWithinByDistance = new HashMap<>();
    for (LevelBand first : one.share().bands()) {
      for (LevelBand second : other.share().bands()) {
        long belowFt = Math.min(first.ceilingFt(), second.ceilingFt());
        long aboveFt = Math.max(first.floorFt(), second.floorFt());
        Minima minima =
            one.minimaAt(belowFt, agreed)
                .larger(one.minimaAt(aboveFt, agreed))
                .larger(other.minimaAt(belowFt, agreed))
                .larger(other.minimaAt(aboveFt, agreed));
        // The shortest way between two cells always begins at a corner of one of them.
        if (aboveFt - belowFt < minima.verticalFeet()
            && isWithinByDistance.computeIfAbsent(
                minima.horizontalMm(),
                mm -> one.hasCornerNear(other, mm) || other.hasCornerNear(one, mm))) {
          return Optional.of(
              Sentence.of(
                  "levels.problem.neighbours",
                  first.toString(),
                  one.share().party(),
                  second.toString(),
                  other.share().party(),
                  Unit.DISTANCE.format(minima.horizontalMm())));
        }
      }
    }
    return Optional.empty();
  }
}
