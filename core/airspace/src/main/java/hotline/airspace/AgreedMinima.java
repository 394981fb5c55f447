package hotline.airspace;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The separation minima that apply at each place and height: the general minima, those of zones
 * that have their own, and 2,000 ft above FL410.
 *
 * <p>Inside a zone, and between the floor and the ceiling of its minima, they replace the general
 * ones. Where several zones apply, the largest horizontal and the largest vertical minimum count.
 * Two aircraft must keep the larger of their two values. {@link #at} applies these rules to an
 * aircraft, and {@link DeclaredVolume} to every place at which a declared flight may be.
 *
 * @param general the minima outside all zones; their datum margin applies everywhere
 * @param highVerticalFeet the least vertical minimum above {@link #HIGH_LEVELS_ABOVE_FEET}
 */
public record AgreedMinima(Minima general, List<Zone> zones, long highVerticalFeet) {
  /** The pressure altitude above which flight levels are 2,000 ft apart. */
  public static final int HIGH_LEVELS_ABOVE_FEET = 41_000;

  private static final int HIGH_VERTICAL_FEET = 2_000;

  /**
   * A region with minima of its own.
   *
   * @param title the name that officers read
   * @param floorFeet the lowest pressure altitude at which the minima apply, or {@link #NO_FLOOR}
   * @param ceilingFeet the highest one, or {@link #NO_CEILING}
   */
  public record Zone(String title, Cells cells, Minima minima, long floorFeet, long ceilingFeet) {
    /** The floor of minima that apply down to the surface. */
    public static final long NO_FLOOR = Long.MIN_VALUE;

    /** The ceiling of minima that have no upper limit. */
    public static final long NO_CEILING = Long.MAX_VALUE;

    /** Creates a zone whose minima apply at all heights. */
    public Zone(String title, Cells cells, Minima minima) {
      this(title, cells, minima, NO_FLOOR, NO_CEILING);
    }

    /** Returns whether the minima have a floor or a ceiling. */
    public boolean hasLevels() {
      return floorFeet != NO_FLOOR || ceilingFeet != NO_CEILING;
    }

    /** Returns whether the zone contains every position, so that only its levels limit it. */
    public boolean isWorldwide() {
      return cells.equals(Cells.WORLD);
    }

    boolean appliesAtAnyOf(long lowestFeet, long highestFeet) {
      return lowestFeet <= ceilingFeet && highestFeet >= floorFeet;
    }

    boolean appliesAtAllOf(long lowestFeet, long highestFeet) {
      return lowestFeet >= floorFeet && highestFeet <= ceilingFeet;
    }
  }

  /**
   * The minima between two particular flights, and where they come from.
   *
   * @param zones the titles of the zones that determine one of the two values
   * @param aboveFl410 whether the rule for high levels determines the vertical minimum
   */
  public record Applied(Minima minima, List<String> zones, boolean aboveFl410) {
    /** Copies the titles. */
    public Applied {
      zones = List.copyOf(zones);
    }

    /** Returns the larger of each value, with the sources of the values that remain. */
    public Applied larger(Applied other) {
      Minima both = minima.larger(other.minima);
      List<Applied> sources = Stream.of(this, other).filter(each -> each.sets(both)).toList();
      return new Applied(
          both,
          sources.stream().flatMap(each -> each.zones.stream()).distinct().toList(),
          sources.stream()
              .anyMatch(
                  each -> each.aboveFl410 && each.minima.verticalFeet() == both.verticalFeet()));
    }

    private boolean sets(Minima result) {
      return minima.horizontalMm() == result.horizontalMm()
          || minima.verticalFeet() == result.verticalFeet();
    }
  }

  /** Copies the zones. */
  public AgreedMinima {
    zones = List.copyOf(zones);
  }

  /** Returns the given minima, together with the rule for levels above FL410. */
  public static AgreedMinima of(Minima general, List<Zone> zones) {
    return new AgreedMinima(general, zones, HIGH_VERTICAL_FEET);
  }

  /** Returns minima that are the same at every place and height. */
  public static AgreedMinima uniform(Minima minima) {
    return new AgreedMinima(minima, List.of(), minima.verticalFeet());
  }

  /** Returns the minima of an aircraft at a position and pressure altitude. */
  public Applied at(Position position, long pressureFt) {
    return between(position, pressureFt, pressureFt, pressureFt > HIGH_LEVELS_ABOVE_FEET);
  }

  /**
   * Returns the largest minima of an aircraft that is at a position, and anywhere in a range of
   * pressure altitudes.
   *
   * @param isHigh whether the rule for levels above FL410 applies
   */
  public Applied between(Position position, long lowestFeet, long highestFeet, boolean isHigh) {
    BitSet containing = new BitSet();
    boolean staysInside = false;
    for (int i = 0; i < zones.size(); i++) {
      Zone zone = zones.get(i);
      if (zone.appliesAtAnyOf(lowestFeet, highestFeet)
          && (zone.isWorldwide() || zone.cells().contains(position))) {
        containing.set(i);
        staysInside |= zone.appliesAtAllOf(lowestFeet, highestFeet);
      }
    }
    return combine(containing, !staysInside, isHigh);
  }

  /** Returns the largest minima that apply anywhere. */
  public Minima largest() {
    BitSet all = new BitSet();
    all.set(0, zones.size());
    return combine(all, true, true).minima();
  }

  /**
   * Returns the largest values of the rules that apply.
   *
   * @param zoneIndexes the zones that apply
   * @param isAlsoOutside whether the general minima apply too; they always do if no zone applies
   */
  Applied combine(BitSet zoneIndexes, boolean isAlsoOutside, boolean isHigh) {
    long horizontalMm = 0;
    long verticalFeet = 0;
    if (isAlsoOutside || zoneIndexes.isEmpty()) {
      horizontalMm = general.horizontalMm();
      verticalFeet = general.verticalFeet();
    }
    for (int i = zoneIndexes.nextSetBit(0); i >= 0; i = zoneIndexes.nextSetBit(i + 1)) {
      horizontalMm = Math.max(horizontalMm, zones.get(i).minima().horizontalMm());
      verticalFeet = Math.max(verticalFeet, zones.get(i).minima().verticalFeet());
    }
    boolean isRaised = isHigh && highVerticalFeet > verticalFeet;
    Minima minima =
        new Minima(
            horizontalMm, isRaised ? highVerticalFeet : verticalFeet, general.datumMarginFeet());
    List<String> titles = new ArrayList<>();
    for (int i = zoneIndexes.nextSetBit(0); i >= 0; i = zoneIndexes.nextSetBit(i + 1)) {
      if (isDeterminedBy(minima, zones.get(i).minima())) {
        titles.add(zones.get(i).title());
      }
    }
    return new Applied(minima, titles, isRaised);
  }

  private boolean isDeterminedBy(Minima result, Minima zone) {
    return (zone.horizontalMm() == result.horizontalMm()
            && zone.horizontalMm() != general.horizontalMm())
        || (zone.verticalFeet() == result.verticalFeet()
            && zone.verticalFeet() != general.verticalFeet());
  }
}
