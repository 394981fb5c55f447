package hotline.airspace.typed;

import hotline.text.BadInput;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats distances with a unit, such as {@code 5 NM}, {@code 9,3 km}, {@code 500 m} and
 * {@code 1000 ft}.
 */
public final class TypedDistance {
  /** One nautical mile, in millimetres. */
  public static final long NAUTICAL_MILE_MM = 1_852_000;

  static final BigDecimal MM_PER_FOOT = new BigDecimal("304.8");
  private static final Pattern DISTANCE_PATTERN =
      Pattern.compile("(" + TypedNumber.NUMBER_REGEX + ") ?([\\p{L} ]+)\\.?");

  private TypedDistance() {}

  /** Parses a distance like {@link #mm}, but returns an error instead of throwing it. */
  public static Typed<Long> read(String text) {
    return Typed.of(() -> mm(text));
  }

  /** Reads a distance, to the nearest millimetre, or throws {@link BadInput}. */
  public static long mm(String text) {
    BigDecimal mm = parseExactMm(text, "input.distance");
    if (mm.signum() < 0) {
      throw new BadInput("input.distance");
    }
    return mm.setScale(0, RoundingMode.HALF_EVEN).longValueExact();
  }

  /** Parses a signed length that is a whole number of feet, or throws {@link BadInput}. */
  public static long feet(String text) {
    BigDecimal[] feet = parseExactMm(text, "input.feet").divideAndRemainder(MM_PER_FOOT);
    if (feet[1].signum() != 0) {
      throw new BadInput("input.feet");
    }
    return feet[0].longValueExact();
  }

  static BigDecimal parseExactMm(String text, String errorKey) {
    Matcher form = DISTANCE_PATTERN.matcher(TextNormaliser.normaliseValue(text));
    if (!form.matches()) {
      throw new BadInput(errorKey);
    }
    BigDecimal unitMm =
        switch (form.group(2).replace("METER", "METRE")) {
          case "NM", "NMI", "NAUTICAL MILE", "NAUTICAL MILES" ->
              BigDecimal.valueOf(NAUTICAL_MILE_MM);
          case "KM", "KILOMETRE", "KILOMETRES", "КМ", "كم" -> BigDecimal.valueOf(1_000_000);
          case "M", "METRE", "METRES", "М", "م", "متر" -> BigDecimal.valueOf(1_000);
          case "FT", "F", "FOOT", "FEET", "ФТ", "قدم" -> MM_PER_FOOT;
          default -> throw new BadInput(errorKey);
        };
    return TypedNumber.read(form.group(1)).multiply(unitMm);
  }

  /**
   * Formats a separation, such as {@code 4.9 NM}. It rounds down, so that the separation is never
   * overstated.
   */
  public static String apart(long mm) {
    long tenths = Math.floorDiv(mm * 10, NAUTICAL_MILE_MM);
    return tenths / 10 + "." + tenths % 10 + " NM";
  }

  /** Formats a distance so that it parses back to exactly the same value. */
  public static String write(long mm) {
    return TypedNumber.write(BigDecimal.valueOf(mm, 3)) + " m";
  }

  /** Formats a distance without rounding, such as {@code 5 NM} or {@code 9.3 km}. */
  public static String writeExactly(long mm) {
    boolean nautical = mm % (NAUTICAL_MILE_MM / 4) == 0;
    BigDecimal unitMm = BigDecimal.valueOf(nautical ? NAUTICAL_MILE_MM : 1_000_000);
    String number = BigDecimal.valueOf(mm).divide(unitMm).stripTrailingZeros().toPlainString();
    return TypedNumber.write(new BigDecimal(number)) + (nautical ? " NM" : " km");
  }
}
