package hotline.airspace.typed;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.text.BadInput;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * Parses and formats heights with their datum: {@code FL310}, {@code 31000 ft STD}, {@code 9450 m
 * W84}. A floor or ceiling may also refer to sea level or the ground. The band is then widened to
 * contain every height that it could denote.
 */
public final class TypedHeight {
  /**
   * An upper bound on the distance between sea level and the ellipsoid, which is at most 107 m
   * anywhere.
   */
  static final long GEOID_SEPARATION_MAX_FEET = 400;

  /**
   * A lower bound on the elevation of land. The lowest land, the shore of the Dead Sea, is about
   * 1,440 ft below sea level.
   */
  static final long LOWEST_GROUND_FEET = -1_500;

  private TypedHeight() {}

  /**
   * A height in a given datum.
   *
   * @param value in the datum's unit
   */
  public record Height(Datum datum, long value) {}

  /**
   * Parses a height that can be represented exactly, such as a flight level. Heights above sea
   * level or the ground are rejected, as are pressure altitudes that are not whole feet.
   */
  public static Typed<Height> read(String text) {
    return Typed.of(() -> parseExactHeight(text));
  }

  static Height parseExactHeight(String text) {
    VerticalLimit limit = VerticalLimit.read(text);
    Datum datum = limit.datum().orElseThrow(() -> new BadInput("input.height-not-exact"));
    limit.requireInRangeOf(datum);
    long value = limit.toDatumUnits(datum, RoundingMode.FLOOR);
    if (value != limit.toDatumUnits(datum, RoundingMode.CEILING)) {
      throw new BadInput("input.height-whole-feet");
    }
    return new Height(datum, value);
  }

  /**
   * Parses a height band without widening it by a safety margin, and rejects heights that would
   * need one. Use this method for bands that the parties have agreed.
   */
  public static HeightBand exactBand(String floor, String ceiling) {
    if (VerticalLimit.read(floor).needsMargin() || VerticalLimit.read(ceiling).needsMargin()) {
      throw new BadInput("input.height-not-exact");
    }
    return parseBand(floor, ceiling, 0);
  }

  /** Returns whether the text gives a positive height above ground level. */
  public static boolean isAboveGround(String text) {
    VerticalLimit limit = VerticalLimit.read(text);
    return limit.reference() == VerticalLimit.Reference.GROUND && limit.heightMm().signum() > 0;
  }

  /** Returns whether the text denotes the ground, or an altitude at or below sea level. */
  public static boolean isSurface(String text) {
    VerticalLimit limit = VerticalLimit.read(text);
    return (limit.isSurface() || limit.needsMargin()) && limit.heightMm().signum() <= 0;
  }

  /**
   * Converts a height above ground to one above sea level, given the elevation {@code groundMm}.
   */
  public static String aboveSea(String aboveGround, long groundMm) {
    long mm = VerticalLimit.read(aboveGround).toDatumUnits(Datum.W84, RoundingMode.CEILING);
    return TypedDistance.write(mm + groundMm) + " AMSL";
  }

  static HeightBand parseBand(String floor, String ceiling, long datumMarginFeet) {
    VerticalLimit low = VerticalLimit.read(floor);
    VerticalLimit high = VerticalLimit.read(ceiling);
    Datum datum = low.datum().or(high::datum).orElse(Datum.STANDARD_PRESSURE);
    if (high.datum().orElse(datum) != datum) {
      throw new BadInput("input.impossible.datums-differ");
    }
    low.requireInRangeOf(datum);
    high.requireInRangeOf(datum);
    boolean unlimited = high.reference() == VerticalLimit.Reference.UNLIMITED;
    if (high.reference() == VerticalLimit.Reference.GROUND && !high.isSurface()) {
      throw new BadInput("input.ceiling-above-ground", ceiling.strip());
    }
    long bottom =
        low.plusFeet(-uncertaintyMarginFeet(low, datumMarginFeet))
            .toDatumUnits(datum, RoundingMode.FLOOR);
    long top =
        high.plusFeet(uncertaintyMarginFeet(high, datumMarginFeet))
            .toDatumUnits(datum, RoundingMode.CEILING);
    bottom = low.isSurface() ? datum.least() : Math.max(bottom, datum.least());
    top = unlimited ? datum.most() : Math.min(top, datum.most());
    // Also compare the floor and ceiling as the user entered them. Otherwise the safety margin
    // could hide the fact that the floor is above the ceiling.
    boolean ordered = low.isSurface() || unlimited || low.heightMm().compareTo(high.heightMm()) < 0;
    if (!ordered
        || bottom >= top
        || high.isSurface()
        || low.reference() == VerticalLimit.Reference.UNLIMITED) {
      throw new BadInput("input.impossible.ceiling-below-floor", ceiling.strip(), floor.strip());
    }
    return new HeightBand(datum, bottom, top);
  }

  static long uncertaintyMarginFeet(VerticalLimit limit, long datumMarginFeet) {
    if (!limit.needsMargin()) {
      return 0;
    }
    if (datumMarginFeet == 0) {
      throw new BadInput("input.no-margin");
    }
    long ground = limit.reference() == VerticalLimit.Reference.GROUND ? LOWEST_GROUND_FEET : 0;
    return datumMarginFeet + GEOID_SEPARATION_MAX_FEET - ground;
  }

  /** Formats a flight level, such as {@code FL090} for 9,000 ft. */
  public static String flightLevel(long hundredsOfFeet) {
    // Every view of a flight calls this method, and String.format is slow.
    return hundredsOfFeet >= 100
        ? "FL" + hundredsOfFeet
        : String.format(Locale.ROOT, "FL%03d", hundredsOfFeet);
  }

  /** Formats a height so that it parses back to exactly the same value. */
  public static String write(Datum datum, long value) {
    return TypedNumber.write(BigDecimal.valueOf(value, datum.isInFeet() ? 0 : 3))
        + " "
        + datum.shownUnit();
  }
}
