package hotline.spreadsheet.table;

import hotline.spreadsheet.table.FormatToken.Kind;
import hotline.spreadsheet.table.Grid.Cell;
import hotline.spreadsheet.table.Grid.Content;
import hotline.spreadsheet.table.Grid.Trait;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A section of a number format that displays a date or a time. The text is in the notation of ISO
 * 8601, followed by any words of the format, such as a time zone. Instances are immutable.
 */
final class DateTimeSection implements CellFormat.Section {
  /** Matches the words of a date or time format that say nothing about the time zone. */
  private static final Pattern DECORATION_PATTERN =
      Pattern.compile(
          "(?iu)|h|hrs?|hours|uhr|saat|m|min|s|t|de|the|of|st|nd|rd|th|ч|час|мин|г|года"
              + "|[\\p{IsHan}\\p{IsHangul}]+");

  private static final Pattern OFFSET_PATTERN =
      Pattern.compile("(?i)(?:(?:UTC|GMT|MSK|МСК) ?[-+]|\\+) ?\\d\\d?(?::?\\d\\d)?");

  private static final int DAY_SECONDS = 86_400;
  private static final int SERIAL_DATE_MAX = 2_900_000;

  /** A number below this is not a date of a plan. It is the serial number of a day in 1954. */
  private static final int SERIAL_DATE_MIN = 20_000;

  /** The codes in lower case, each followed by a space. */
  private final String codes;

  private final String words;
  private final boolean hasLiteralDigits;

  DateTimeSection(List<FormatToken> tokens) {
    codes =
        tokens.stream()
            .filter(each -> each.kind() == Kind.TEMPORAL)
            .map(each -> each.text().toLowerCase(Locale.ROOT) + " ")
            .collect(Collectors.joining());
    String literals =
        tokens.stream()
            .map(each -> each.kind() == Kind.TEMPORAL ? "\n" : each.text())
            .collect(Collectors.joining());
    words =
        Stream.of(literals.split("\n", -1))
            .map(each -> each.replaceAll("^[^\\p{L}\\d+]+|[^\\p{L}\\d]+$", ""))
            .filter(each -> !DECORATION_PATTERN.matcher(each).matches())
            .collect(Collectors.joining(" "));
    hasLiteralDigits =
        OFFSET_PATTERN.matcher(literals).replaceAll("").codePoints().anyMatch(Character::isDigit);
  }

  /**
   * Converts a serial number of days. Whole days are never dropped: under a format that displays
   * only the time, one day gives an hour from 24 to 47, and the number of a date gives that date.
   */
  Cell render(BigDecimal number, boolean uses1904Epoch) {
    double days = number.doubleValue();
    boolean showsTime = codes.contains("h");
    boolean showsDate = codes.matches(".*[yd].*") || (showsTime && days >= SERIAL_DATE_MIN);
    // If 630 is typed into a cell with a time format, it means 630 days and is displayed as 00:00,
    // although the author probably meant 06:30.
    boolean isTime = showsTime && days < 2;
    if (days < 0 || days > SERIAL_DATE_MAX || !(showsDate || isTime)) {
      return Cell.of(number.toPlainString(), Content.UNREADABLE);
    }
    long seconds = Math.round(days * DAY_SECONDS);
    LocalTime time = LocalTime.ofSecondOfDay(seconds % DAY_SECONDS);
    String ending = hasLiteralDigits ? "" : " " + words;
    Cell cell;
    if (showsDate) {
      LocalDate origin = uses1904Epoch ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30);
      LocalDate date = origin.plusDays(seconds / DAY_SECONDS);
      cell = Cell.of(date + (showsTime ? " " + time + ending : ""), Content.TEXT);
    } else if (seconds < DAY_SECONDS) {
      cell = Cell.of(time + ending, Content.TEXT);
    } else {
      cell = Cell.of(seconds / 3_600 + time.toString().substring(2) + ending, Content.TEXT);
      cell = codes.contains("[h") ? cell : cell.with(Trait.HIDDEN_DAY);
    }
    boolean omitsPart =
        showsTime ? time.getMinute() != 0 && !codes.matches(".*h\\]? mm? .*") : !words.isEmpty();
    return hasLiteralDigits || omitsPart ? cell.with(Trait.DISPLAY_DIFFERS) : cell;
  }
}
