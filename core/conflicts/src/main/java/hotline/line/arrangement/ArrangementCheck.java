package hotline.line.arrangement;

import static hotline.line.arrangement.ConflictArea.MINUTE_US;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.EarthSurface;
import hotline.line.base.EntityId;
import hotline.line.commitment.ExactVolume;
import hotline.line.message.Arrangement;
import hotline.line.message.Arrangement.Level;
import hotline.line.message.Arrangement.Region;
import hotline.line.terms.Terms;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Checks that the levels or times of an arrangement keep the minima, and only narrow what two
 * flights have declared. It also suggests figures that pass these checks.
 *
 * <p>A pilot keeps to an arrangement throughout its place and period, so every volume that lies
 * there is checked, whether it conflicts or not. A node knows only some volumes of the other
 * party's flight, and that party's node checks the rest.
 *
 * @param allowanceFeet the altimeter error that an altitude above sea level must leave room for
 */
public record ArrangementCheck(
    Flight own,
    Flight other,
    ConflictArea area,
    Terms terms,
    EarthSurface surface,
    long allowanceFeet) {

  /**
   * How long a block of a longer flight must last to leave its aircraft a choice of level. A climb
   * or descent is declared as short blocks, in which the aircraft can keep to no single level.
   */
  private static final long FREE_BLOCK_MIN_US = 10 * MINUTE_US;

  /**
   * A flight's known volumes.
   *
   * @param times the period of the whole flight, as the record states it
   * @param isAirborne whether the aircraft has taken off, and so can no longer wait on the ground
   */
  public record Flight(
      EntityId entity, List<ExactVolume> volumes, TimeInterval times, boolean isAirborne) {}

  /** Why the figures of an arrangement cannot be used. */
  public enum Fault {
    LEVELS_TOO_CLOSE,
    TIMES_OUT_OF_ORDER,
    BEYOND_OWN_FLIGHT,
    BEYOND_OTHER_FLIGHT
  }

  /** Returns the first fault of a method within a region. A method in words has none. */
  public Optional<Fault> findFault(Region region, Arrangement.Method method) {
    return switch (method) {
      case Arrangement.InWords _ -> Optional.empty();
      case Arrangement.Vertical(EntityId entity, Level above, Level below) -> {
        Flight upper = flight(entity);
        Flight lower = opposite(upper);
        yield above.feet() - below.feet() < gapFeet(above.isAboveSea(), below.isAboveSea())
            ? Optional.of(Fault.LEVELS_TOO_CLOSE)
            : beyond(upper, above.feet() > highestFloorFeet(upper, region, above.isAboveSea()))
                .or(() ->
                    beyond(
                        lower,
                        below.feet() < lowestCeilingFeet(lower, region, below.isAboveSea())));
      }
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

  /** Returns the largest region in which a method has no fault. */
  public Optional<Region> findRegionFor(Arrangement.Method method) {
    return area.candidateRegions().stream()
        .filter(region -> findFault(region, method).isEmpty())
        .findFirst();
  }

  /**
   * Returns levels that both flights can keep, if there are any. If possible, the flight that is
   * higher stays above, so that the aircraft need not pass through each other's levels.
   *
   * @param ownFeet the level at which this party's aircraft is seen
   */
  public Optional<Arrangement.Vertical> suggestLevels(OptionalLong ownFeet, long nowUs) {
    boolean isOwnHigher =
        ownFeet.orElseGet(() -> nextLevelFeet(own, nowUs)) >= nextLevelFeet(other, nowUs);
    for (Flight upper : isOwnHigher ? List.of(own, other) : List.of(other, own)) {
      for (Region region : area.candidateRegions()) {
        for (long stepFeet : new long[] {1_000, 500, 100}) {
          Arrangement.Vertical levels = middleLevels(upper, region, stepFeet);
          if (levels.atOrBelow().feet() > 0 && findFault(region, levels).isEmpty()) {
            return Optional.of(levels);
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the middle of the band in which a flight is in the place, or will enter it. */
  private long nextLevelFeet(Flight flight, long nowUs) {
    return volumesIn(flight, area.largestRegion())
        .map(ExactVolume::volume)
        .filter(each -> each.times().endUs() > nowUs)
        .min(Comparator.comparingLong(each -> each.times().startUs()))
        .map(each -> {
          HeightBand band = each.heights();
          long middle = (band.floor() + band.ceiling()) / 2;
          return band.datum().isInFeet() ? middle : toFeet(middle);
        })
        .orElse(0L);
  }

  private Arrangement.Vertical middleLevels(Flight upper, Region region, long stepFeet) {
    Flight lower = opposite(upper);
    boolean isUpperAboveSea = usesAltitudes(upper, region);
    boolean isLowerAboveSea = usesAltitudes(lower, region);
    long gapFeet = Math.ceilDiv(gapFeet(isUpperAboveSea, isLowerAboveSea), 100) * 100;
    long top = Math.min(highestFloorFeet(upper, region, isUpperAboveSea), region.band().ceiling());
    long bottom =
        Math.max(
            lowestCeilingFeet(lower, region, isLowerAboveSea), Math.max(0, region.band().floor()));
    long belowFeet = Math.round((top + bottom - gapFeet) / 2.0 / stepFeet) * stepFeet;
    return new Arrangement.Vertical(
        upper.entity(),
        new Level(belowFeet + gapFeet, isUpperAboveSea),
        new Level(belowFeet, isLowerAboveSea));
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

  private static Stream<ExactVolume> volumesIn(Flight flight, Region region) {
    return flight.volumes().stream()
        .filter(each -> each.occupiedTimes().overlaps(region.period()))
        .filter(each ->
            each.volume().footprint().intersects(region.place())
                || each.pathOutsideFootprint().isPresent());
  }

  private static boolean usesAltitudes(Flight flight, Region region) {
    return volumesIn(flight, region).noneMatch(each -> each.volume().heights().datum().isInFeet());
  }

  /** Returns the highest level at or above which a flight can stay throughout a region. */
  private long highestFloorFeet(Flight flight, Region region, boolean isAboveSea) {
    return volumesIn(flight, region)
        .mapToLong(each -> limitFeet(flight, each, region, isAboveSea, true))
        .min()
        .orElse(Datum.STANDARD_PRESSURE.most());
  }

  /** Returns the lowest level at or below which a flight can stay throughout a region. */
  private long lowestCeilingFeet(Flight flight, Region region, boolean isAboveSea) {
    return volumesIn(flight, region)
        .mapToLong(each -> limitFeet(flight, each, region, isAboveSea, false))
        .max()
        .orElse(Datum.STANDARD_PRESSURE.least());
  }

  /**
   * Returns how high or how low an aircraft can stay in a volume. A path leaves it no choice. A
   * conversion between references narrows the result by all that is uncertain.
   */
  private long limitFeet(
      Flight flight, ExactVolume volume, Region region, boolean isAboveSea, boolean isHigh) {
    HeightBand band = volume.volume().heights();
    FlightPath path = volume.path();
    TimeInterval times = volume.volume().times();
    boolean hasChoice =
        path == null
            && (times.endUs() - times.startUs() >= FREE_BLOCK_MIN_US
                || (isRoundedTo(times.startUs(), flight.times().startUs())
                    && isRoundedTo(times.endUs(), flight.times().endUs())));
    long height = isHigh == hasChoice ? band.ceiling() : band.floor();
    if (path != null) {
      LongSummaryStatistics flown =
          path.points().stream().mapToLong(PathPoint::height).summaryStatistics();
      height = isHigh ? flown.getMin() : flown.getMax();
    }
    boolean isPressure = band.datum().isInFeet();
    long feet = isPressure ? height : toFeet(height);
    long marginFeet = isPressure == isAboveSea ? area.minima().datumMarginFeet() : 0;
    if (isAboveSea && !isPressure) {
      EarthSurface.SeaLevel sea = surface.seaLevel(region.place());
      feet -= toFeet(isHigh ? sea.highestMm() : sea.lowestMm());
      marginFeet = hasChoice ? allowanceFeet : 0;
    }
    return isHigh ? feet - marginFeet : feet + marginFeet;
  }

  private static long toFeet(long mm) {
    return Math.round(10.0 * mm / Datum.TENTHS_OF_MM_PER_FOOT);
  }

  /**
   * Returns when a flight can have left a region at the earliest. It can cut its last block short,
   * but must stay in any other volume until the next one begins.
   */
  private long earliestExitUs(Flight flight, Region region) {
    return LongStream.concat(
            LongStream.of(region.period().startUs()),
            volumesIn(flight, region)
                .mapToLong(each -> {
                  TimeInterval times = each.volume().times();
                  return each.path() == null && isRoundedTo(times.endUs(), flight.times().endUs())
                      ? times.startUs() + 1
                      : times.endUs() - overlapOfLegsUs(each);
                }))
        .max()
        .orElseThrow();
  }

  /** Returns when a flight must enter a region at the latest; see {@link #earliestExitUs}. */
  private long latestEntryUs(Flight flight, Region region) {
    return LongStream.concat(
            LongStream.of(region.period().endUs()),
            volumesIn(flight, region)
                .mapToLong(each -> {
                  TimeInterval times = each.volume().times();
                  return each.path() == null
                          && isRoundedTo(times.startUs(), flight.times().startUs())
                          && !(flight.isAirborne() && liesWithin(each, region))
                      ? times.endUs() - 1
                      : times.startUs() + overlapOfLegsUs(each);
                }))
        .min()
        .orElseThrow();
  }

  private static boolean liesWithin(ExactVolume volume, Region region) {
    return ConflictArea.borderOf(volume.volume().footprint()).stream()
        .allMatch(region.place()::contains);
  }

  private boolean isRoundedTo(long exactUs, long recordedUs) {
    return Math.abs(exactUs - recordedUs) < terms.granularity().timeUs();
  }

  /** Returns for how long a volume overlaps its neighbour, each of which has a buffer in time. */
  private long overlapOfLegsUs(ExactVolume volume) {
    return 2 * volume.timeBufferUs(terms.separation().bufferTimeUs());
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
