package hotline.airspace.typed;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.text.BadInput;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * Heights with their datum: {@code FL310}, {@code 31000 ft STD}, {@code 9450 m W84}. A floor or a
 * ceiling may also be counted from the sea or the ground; the band is then widened until it holds
 * every height that can be meant.
 */
public final class TypedHeight {
  /** Sea level lies within 107 m of the ellipsoid everywhere. */
  static final long GEOID_FEET = 400;

  /** The lowest land, the shore of the Dead Sea, lies about 1,440 ft below sea level. */
  static final long LOWEST_GROUND_FEET = -1_500;

  private TypedHeight() {}

  /**
   * A height.
   *
   * @param value in the datum's unit
   */
  public record Height(Datum datum, long value) {}

  /** Reads a height that needs no margin and no rounding to feet. */
  public static Typed<Height> read(String text) {
    return Typed.of(() -> exact(text));
  }

  static Height exact(String text) {
    VerticalLimit limit = VerticalLimit.read(text);
    Datum datum = limit.datum().orElseThrow(() -> new BadInput("input.height-not-exact"));
    limit.requireInRangeOf(datum);
    long value = limit.in(datum, RoundingMode.FLOOR);
    if (value != limit.in(datum, RoundingMode.CEILING)) {
      throw new BadInput("input.height-whole-feet");
    }
    return new Height(datum, value);
  }

  /** Reads a band that parties agree on, which must not be wider than it was typed. */
  public static HeightBand exactBand(String floor, String ceiling) {
    if (VerticalLimit.read(floor).needsMargin() || VerticalLimit.read(ceiling).needsMargin()) {
      throw new BadInput("input.height-not-exact");
    }
    return band(floor, ceiling, 0);
  }

  /** Whether a height is counted from the ground and lies above it. */
  public static boolean isAboveGround(String text) {
    VerticalLimit limit = VerticalLimit.read(text);
    return limit.reference() == VerticalLimit.Reference.GROUND && limit.mm().signum() > 0;
  }

  /** A height above ground as one above sea level, where the ground is at {@code groundMm}. */
  public static String aboveSea(String aboveGround, long groundMm) {
    long mm = VerticalLimit.read(aboveGround).in(Datum.W84, RoundingMode.CEILING);
    return TypedDistance.write(mm + groundMm) + " AMSL";
  }

  static HeightBand band(String floor, String ceiling, long datumMarginFeet) {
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
    long bottom = low.plusFeet(-marginFeet(low, datumMarginFeet)).in(datum, RoundingMode.FLOOR);
    long top = high.plusFeet(marginFeet(high, datumMarginFeet)).in(datum, RoundingMode.CEILING);
    bottom = low.isSurface() ? datum.least() : Math.max(bottom, datum.least());
    top = unlimited ? datum.most() : Math.min(top, datum.most());
    // Compared as typed, too: the margin must not hide two heights in the wrong order.
    boolean ordered = low.isSurface() || unlimited || low.mm().compareTo(high.mm()) < 0;
    if (!ordered
        || bottom >= top
        || high.isSurface()
        || low.reference() == VerticalLimit.Reference.UNLIMITED) {
      throw new BadInput("input.impossible.ceiling-below-floor", ceiling.strip(), floor.strip());
    }
    return new HeightBand(datum, bottom, top);
  }

  static long marginFeet(VerticalLimit limit, long datumMarginFeet) {
    if (!limit.needsMargin()) {
      return 0;
    }
    if (datumMarginFeet == 0) {
      throw new BadInput("input.no-margin");
    }
    long ground = limit.reference() == VerticalLimit.Reference.GROUND ? LOWEST_GROUND_FEET : 0;
    return datumMarginFeet + GEOID_FEET - ground;
  }

  /** A flight level as people write it: {@code FL090} for 90 hundreds of feet. */
  public static String flightLevel(long hundredsOfFeet) {
    return String.format(Locale.ROOT, "FL%03d", hundredsOfFeet);
  }

  /** The text that reads back as exactly this. */
  public static String write(Datum datum, long value) {
    return TypedNumber.write(BigDecimal.valueOf(value, datum.isInFeet() ? 0 : 3))
        + " "
        + datum.shownUnit();
  }
}
