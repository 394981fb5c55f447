package hotline.line.statistics;

import hotline.airspace.Cells;
import hotline.airspace.Position;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Maps a location to a place named in the terms: the first zone that contains it, in the order of
 * the terms, or else the nearest reference point.
 *
 * <p>Distance is approximated from the difference in latitude, and the difference in longitude
 * times the cosine of the latitude in whole degrees. This needs only integers, and is accurate
 * enough to choose a name.
 */
final class Gazetteer {
  /**
   * The maximum number of grid cells whose place name is cached. The cache is cleared when it is
   * full.
   */
  private static final int CACHED_CELLS_MAX = 65_536;

  private static final long NANODEGREES_PER_MICRODEGREE = 1_000;
  private static final long MICRODEGREES_PER_DEGREE = 1_000_000;
  private static final long FULL_CIRCLE_MICRODEGREES = 360 * MICRODEGREES_PER_DEGREE;

  /** The cosine of each whole degree, in millionths. */
  private static final long[] COSINE_MILLIONTHS_BY_DEGREE =
      IntStream.rangeClosed(0, 90)
          .mapToLong(degree -> Math.round(1e6 * StrictMath.cos(Math.toRadians(degree))))
          .toArray();

  private final Terms terms;
  private final List<Zone> zones;
  private final Map<Long, CountedPlace> placeCacheByCell = new HashMap<>();

  Gazetteer(Terms terms) {
    this.terms = terms;
    zones = terms.regions().stream().filter(zone -> !LevelAllocation.isAllocation(zone)).toList();
  }

  /**
   * Returns the named zone or reference point for a set of grid cells. Only the cell in the middle
   * of the list is considered.
   */
  CountedPlace placeOf(Cells cells) {
    long cell = cells.id(cells.count() / 2);
    if (placeCacheByCell.size() >= CACHED_CELLS_MAX) {
      placeCacheByCell.clear();
    }
    return placeCacheByCell.computeIfAbsent(
        cell,
        id -> {
          Cells singleCell = Cells.of(id);
          return findPlace(zone -> zone.cells().meets(singleCell), Cells.corners(id).getFirst());
        });
  }

  /** Returns the named zone that contains the position, or else the nearest reference point. */
  CountedPlace placeOf(Position position) {
    return findPlace(zone -> zone.cells().contains(position), position);
  }

  private CountedPlace findPlace(Predicate<Zone> containsLocation, Position position) {
    for (Zone zone : zones) {
      if (containsLocation.test(zone)) {
        return new CountedPlace(CountedPlace.Sort.ZONE, zone.zone());
      }
    }
    CountedPlace nearest = CountedPlace.NOWHERE;
    long minSquaredDistance = Long.MAX_VALUE;
    for (ReferencePoint point : terms.referencePoints()) {
      long squaredDistance = squaredDistanceInMicrodegrees(position, point.position());
      if (squaredDistance < minSquaredDistance) {
        minSquaredDistance = squaredDistance;
        nearest = new CountedPlace(CountedPlace.Sort.NEAR, point.name());
      }
    }
    return nearest;
  }

  /**
   * Returns the approximate squared distance between two positions, in square microdegrees. The
   * result is less than 10¹⁷, so it cannot overflow.
   */
  static long squaredDistanceInMicrodegrees(Position a, Position b) {
    long latA = Math.floorDiv(a.latNanodegrees(), NANODEGREES_PER_MICRODEGREE);
    long latB = Math.floorDiv(b.latNanodegrees(), NANODEGREES_PER_MICRODEGREE);
    long lngDifference =
        Math.abs(
            Math.floorDiv(a.lngNanodegrees(), NANODEGREES_PER_MICRODEGREE)
                - Math.floorDiv(b.lngNanodegrees(), NANODEGREES_PER_MICRODEGREE));
    long lng = Math.min(lngDifference, FULL_CIRCLE_MICRODEGREES - lngDifference);
    long degree = Math.abs(latA + latB) / 2 / MICRODEGREES_PER_DEGREE;
    long eastWestDistance =
        lng * COSINE_MILLIONTHS_BY_DEGREE[(int) degree] / MICRODEGREES_PER_DEGREE;
    long northSouthDistance = latA - latB;
    return northSouthDistance * northSouthDistance + eastWestDistance * eastWestDistance;
  }
}
