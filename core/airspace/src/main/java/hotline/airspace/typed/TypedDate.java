package hotline.airspace.typed;

import hotline.text.BadInput;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A date that was found in a date and time entered by a user.
 *
 * @param remainingText the rest of the input, with the date removed
 */
record TypedDate(LocalDate day, String remainingText) {
  private static final String MONTH_REGEX =
      "(?<m>(?:JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)[A-Z]*)\\.?";
  private static final String DAY_REGEX = "(?<d>\\d{1,2})";
  private static final String YEAR_REGEX = "(?<y>\\d{4})";

  /**
   * A lookahead that prevents a time of day, such as the 1400 in "22 NOV 1400", from being read as
   * a year. Numbers that begin with 20 may still be a year.
   */
  private static final String NOT_TIME_OF_DAY_REGEX = "(?!(?:[01]\\d|2[1-4])[0-5]\\d(?: ?UTC)?$)";

  private static final Pattern DAY_MONTH_EITHER_ORDER_PATTERN =
      compileDatePattern(DAY_REGEX + "[-/](?<m>\\d{1,2})[-/]" + YEAR_REGEX);
  private static final List<Pattern> DATE_PATTERNS =
      List.of(
          compileDatePattern(YEAR_REGEX + "[-/.](?<m>\\d{1,2})[-/.]" + DAY_REGEX),
          compileDatePattern(YEAR_REGEX + "(?<m>\\d{2})(?<d>\\d{2})"),
          compileDatePattern(DAY_REGEX + "\\. ?(?<m>\\d{1,2})\\. ?" + YEAR_REGEX),
          compileDatePattern(
              DAY_REGEX
                  + "\\.?[- ]?"
                  + MONTH_REGEX
                  + "(?:,?[- ]?"
                  + NOT_TIME_OF_DAY_REGEX
                  + YEAR_REGEX
                  + "(?! ?Z))?"),
          compileDatePattern(MONTH_REGEX + " " + DAY_REGEX + ",? " + YEAR_REGEX),
          DAY_MONTH_EITHER_ORDER_PATTERN);
  private static final Pattern WEEKDAY_PATTERN =
      Pattern.compile("^(MON|TUE|WED|THU|FRI|SAT|SUN)[A-Z]*");

  /**
   * The words for yesterday, today and tomorrow, in that order, in each language of the user
   * interface.
   */
  private static final List<Pattern> RELATIVE_DAY_PATTERNS =
      List.of(
          Pattern.compile("YESTERDAY|ВЧЕРА|DÜN|أمس"),
          Pattern.compile("TODAY|СЕГОДНЯ|BUGÜN|اليوم"),
          Pattern.compile("TOMORROW|ЗАВТРА|YARIN|غدًا|غداً|غدا"));

  private static Pattern compileDatePattern(String form) {
    return Pattern.compile("(?<![^ ])" + form + "(?![\\d:])");
  }

  /**
   * Finds a date in normalised text.
   *
   * @throws DateTimeException if the date does not exist or does not match the given weekday
   */
  static Optional<TypedDate> find(String normalisedText, LocalDate today) {
    for (Pattern form : DATE_PATTERNS) {
      Matcher date = form.matcher(normalisedText);
      if (date.find()) {
        LocalDate day =
            form.equals(DAY_MONTH_EITHER_ORDER_PATTERN)
                ? resolveDayMonthOrder(date)
                : toLocalDate(date, today);
        Matcher weekday = WEEKDAY_PATTERN.matcher(date.replaceFirst(" "));
        if (weekday.find() && !day.getDayOfWeek().name().startsWith(weekday.group())) {
          throw new DateTimeException("the weekday does not match the date");
        }
        return Optional.of(new TypedDate(day, weekday.replaceFirst("")));
      }
    }
    for (int i = 0; i < RELATIVE_DAY_PATTERNS.size(); i++) {
      Matcher word = RELATIVE_DAY_PATTERNS.get(i).matcher(normalisedText);
      if (word.find()) {
        return Optional.of(new TypedDate(today.plusDays(i - 1L), word.replaceFirst(" ")));
      }
    }
    return Optional.empty();
  }

  /**
   * Converts a regular expression match to a date. If the match has no year, this method chooses
   * the year that puts the date within about six months of today.
   */
  private static LocalDate toLocalDate(Matcher date, LocalDate today) {
    int month = parseMonthNumber(date.group("m"));
    int year =
        date.group("y") == null
            ? today.getYear() + Math.round((today.getMonthValue() - month) / 12f)
            : Integer.parseInt(date.group("y"));
    return LocalDate.of(year, month, Integer.parseInt(date.group("d")));
  }

  private static LocalDate resolveDayMonthOrder(Matcher date) {
    int year = Integer.parseInt(date.group("y"));
    int first = Integer.parseInt(date.group("d"));
    int second = Integer.parseInt(date.group("m"));
    if (first != second && first <= 12 && second <= 12) {
      throw new BadInput(
          "input.date-ambiguous",
          date.group(),
          LocalDate.of(year, second, first),
          LocalDate.of(year, first, second));
    }
    return LocalDate.of(year, Math.min(first, second), Math.max(first, second));
  }

  private static int parseMonthNumber(String text) {
    for (Month month : Month.values()) {
      if (month.name().startsWith(text)) {
        return month.getValue();
      }
    }
    return Character.isDigit(text.charAt(0)) ? Integer.parseInt(text) : 0;
  }
}
