package hotline.airspace;

import java.util.function.Predicate;

/**
 * The two tables of cruising levels for instrument flights in ICAO Annex 2, Appendix 3. In both,
 * the levels are 1,000 ft apart up to some level and 2,000 ft apart above it, and their directions
 * alternate.
 */
public enum LevelTable {
  /** The table with the reduced vertical separation minimum: FL400, FL410, FL430 and so on. */
  WITH_RVSM(AgreedMinima.HIGH_LEVELS_ABOVE_FEET),

  /** The table without it: FL280, FL290, FL310 and so on. FL310, FL350 and FL390 are westbound. */
  WITHOUT_RVSM(29_000);

  /** The distance between the high levels. */
  public static final long WIDE_SPACING_FEET = 2_000;

  private static final long SPACING_FEET = 1_000;

  private final long wideAboveFeet;

  LevelTable(long wideAboveFeet) {
    this.wideAboveFeet = wideAboveFeet;
  }

  /**
   * Returns the table for a flight or a region. It is the one without RVSM if the general minima,
   * or those of a zone on the way, require at least 2,000 ft at all levels from FL300 to FL410.
   *
   * @param meets tests whether the flight or the region lies at least partly within some cells
   */
  public static LevelTable of(AgreedMinima minima, Predicate<Cells> meets) {
    long lowestFeet = WITHOUT_RVSM.wideAboveFeet + SPACING_FEET;
    boolean isWide =
        minima.general().verticalFeet() >= WIDE_SPACING_FEET
            || minima.zones().stream()
                .filter(zone -> zone.minima().verticalFeet() >= WIDE_SPACING_FEET)
                .filter(zone -> zone.appliesAtAllOf(lowestFeet, WITH_RVSM.wideAboveFeet))
                .anyMatch(zone -> zone.isWorldwide() || meets.test(zone.cells()));
    return isWide ? WITHOUT_RVSM : WITH_RVSM;
  }

  /** Returns the level above which the levels are 2,000 ft apart. */
  public long wideAboveFeet() {
    return wideAboveFeet;
  }

  /** Returns whether a height is a level of this table. */
  public boolean contains(long feet) {
    return feet > wideAboveFeet
        ? (feet - wideAboveFeet) % WIDE_SPACING_FEET == 0
        : feet % SPACING_FEET == 0;
  }

  /**
   * Returns whether a level is for tracks from 000° to 179°. A visual level, such as FL055, has the
   * direction of the level below it.
   */
  public boolean isEastbound(long feet) {
    return feet > wideAboveFeet
        ? (feet - wideAboveFeet) % (2 * WIDE_SPACING_FEET) == 0
        : feet / SPACING_FEET % 2 != 0;
  }
}
