package hotline.airspace.typed;

import hotline.airspace.Datum;
import hotline.text.BadInput;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A floor or ceiling as the user entered it, before it is converted to a datum.
 *
 * @param heightMm the exact height above the reference level
 */
record VerticalLimit(Reference reference, BigDecimal heightMm) {
  private static final Pattern FLIGHT_LEVEL_PATTERN =
      Pattern.compile("(?:FL?|FLIGHT LEVEL) ?(\\d{1,4})(?: STD)?|(\\d{1,3}) ?FL(?: STD)?");
  private static final Pattern FLIGHT_PLAN_ALTITUDE_PATTERN = Pattern.compile("A\\d{3}");

  /**
   * Matches a flight plan height in tens of metres, prefixed by S for standard pressure or M for
   * sea level.
   */
  private static final Pattern FLIGHT_PLAN_METRIC_PATTERN = Pattern.compile("[SM]\\d{4}");

  /** The level from which a height is measured, such as sea level or the ground. */
  enum Reference {
    PRESSURE("STD|QNE"),
    ELLIPSOID("W84|WGS[ -]?84|HAE"),
    SEA("AMSL|MSL|ASL|QNH|ALT|ABOVE (?:MEAN )?SEA LEVEL"),
    GROUND("AGL|HEI|AGND|ASFC|GND|SFC|SURFACE|(?:ABOVE )?GROUND(?: LEVEL)?"),
    UNLIMITED("UNL|UNLIM|UNLTD|UNLIMITED");

    private final Pattern pattern;

    Reference(String keywordsRegex) {
      pattern =
          Pattern.compile(
              "(.*?) ?\\(?(?:" + keywordsRegex + ")\\)?|(?:" + keywordsRegex + ") (.+)");
    }
  }

  static VerticalLimit read(String text) {
    String plain = TextNormaliser.normaliseValue(text);
    Matcher level = FLIGHT_LEVEL_PATTERN.matcher(plain);
    if (level.matches()) {
      return ofHundredsOfFeet(Reference.PRESSURE, matchedGroup(level));
    }
    if (FLIGHT_PLAN_ALTITUDE_PATTERN.matcher(plain).matches()) {
      return ofHundredsOfFeet(Reference.SEA, plain.substring(1));
    }
    if (FLIGHT_PLAN_METRIC_PATTERN.matcher(plain).matches()) {
      return of(
          plain.startsWith("S") ? Reference.PRESSURE : Reference.SEA, plain.substring(1) + "0 M");
    }
    for (Reference reference : Reference.values()) {
      Matcher pattern = reference.pattern.matcher(plain);
      if (pattern.matches()) {
        return of(reference, matchedGroup(pattern));
      }
    }
    // The height has no recognised reference level. Parse the number first, so that an ambiguous
    // number is reported in preference to the missing reference.
    TypedDistance.parseExactMm(plain, "input.height");
    throw new BadInput("input.height");
  }

  private static VerticalLimit of(Reference reference, String length) {
    boolean isLengthOptional = reference == Reference.GROUND || reference == Reference.UNLIMITED;
    if (length.isEmpty() && isLengthOptional) {
      return new VerticalLimit(reference, BigDecimal.ZERO);
    }
    if (reference == Reference.UNLIMITED) {
      throw new BadInput("input.height");
    }
    String withUnit = length.equals("0") ? "0 FT" : length.replaceFirst("'$", "FT");
    // Text such as 300MSL fails here: the M is part of the reference MSL, so the number has no
    // unit.
    return new VerticalLimit(reference, TypedDistance.parseExactMm(withUnit, "input.height"));
  }

  private static String matchedGroup(Matcher pattern) {
    return pattern.group(pattern.group(1) == null ? 2 : 1);
  }

  private static VerticalLimit ofHundredsOfFeet(Reference reference, String digits) {
    return new VerticalLimit(reference, BigDecimal.ZERO).plusFeet(100 * Long.parseLong(digits));
  }

  /**
   * Returns the datum in which this height can be expressed exactly. Returns empty for heights that
   * are relative to sea level or the ground, and for an unlimited ceiling.
   */
  Optional<Datum> datum() {
    return switch (reference) {
      case PRESSURE -> Optional.of(Datum.STANDARD_PRESSURE);
      case ELLIPSOID -> Optional.of(Datum.W84);
      case SEA, GROUND, UNLIMITED -> Optional.empty();
    };
  }

  boolean isSurface() {
    return reference == Reference.GROUND && heightMm.signum() == 0;
  }

  boolean needsMargin() {
    return reference == Reference.SEA || (reference == Reference.GROUND && !isSurface());
  }

  VerticalLimit plusFeet(long feet) {
    return new VerticalLimit(
        reference, heightMm.add(TypedDistance.MM_PER_FOOT.multiply(BigDecimal.valueOf(feet))));
  }

  /**
   * Converts the height to the unit of the given datum. Millimetres are rounded to the nearest
   * value, and feet according to {@code feetRounding}.
   */
  long toDatumUnits(Datum datum, RoundingMode feetRounding) {
    return datum.isInFeet()
        ? heightMm.divide(TypedDistance.MM_PER_FOOT, 0, feetRounding).longValueExact()
        : heightMm.setScale(0, RoundingMode.HALF_EVEN).longValueExact();
  }

  void requireInRangeOf(Datum datum) {
    if (toDatumUnits(datum, RoundingMode.FLOOR) < datum.least()
        || toDatumUnits(datum, RoundingMode.CEILING) > datum.most()) {
      throw new BadInput(
          "input.height-range",
          TypedHeight.write(datum, datum.least()),
          TypedHeight.write(datum, datum.most()));
    }
  }
}
