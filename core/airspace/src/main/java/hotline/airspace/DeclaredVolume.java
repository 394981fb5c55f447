package hotline.airspace;

import static hotline.airspace.AgreedMinima.HIGH_LEVELS_ABOVE_FEET;
import static hotline.airspace.Datum.TENTHS_OF_MM_PER_FOOT;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A declared volume under {@link AgreedMinima}. It determines which minima apply between two
 * volumes, and protects both with those.
 *
 * <p>The aircraft is on the volume's path or, without a path, anywhere in the volume. A zone, or
 * the rule for high levels, applies to a pair if one aircraft may be inside it and the other may be
 * near it. The general minima apply too, unless both aircraft stay wholly inside zones. Because
 * both volumes must be near a rule, each party can tell from its own volume how far around it to
 * look, and both find the same conflicts. A zone whose minima have a floor or a ceiling ends there.
 *
 * <p>This class is thread-safe.
 */
public final class DeclaredVolume {
  /** The number of cells with which a volume is covered to test whether zones contain it. */
  private static final int COVERING_CELLS_MAX = 64;

  private final Volume volume;
  private final @Nullable FlightPath path;
  private final AgreedMinima agreed;

  /** The zones that the aircraft passes over, under or through. */
  private final BitSet enteredZones = new BitSet();

  /** The zones that are near the aircraft in the horizontal plane. */
  private final BitSet nearZones = new BitSet();

  private final Location location;
  private final Map<Long, Location> locationByClimbFeet = new HashMap<>(0);
  private final Map<BitSet, Boolean> isCoveredByZones = new HashMap<>(0);
  private final boolean nearsZoneWithLevels;

  /** The lowest pressure altitude at which the aircraft may be. */
  private final long bottomFeet;

  /** The highest pressure altitude at which the aircraft may be. */
  private final long topFeet;

  private final Map<Minima, ProtectedVolume> protectedByMinima = new HashMap<>(2);

  /**
   * The position of the volume among the zones, for one particular change of level.
   *
   * @param entered the zones that the aircraft enters between their floor and ceiling
   * @param near the zones that are within the largest minima of the aircraft
   * @param staysInside whether the aircraft is inside zones during the whole volume
   */
  private record Location(BitSet entered, BitSet near, boolean staysInside) {}

  /**
   * Locates a volume among the zones and levels of the agreed minima.
   *
   * @param path as for {@link ProtectedVolume#of}
   */
  public DeclaredVolume(Volume volume, @Nullable FlightPath path, AgreedMinima agreed) {
    this.volume = volume;
    this.path = path;
    this.agreed = agreed;
    Datum datum = volume.heights().datum();
    LongSummaryStatistics heights =
        (path == null
                ? LongStream.of(volume.heights().floor(), volume.heights().highest())
                : path.points().stream().mapToLong(PathPoint::height))
            .map(datum::toTenthsOfMm)
            .summaryStatistics();
    long marginFeet = datum == Datum.STANDARD_PRESSURE ? 0 : agreed.general().datumMarginFeet();
    bottomFeet = Math.floorDiv(heights.getMin(), TENTHS_OF_MM_PER_FOOT) - marginFeet;
    topFeet = Math.ceilDiv(heights.getMax(), TENTHS_OF_MM_PER_FOOT) + marginFeet;
    nearsZoneWithLevels = !agreed.zones().isEmpty() && locateAmongZones();
    location = locateAfter(0);
  }

  private GroundFigure groundFigure() {
    return path == null ? GroundFigure.of(volume.footprint()) : GroundFigure.of(path);
  }

  /**
   * Finds the zones that the aircraft enters or nears in the horizontal plane, and returns whether
   * any of them has a floor or a ceiling.
   */
  private boolean locateAmongZones() {
    CoveringRegion ground = null;
    CoveringRegion surroundings = null;
    for (int i = 0; i < agreed.zones().size(); i++) {
      AgreedMinima.Zone zone = agreed.zones().get(i);
      if (zone.isWorldwide()) {
        nearZones.set(i);
        enteredZones.set(i);
        continue;
      }
      if (ground == null || surroundings == null) {
        GroundFigure figure = groundFigure();
        ground = new CoveringRegion(List.of(figure));
        surroundings =
            new CoveringRegion(
                List.of(figure.withExtraMargin(agreed.largest().horizontalMm() / 1000.0)));
      }
      if (zone.cells().meets(surroundings)) {
        nearZones.set(i);
        enteredZones.set(i, zone.cells().meets(ground));
      }
    }
    return nearZones.stream().anyMatch(i -> agreed.zones().get(i).hasLevels());
  }

  private Location locationAfter(long climbFeet) {
    if (climbFeet == 0 || !nearsZoneWithLevels) {
      return location;
    }
    synchronized (this) {
      return locationByClimbFeet.computeIfAbsent(climbFeet, this::locateAfter);
    }
  }

  private Location locateAfter(long climbFeet) {
    if (nearZones.isEmpty()) {
      return new Location(enteredZones, nearZones, false);
    }
    long lowest = bottomFeet + climbFeet;
    long highest = topFeet + climbFeet;
    long reach = agreed.largest().verticalFeet();
    BitSet entered = new BitSet();
    BitSet near = new BitSet();
    BitSet enclosing = new BitSet();
    for (int i = nearZones.nextSetBit(0); i >= 0; i = nearZones.nextSetBit(i + 1)) {
      AgreedMinima.Zone zone = agreed.zones().get(i);
      near.set(i, zone.appliesAtAnyOf(lowest - reach, highest + reach));
      entered.set(i, enteredZones.get(i) && zone.appliesAtAnyOf(lowest, highest));
      enclosing.set(i, enteredZones.get(i) && zone.appliesAtAllOf(lowest, highest));
    }
    return new Location(
        entered,
        near,
        !enclosing.isEmpty() && isCoveredByZones.computeIfAbsent(enclosing, this::isCoveredBy));
  }

  private boolean isCoveredBy(BitSet zones) {
    return zones.stream().anyMatch(i -> agreed.zones().get(i).isWorldwide())
        || CellSets.cover(
            zones.stream().mapToObj(i -> agreed.zones().get(i).cells()).toList(),
            Cells.covering(
                new CoveringRegion(List.of(groundFigure())), Cells.LEVEL_MAX, COVERING_CELLS_MAX));
  }

  /** Returns whether a change of level can take the aircraft into or out of a zone's minima. */
  public boolean nearsZoneWithLevels() {
    return nearsZoneWithLevels;
  }

  /** Returns whether a change of level changes the zones that the aircraft enters or nears. */
  public boolean changesZonesAfter(long climbFeet) {
    return !locationAfter(climbFeet).equals(location);
  }

  /** Returns whether the aircraft may be above FL410 after it has climbed by {@code climbFeet}. */
  public boolean isHighAfter(long climbFeet) {
    return topFeet + climbFeet > HIGH_LEVELS_ABOVE_FEET;
  }

  private boolean isNearHighAfter(long climbFeet) {
    return isHighAfter(climbFeet + agreed.highVerticalFeet());
  }

  /**
   * Returns the minima between this volume and another one under the same agreed minima.
   *
   * @param climbFeet the height by which this volume is raised before the comparison. A larger
   *     value never gives smaller minima, unless {@link #nearsZoneWithLevels} returns true.
   */
  public AgreedMinima.Applied minimaWith(DeclaredVolume other, long climbFeet) {
    return combine(
        locationAfter(climbFeet),
        other.location,
        (isHighAfter(climbFeet) || other.isHighAfter(0))
            && isNearHighAfter(climbFeet)
            && other.isNearHighAfter(0));
  }

  /**
   * Returns the minima between this volume and another one, with the rule for high levels if either
   * is above FL410, however far below it the other is.
   */
  public Minima minimaIfNear(DeclaredVolume other) {
    return combine(location, other.location, isHighAfter(0) || other.isHighAfter(0)).minima();
  }

  private AgreedMinima.Applied combine(Location own, Location other, boolean isHigh) {
    BitSet zones = (BitSet) own.entered().clone();
    zones.or(other.entered());
    zones.and(own.near());
    zones.and(other.near());
    return agreed.combine(zones, !own.staysInside() || !other.staysInside(), isHigh);
  }

  /**
   * Returns the largest minima that can apply between this volume and any other, also after a
   * descent. The horizontal minimum holds at every level. The vertical one omits the zones that
   * begin too far above the volume, so that they do not widen the enquiries of a low flight.
   *
   * @param climbFeet by how much this volume may be raised
   */
  public Minima largestMinima(long climbFeet) {
    boolean isNearHigh = isNearHighAfter(climbFeet);
    Minima ofAll = agreed.combine(nearZones, true, isNearHigh).minima();
    if (!nearsZoneWithLevels) {
      return ofAll;
    }
    long highestFeet = topFeet + climbFeet + agreed.largest().verticalFeet();
    BitSet reached = new BitSet();
    nearZones.stream()
        .filter(i -> agreed.zones().get(i).floorFeet() <= highestFeet)
        .forEach(reached::set);
    long verticalFeet = agreed.combine(reached, true, isNearHigh).minima().verticalFeet();
    return new Minima(ofAll.horizontalMm(), verticalFeet, ofAll.datumMarginFeet());
  }

  /** Returns the airspace that this volume occupies under the given minima. */
  public synchronized ProtectedVolume protectedBy(Minima minima) {
    return protectedByMinima.computeIfAbsent(minima, _ -> ProtectedVolume.of(volume, path, minima));
  }

  /** Returns whether the two declarations conflict under the minima that apply between them. */
  public boolean conflictsWith(DeclaredVolume other) {
    if (!times().overlaps(other.times())) {
      return false;
    }
    Minima minima = minimaWith(other, 0).minima();
    return protectedBy(minima).conflictsWith(other.protectedBy(minima));
  }

  /** Returns the volume as it was declared. */
  public Volume volume() {
    return volume;
  }

  /** Returns the path that the aircraft follows, or null for a block. */
  public @Nullable FlightPath path() {
    return path;
  }

  /** Returns the time during which the volume is protected; see {@link ProtectedVolume#times}. */
  public TimeInterval times() {
    return path == null ? volume.times() : volume.times().including(path.times().endUs());
  }
}
