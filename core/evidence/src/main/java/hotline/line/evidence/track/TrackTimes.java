package hotline.line.evidence.track;

import hotline.text.BadInput;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the time of a recorded position. Unlike a typed time, it must state its date and its
 * seconds, and so does not depend on when it is read. A time without a zone is UTC.
 */
final class TrackTimes {
  /** Matches the seconds or milliseconds since 1970 of the years 2001 to 2096. */
  private static final Pattern EPOCH = Pattern.compile("[1-3]\\d{9}(?:[.,]\\d{1,9}|(\\d{3}))?");

  private static final Pattern DATE_AND_TIME =
      Pattern.compile(
          "(?<date>(?<a>\\d{4}|\\d\\d?)(?<mark>[-./])(?<b>\\d\\d?)\\k<mark>(?<c>\\d{4}|\\d\\d?))"
              + "(?:T|,?\\h{1,3})(?<h>\\d\\d?):(?<m>\\d\\d):(?<s>\\d\\d)(?:[.,](?<f>\\d{1,9}))?"
              + "\\h?(?<half>[AP]M)?\\h?(?:Z|UTC|GMT)?(?<offset>[-+]\\d\\d(?::?\\d\\d)?)?",
          Pattern.CASE_INSENSITIVE);

  private TrackTimes() {}

  /** Returns the instant, or throws {@link BadInput}. */
  static Instant parse(String text) {
    Matcher epoch = EPOCH.matcher(text);
    if (epoch.matches()) {
      var number = new BigDecimal(text.replace(',', '.'));
      return Instant.EPOCH.plusNanos(
          number.movePointRight(epoch.group(1) == null ? 9 : 6).longValue());
    }
    Matcher time = DATE_AND_TIME.matcher(text);
    try {
      if (time.matches()) {
        String fraction = time.group("f") == null ? "" : time.group("f");
        String offset = time.group("offset");
        return dateOf(time)
            .atTime(
                hourOf(time),
                number(time, "m"),
                number(time, "s"),
                Integer.parseInt((fraction + "000000000").substring(0, 9)))
            .toInstant(offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset));
      }
    } catch (DateTimeException _) {
      // A date that does not exist gets the same advice as any other text.
    }
    throw new BadInput("track-file.time", TrackBuilder.quote(text));
  }

  private static int hourOf(Matcher time) {
    String half = time.group("half");
    int hour = number(time, "h");
    return half == null || hour > 12 ? hour : hour % 12 + (half.equalsIgnoreCase("PM") ? 12 : 0);
  }

  /** Returns the date. With points, the day is first; otherwise the order must be evident. */
  private static LocalDate dateOf(Matcher time) {
    int first = number(time, "a");
    int second = number(time, "b");
    int third = number(time, "c");
    if (first >= 1970) {
      return LocalDate.of(first, second, third);
    }
    if (third < 1970) {
      throw new DateTimeException("the year is missing or too early");
    }
    if (time.group("mark").equals(".") || first > 12 || first == second) {
      return LocalDate.of(third, second, first);
    }
    LocalDate monthFirst = LocalDate.of(third, first, second);
    if (second <= 12) {
      throw new BadInput(
          "input.date-ambiguous",
          time.group("date"),
          LocalDate.of(third, second, first).toString(),
          monthFirst.toString());
    }
    return monthFirst;
  }

  private static int number(Matcher time, String group) {
    return Integer.parseInt(time.group(group));
  }
}
