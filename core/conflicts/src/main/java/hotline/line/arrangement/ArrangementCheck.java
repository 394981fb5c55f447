package hotline.line.arrangement;

import static hotline.line.arrangement.ConflictArea.MINUTE_US;

import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.PathPoint;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.EarthSurface;
import hotline.line.base.EntityId;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement;
import hotline.line.message.Arrangement.Region;
import hotline.line.planning.CorridorPieces;
import hotline.line.terms.Terms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the levels or times of an arrangement keep the minima, and only narrow what two
 * flights have declared. It also suggests figures that pass these checks.
 *
 * <p>A pilot keeps to an arrangement throughout its place and period, so every volume that lies
 * there is checked, whether it conflicts or not. A node knows only some volumes of the other
 * party's flight, and that party's node checks the rest.
 *
 * @param allowanceFeet the altimeter error that an altitude above sea level must leave room for
 * @param lowestAdvisableFeet gives the lowest flight level that clears the terrain of a place
 * @param performance null unless this party's flight is an exact sortie
 */
public record ArrangementCheck(
    Flight own,
    Flight other,
    ConflictArea area,
    Terms terms,
    EarthSurface surface,
    long allowanceFeet,
    ToLongFunction<Footprint> lowestAdvisableFeet,
    @Nullable Performance performance) {

  /**
   * A flight's known volumes.
   *
   * @param times the period of the whole flight, as the record states it
   * @param isAirborne whether the aircraft has taken off, and so can no longer wait on the ground
   */
  public record Flight(
      EntityId entity, List<ExactVolume> volumes, TimeInterval times, boolean isAirborne) {
    Stream<ExactVolume> volumesIn(Region region) {
      return volumes.stream()
          .filter(each -> each.occupiedTimes().overlaps(region.period()))
          .filter(each ->
              each.volume().footprint().intersects(region.place())
                  || each.pathOutsideFootprint().isPresent());
    }
  }

  /** Why the figures of an arrangement cannot be used. */
  public enum Fault {
    LEVELS_TOO_CLOSE,
    TIMES_OUT_OF_ORDER,
    BEYOND_OWN_FLIGHT,
    /** This party's sortie cannot reach or leave its level in time. */
    BEYOND_OWN_RATES,
    /** This party's sortie would be held too near the terrain. */
    NEAR_TERRAIN,
    BEYOND_OTHER_FLIGHT
  }

  /** Returns the first fault of a method within a region. A method in words has none. */
  public Optional<Fault> findFault(Region region, Arrangement.Method method) {
    return switch (method) {
      case Arrangement.InWords _ -> Optional.empty();
      case Arrangement.Vertical levels -> levels().findFault(region, levels);
      case Arrangement.Sequential(EntityId entity, long leftByUs, long notBeforeUs) -> {
        Flight first = flight(entity);
        Flight second = opposite(first);
        yield leftByUs >= notBeforeUs
                || leftByUs < region.period().startUs()
                || notBeforeUs > region.period().endUs()
            ? Optional.of(Fault.TIMES_OUT_OF_ORDER)
            : beyond(first, leftByUs < earliestExitUs(first, region))
                .or(() -> beyond(second, notBeforeUs > latestEntryUs(second, region)));
      }
    };
  }

  public AgreedLevels levels() {
    return new AgreedLevels(this);
  }

  /**
   * Returns the largest region in which a method has no fault. If the other flight's level depends
   * on its rates in all of them, the result is the smallest, which asks the least of that flight.
   */
  public Optional<Region> findRegionFor(Arrangement.Method method) {
    List<Region> regions =
        area.candidateRegions().stream().filter(it -> findFault(it, method).isEmpty()).toList();
    return regions.stream()
        .filter(it ->
            !(method instanceof Arrangement.Vertical levels)
                || levels().isCertainForOther(it, levels))
        .findFirst()
        .or(() -> regions.reversed().stream().findFirst());
  }

  /** Returns times that both flights can keep, and that are not before {@code earliestUs}. */
  public Optional<Arrangement.Sequential> suggestTimes(long earliestUs) {
    boolean isOwnFirst = own.times().startUs() <= other.times().startUs();
    for (Region region : area.candidateRegions()) {
      for (Flight first : isOwnFirst ? List.of(own, other) : List.of(other, own)) {
        long exitUs = Math.max(earliestUs, earliestExitUs(first, region));
        long entryUs = latestEntryUs(opposite(first), region);
        long leftByUs = (exitUs + entryUs) / 2 / MINUTE_US * MINUTE_US;
        var times = new Arrangement.Sequential(first.entity(), leftByUs, leftByUs + MINUTE_US);
        if (leftByUs >= earliestUs && findFault(region, times).isEmpty()) {
          return Optional.of(times);
        }
      }
    }
    return Optional.empty();
  }

  private Flight flight(EntityId entity) {
    return entity.equals(own.entity()) ? own : other;
  }

  private Flight opposite(Flight flight) {
    return flight.entity().equals(own.entity()) ? other : own;
  }

  private Optional<Fault> beyond(Flight flight, boolean isBeyond) {
    Fault fault =
        flight.entity().equals(own.entity()) ? Fault.BEYOND_OWN_FLIGHT : Fault.BEYOND_OTHER_FLIGHT;
    return isBeyond ? Optional.of(fault) : Optional.empty();
  }

  /** Returns the least distance between two levels, including any datum margin. */
  public long gapFeet(boolean isOneAboveSea, boolean isOtherAboveSea) {
    return area.minima().verticalFeet()
        + (isOneAboveSea == isOtherAboveSea ? 0 : area.minima().datumMarginFeet());
  }

  /**
   * Returns when a flight can have left a region at the earliest. It can cut its last block short,
   * but must stay in any other volume until the next one begins.
   */
  private long earliestExitUs(Flight flight, Region region) {
    return LongStream.concat(
            LongStream.of(region.period().startUs()),
            flight
                .volumesIn(region)
                .mapToLong(each -> {
                  TimeInterval times = each.volume().times();
                  return each.path() == null && isRoundedTo(times.endUs(), flight.times().endUs())
                      ? times.startUs() + 1
                      : times.endUs() - overlapOfLegsUs(flight, each);
                }))
        .max()
        .orElseThrow();
  }

  /** Returns when a flight must enter a region at the latest; see {@link #earliestExitUs}. */
  private long latestEntryUs(Flight flight, Region region) {
    return LongStream.concat(
            LongStream.of(region.period().endUs()),
            flight
                .volumesIn(region)
                .mapToLong(each -> {
                  TimeInterval times = each.volume().times();
                  return each.path() == null
                          && isRoundedTo(times.startUs(), flight.times().startUs())
                          && !(flight.isAirborne() && liesWithin(each, region))
                      ? times.endUs() - 1
                      : times.startUs() + overlapOfLegsUs(flight, each);
                }))
        .min()
        .orElseThrow();
  }

  private static boolean liesWithin(ExactVolume volume, Region region) {
    return ConflictArea.borderOf(volume.volume().footprint()).stream()
        .allMatch(region.place()::contains);
  }

  boolean isRoundedTo(long exactUs, long recordedUs) {
    return Math.abs(exactUs - recordedUs) < terms.granularity().timeUs();
  }

  /** Returns for how long a volume overlaps its neighbour, each of which has a buffer in time. */
  private long overlapOfLegsUs(Flight flight, ExactVolume volume) {
    return 2
        * (volume.timeBufferUs(terms.separation().bufferTimeUs()) + extraMarginUs(flight, volume));
  }

  /** Returns by how much the margin of time in a block exceeds the buffer of the terms. */
  long extraMarginUs(Flight flight, ExactVolume volume) {
    if (volume.path() != null) {
      return 0;
    }
    var pieces = new CorridorPieces(flight.volumes().stream().map(ExactVolume::volume).toList());
    return Math.max(0, pieces.marginUs(volume.volume()) - terms.separation().bufferTimeUs());
  }

  /**
   * Returns whether two versions of a flight differ only in their times, as far as the same volumes
   * of both are known. The result is false if no volume is known in both.
   */
  public static boolean differOnlyInTime(
      Map<Integer, ExactVolume> before, Map<Integer, ExactVolume> after) {
    List<Boolean> results =
        before.entrySet().stream()
            .flatMap(each ->
                Stream.ofNullable(after.get(each.getKey()))
                    .map(later -> shapeOf(later).equals(shapeOf(each.getValue()))))
            .toList();
    return !results.isEmpty() && !results.contains(false);
  }

  private static List<Object> shapeOf(ExactVolume volume) {
    FlightPath path = volume.path();
    return List.of(
        volume.volume().footprint(),
        volume.volume().heights(),
        path == null
            ? List.of()
            : path.points().stream()
                .map(each -> new PathPoint(0, each.position(), each.height()))
                .toList());
  }
}
