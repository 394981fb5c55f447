package hotline.api.input;

import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedTime;
import hotline.text.BadInput;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A daily time range, such as the hours during which a party's condition allows flights. Both ends
 * are in seconds after midnight UTC, and the range may span midnight.
 */
public record DailyTimes(int fromS, int toS) {
  private static final int DAY_S = 86_400;
  private static final Pattern RANGE_SEPARATOR_PATTERN = Pattern.compile("[-/]|TO|UNTIL|ДО|إلى");

  /**
   * Parses a range such as {@code 22:00-06:00} or {@code 2200 to 0600 UTC}.
   *
   * @throws BadInput if the text is not a range between two different times
   */
  public static DailyTimes parse(String typed) {
    String[] ends = RANGE_SEPARATOR_PATTERN.split(Typed.plain(typed), -1);
    // Reject a range such as 9:00-11:00 PM, whose start could be in the morning or in the evening.
    if (ends.length != 2 || hasAmOrPm(ends[0]) != hasAmOrPm(ends[1])) {
      throw invalidRangeError();
    }
    int from = TypedTime.secondOfDay(ends[0]).orElseThrow(DailyTimes::invalidRangeError);
    int end = TypedTime.secondOfDay(ends[1]).orElseThrow(DailyTimes::invalidRangeError);
    int to = end == 0 ? DAY_S : end;
    if (from == DAY_S || from == to) {
      throw invalidRangeError();
    }
    return new DailyTimes(from, to);
  }

  private static boolean hasAmOrPm(String time) {
    return time.contains("AM") || time.contains("PM");
  }

  private static BadInput invalidRangeError() {
    return new BadInput("condition.two-times");
  }

  /** Formats the range, as in {@code 22:00-06:00}. */
  public String format() {
    return formatTime(fromS) + "-" + formatTime(toS);
  }

  private static String formatTime(int second) {
    String minutes = String.format(Locale.ROOT, "%02d:%02d", second / 3600, second / 60 % 60);
    return second % 60 == 0 ? minutes : minutes + String.format(Locale.ROOT, ":%02d", second % 60);
  }
}
