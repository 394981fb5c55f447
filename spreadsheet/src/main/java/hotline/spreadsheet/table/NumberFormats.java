package hotline.spreadsheet.table;

import hotline.airspace.typed.TypedNumber;
import hotline.spreadsheet.table.Grid.Cell;
import hotline.spreadsheet.table.Grid.Content;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Converts a numeric cell and its number format (ECMA-376, 18.8.31) to unambiguous text. The format
 * determines whether the number is a date or a time, and may supply a unit. Numbers keep their
 * stored precision, even if the format displays fewer digits.
 */
final class NumberFormats {
  private static final Pattern LITERAL_PATTERN =
      Pattern.compile("\"([^\"]*)\"|\\\\(.)|[_*].|\\[(?![hH]+\\])[^\\]]*\\]");
  private static final int DAY_SECONDS = 86_400;
  private static final int SERIAL_DATE_MAX = 2_900_000;

  private NumberFormats() {}

  static Cell render(BigDecimal stored, String format, boolean uses1904Epoch) {
    BigDecimal number = stored.round(new MathContext(15)).stripTrailingZeros();
    if (Math.abs(number.scale()) > 40 || format.length() > 255 || format.matches(".*\\[[<>=].*")) {
      return new Cell("…", Content.UNREADABLE);
    }
    String[] sections = format.replaceAll("(?i)general|@", "#").split(";", -1);
    boolean hasNegativeSection = number.signum() < 0 && sections.length > 1;
    String section = sections[hasNegativeSection ? 1 : 0];
    String codes = LITERAL_PATTERN.matcher(section).replaceAll("").toLowerCase(Locale.ROOT);
    String literals =
        LITERAL_PATTERN.matcher(section).replaceAll(each -> each.group(1) != null ? "$1" : "$2");
    if (codes.matches("[^0#]*[ydhs][^#]*")) {
      return renderDateTime(number, codes, literals, uses1904Epoch);
    }
    // A negative number keeps its sign unless the format shows a hemisphere instead.
    boolean showsHemisphere = hasNegativeSection && literals.matches(".*[SW].*");
    return new Cell(fillDigits(showsHemisphere ? number.abs() : number, literals), Content.NUMBER);
  }

  private static String fillDigits(BigDecimal number, String format) {
    String plain = TypedNumber.write(number);
    var parts = Pattern.compile("([^0#]*)([0#](?:.*[0#])?)([^0#]*)").matcher(format);
    if (!parts.matches()) {
      return plain;
    }
    String digits = parts.group(2);
    if (number.signum() >= 0 && number.scale() <= 0 && digits.matches("[0#][0#:°' ]*")) {
      StringBuilder filled = new StringBuilder();
      int left = plain.length();
      for (int i = digits.length() - 1; i >= 0; i--) {
        char code = digits.charAt(i);
        if (code != '0' && code != '#') {
          filled.append(code);
        } else if (left > 0 || code == '0') {
          filled.append(left > 0 ? plain.charAt(--left) : '0');
        }
      }
      plain = plain.substring(0, left) + filled.reverse();
    }
    String prefix = parts.group(1);
    return ((number.signum() < 0 ? prefix.replace("-", "") : prefix) + plain + parts.group(3))
        .strip();
  }

  private static Cell renderDateTime(
      BigDecimal number, String codes, String literals, boolean uses1904Epoch) {
    double days = number.doubleValue();
    boolean showsDate = codes.matches(".*[yd].*");
    boolean showsTime = codes.contains("h");
    // If 630 is typed into a cell with a time format, it means 630 days and is displayed as 00:00,
    // although the author probably meant 06:30.
    boolean isMistypedTime = !showsDate && number.scale() <= 0 && days > 1 && days <= 2_400;
    if (days < 0 || days > SERIAL_DATE_MAX || isMistypedTime || !(showsDate || showsTime)) {
      return new Cell(number.toPlainString(), Content.UNREADABLE);
    }
    long seconds = Math.round(days * DAY_SECONDS);
    LocalDate origin = uses1904Epoch ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30);
    String date = showsDate ? origin.plusDays(seconds / DAY_SECONDS).toString() : "";
    String time = LocalTime.ofSecondOfDay(seconds % DAY_SECONDS).toString();
    if (codes.contains("[h") && seconds >= DAY_SECONDS) {
      time = seconds / 3_600 + time.substring(2);
    }
    String zone = literals.matches(".*(Z|UTC)") ? "Z" : "";
    return new Cell((date + (showsTime ? " " + time + zone : "")).strip(), Content.TEXT);
  }
}
