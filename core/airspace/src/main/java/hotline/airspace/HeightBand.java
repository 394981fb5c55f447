package hotline.airspace;

import static hotline.airspace.Datum.TENTHS_OF_MM_PER_FOOT;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * A band of heights in one datum, from its floor up to its ceiling.
 *
 * @param datum the reference level and unit of both heights
 * @param floor the lower limit in the datum's unit, which must be below the ceiling
 * @param ceiling the upper limit in the datum's unit
 */
public record HeightBand(Datum datum, long floor, long ceiling) {
  /**
   * The largest safety margin, in feet, that may be applied when heights in different datums are
   * compared.
   */
  public static final long DATUM_MARGIN_MAX_FEET = 100_000;

  /** Rejects an empty band, and heights outside the datum's range. */
  public HeightBand {
    ValueChecks.requireValid(check(datum, floor, ceiling));
  }

  /** Returns the reason why the values are not a valid band, or empty if they are. */
  public static Optional<String> check(Datum datum, long floor, long ceiling) {
    if (floor < datum.least() || ceiling > datum.most()) {
      return Optional.of(
          "give heights from %d to %d %s, not %d to %d"
              .formatted(datum.least(), datum.most(), datum.unit(), floor, ceiling));
    }
    if (floor >= ceiling) {
      return Optional.of(
          "give a ceiling above the floor, not %d %s over %d"
              .formatted(ceiling, datum.unit(), floor));
    }
    return Optional.empty();
  }

  /**
   * Returns the greatest height of an aircraft that has declared this band. A band cannot be empty,
   * so one that is a single unit high declares one level, which is its floor.
   */
  public long highest() {
    return ceiling - floor == 1 ? floor : ceiling;
  }

  /**
   * Compares this band with {@code other}. Bands in the same datum are compared exactly. Converting
   * between datums would require weather data, so in that case one band is widened by the margin in
   * both directions, and the result is flagged.
   *
   * @param datumMarginFeet the margin from the terms, 0 to {@value #DATUM_MARGIN_MAX_FEET}; applied
   *     only if the datums differ
   */
  public HeightComparison compare(HeightBand other, long datumMarginFeet) {
    requireValidMargin(datumMarginFeet);
    long widenedFeet = datum == other.datum ? 0 : datumMarginFeet;
    long gap =
        Math.max(
                other.datum.toTenthsOfMm(other.floor) - datum.toTenthsOfMm(ceiling),
                datum.toTenthsOfMm(floor) - other.datum.toTenthsOfMm(other.ceiling))
            - widenedFeet * TENTHS_OF_MM_PER_FOOT;
    return new HeightComparison(
        gap < 0, gap <= 0, Math.max(0, gap / TENTHS_OF_MM_PER_FOOT), datum != other.datum);
  }

  /**
   * Returns whether {@code other} lies entirely inside this band, ends included. If the datums
   * differ, this band is first narrowed by the margin at both ends, so that doubtful cases return
   * false.
   *
   * @param datumMarginFeet as for {@link #compare}
   */
  public boolean holds(HeightBand other, long datumMarginFeet) {
    requireValidMargin(datumMarginFeet);
    long marginTenths = datum == other.datum ? 0 : datumMarginFeet * TENTHS_OF_MM_PER_FOOT;
    return other.datum.toTenthsOfMm(other.floor) - datum.toTenthsOfMm(floor) >= marginTenths
        && datum.toTenthsOfMm(ceiling) - other.datum.toTenthsOfMm(other.ceiling) >= marginTenths;
  }

  /**
   * Returns how many feet a height lies outside this band, rounded up, or 0 if it is inside, ends
   * included. If the datums differ, the height counts as inside or outside only if it remains so
   * when shifted by the full margin; otherwise the result is empty.
   *
   * @param height a valid height in the unit of its {@link Datum}
   * @param datumMarginFeet as for {@link #compare}
   */
  public OptionalLong outsideFeet(Datum heightDatum, long height, long datumMarginFeet) {
    requireValidMargin(datumMarginFeet);
    long marginTenths = datum == heightDatum ? 0 : datumMarginFeet * TENTHS_OF_MM_PER_FOOT;
    long tenths = heightDatum.toTenthsOfMm(height);
    long outside =
        Math.max(datum.toTenthsOfMm(floor) - tenths, tenths - datum.toTenthsOfMm(ceiling));
    if (outside > marginTenths) {
      return OptionalLong.of(Math.ceilDiv(outside - marginTenths, TENTHS_OF_MM_PER_FOOT));
    }
    return outside <= -marginTenths ? OptionalLong.of(0) : OptionalLong.empty();
  }

  /**
   * Returns the smallest band that contains this band and {@code other}. A band in another datum is
   * ignored, so the result is a summary, and must not be used to compare flights.
   */
  public HeightBand including(HeightBand other) {
    return datum == other.datum
        ? new HeightBand(datum, Math.min(floor, other.floor), Math.max(ceiling, other.ceiling))
        : this;
  }

  private static void requireValidMargin(long datumMarginFeet) {
    if (datumMarginFeet < 0 || datumMarginFeet > DATUM_MARGIN_MAX_FEET) {
      throw new IllegalArgumentException(
          "give a margin between datums of 0 to "
              + DATUM_MARGIN_MAX_FEET
              + " ft, not "
              + datumMarginFeet);
    }
  }

  /** Returns whether the two bands overlap. Touching does not count. */
  public boolean overlaps(HeightBand other, long datumMarginFeet) {
    return compare(other, datumMarginFeet).overlaps();
  }

  /** Returns whether the two bands overlap or touch. */
  public boolean meets(HeightBand other, long datumMarginFeet) {
    return compare(other, datumMarginFeet).meets();
  }

  /**
   * Converts this band's ceiling to the datum {@code other}, adding the margin if the datums
   * differ. A band in that datum can overlap this one only if its floor is below the result.
   * Rounding up loses nothing, because an integer is below x if and only if it is below ⌈x⌉.
   */
  long ceilingInDatum(Datum other, long datumMarginFeet) {
    return other == datum
        ? ceiling
        : Math.ceilDiv(
            datum.toTenthsOfMm(ceiling) + datumMarginFeet * TENTHS_OF_MM_PER_FOOT,
            other.toTenthsOfMm(1));
  }

  /**
   * Converts this band's floor to the datum {@code other}, subtracting the margin if the datums
   * differ. A band in that datum can overlap this one only if its ceiling is above the result.
   */
  long floorInDatum(Datum other, long datumMarginFeet) {
    return other == datum
        ? floor
        : Math.floorDiv(
            datum.toTenthsOfMm(floor) - datumMarginFeet * TENTHS_OF_MM_PER_FOOT,
            other.toTenthsOfMm(1));
  }
}
