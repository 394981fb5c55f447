package hotline.airspace.typed;

import hotline.airspace.TimeInterval;
import hotline.text.BadInput;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations with units, such as {@code 90 s}, {@code 1 h 30 min}, {@code 1h30} and {@code
 * PT1H}.
 */
public final class TypedDuration {
  static final long SECOND_US = 1_000_000;
  static final long MINUTE_US = 60 * SECOND_US;
  static final long HOUR_US = 60 * MINUTE_US;
  static final long DAY_US = 24 * HOUR_US;
  private static final Pattern AMOUNT_AND_UNIT_PATTERN =
      Pattern.compile("(\\d[\\d.,' ]*+)(\\p{L}+)\\.? ?");

  private TypedDuration() {}

  /** Reads a duration in µs, or throws {@link BadInput}. */
  public static long us(String text) {
    String plain =
        TextNormaliser.normaliseValue(text)
            .replaceFirst("^PT", "")
            .replaceFirst("^(\\d+ ?H ?[0-5]\\d)$", "$1MIN");
    Matcher part = AMOUNT_AND_UNIT_PATTERN.matcher(plain);
    BigDecimal sum = BigDecimal.ZERO;
    long previousUnitUs = Long.MAX_VALUE;
    do {
      if (!part.lookingAt() || unitLengthUs(part.group(2)) >= previousUnitUs) {
        throw new BadInput("input.duration");
      }
      previousUnitUs = unitLengthUs(part.group(2));
      sum = sum.add(TypedNumber.read(part.group(1)).multiply(BigDecimal.valueOf(previousUnitUs)));
      part.region(part.end(), plain.length());
    } while (part.regionStart() < plain.length());
    if (sum.compareTo(BigDecimal.valueOf(TimeInterval.MAX_US)) > 0
        || sum.stripTrailingZeros().scale() > 0) {
      throw new BadInput("input.duration");
    }
    return sum.longValueExact();
  }

  private static long unitLengthUs(String unit) {
    return switch (unit) {
      case "S", "SEC", "SECS", "SECOND", "SECONDS", "С", "СЕК", "SN" -> SECOND_US;
      case "M", "MIN", "MINS", "MINUTE", "MINUTES", "МИН", "DK", "دقيقة" -> MINUTE_US;
      case "H", "HR", "HRS", "HOUR", "HOURS", "Ч", "SA", "SAAT", "ساعة" -> HOUR_US;
      case "D", "DAY", "DAYS" -> DAY_US;
      default -> throw new BadInput("input.duration");
    };
  }
}
