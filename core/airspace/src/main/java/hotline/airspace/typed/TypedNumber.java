package hotline.airspace.typed;

import hotline.text.BadInput;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers that use a point or comma as the decimal mark, and a point, comma, space or
 * apostrophe as the thousands separator. {@code 10.000} and {@code 1,234} are ambiguous and are
 * rejected. {@code 0,926} is also rejected, because the first release read it as 926.
 */
public final class TypedNumber {
  /**
   * A regular expression that finds a possible number in a longer text. {@link #read} validates the
   * match.
   */
  static final String NUMBER_REGEX = "[-+]? ?[.,]?\\d(?:[\\d.,' ]*\\d)?";

  private static final Pattern SIGN_PATTERN = Pattern.compile("^[-+] ?");
  private static final Pattern AMBIGUOUS_SEPARATOR_PATTERN =
      Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}|0\\d{0,2},\\d{3}");
  private static final Pattern UNGROUPED_NUMBER_PATTERN =
      Pattern.compile("\\d{1,9}|\\d{0,9}[.,]\\d{1,20}");
  private static final Pattern GROUPED_NUMBER_PATTERN =
      Pattern.compile("[1-9]\\d{0,2}([.,' ])\\d{3}(?:\\1\\d{3})?(?:(?!\\1)[.,]\\d{1,20})?");

  private TypedNumber() {}

  /** Reads a number below 10⁹, or throws {@link BadInput}. */
  public static BigDecimal read(String text) {
    String plain = TextNormaliser.normaliseValue(text);
    String sign = plain.startsWith("-") ? "-" : "";
    String digits = SIGN_PATTERN.matcher(plain).replaceFirst("");
    if (AMBIGUOUS_SEPARATOR_PATTERN.matcher(digits).matches()) {
      BigDecimal asDecimal = new BigDecimal(sign + digits.replace(',', '.'));
      throw new BadInput(
          "input.number-ambiguous", plain, write(asDecimal.movePointRight(3)), write(asDecimal));
    }
    Matcher grouped = GROUPED_NUMBER_PATTERN.matcher(digits);
    if (grouped.matches()) {
      digits = digits.replace(grouped.group(1), "");
    } else if (!UNGROUPED_NUMBER_PATTERN.matcher(digits).matches()) {
      throw new BadInput("input.number", text.strip());
    }
    return new BigDecimal(sign + digits.replace(',', '.'));
  }

  /**
   * Parses a number for a quantity whose valid range spans less than a factor of 1,000. An
   * ambiguous text such as {@code 121.500} is read as a decimal fraction if that value is at least
   * {@code least} or the text begins with 0, and otherwise as a whole number.
   */
  public static BigDecimal readAtLeast(String text, BigDecimal least) {
    String plain = TextNormaliser.normaliseValue(text);
    if (!AMBIGUOUS_SEPARATOR_PATTERN.matcher(plain).matches()) {
      return read(plain);
    }
    BigDecimal asDecimal = new BigDecimal(plain.replace(',', '.'));
    return plain.startsWith("0") || asDecimal.compareTo(least) >= 0
        ? asDecimal
        : asDecimal.movePointRight(3);
  }

  /** Reads a whole number, or throws {@link BadInput}. */
  public static long whole(String text) {
    BigDecimal number = read(text);
    if (number.stripTrailingZeros().scale() > 0) {
      throw new BadInput("input.whole");
    }
    return number.longValueExact();
  }

  /**
   * Returns the shortest unambiguous text for the number. For example, 1.234 is written {@code
   * 1.2340}, so that the point cannot be mistaken for a thousands separator.
   */
  public static String write(BigDecimal number) {
    String text = number.stripTrailingZeros().toPlainString();
    return AMBIGUOUS_SEPARATOR_PATTERN.matcher(text.replace("-", "")).matches() ? text + "0" : text;
  }
}
