package hotline.spreadsheet;

import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedTime;
import hotline.text.BadInput;
import hotline.text.Words;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time in a cell.
 *
 * @param date the date before the time; empty if the cell gives none
 * @param second the seconds since midnight; 25:10 lies on the next day
 * @param zone the cell's statement of its time zone (see {@link TimeZones}); empty if it has none
 */
record Clock(String date, int second, String zone) {
  static final int DAY_SECONDS = 86_400;

  private static final String TIME_REGEX =
      "\\d\\d?[:h]\\d\\d(?::\\d\\d)?(?: ?[ap]m)?|\\d{3,4}|(?!0\\.)\\d\\d?\\.\\d\\d";
  private static final Pattern CLOCK_PATTERN =
      Pattern.compile(
          "(?:(?<date>[^:]{6,}?)[t ,]+)?(?<time>"
              + TIME_REGEX
              + ")(?:(?<=:\\d\\d:\\d\\d)\\.0+)?(?: ?(?:hrs?|h|ч))? ?\\(?(?<zone>"
              + TimeZones.DESIGNATOR_REGEX
              + "|\\+\\d\\d:?\\d\\d|(?<=t\\d\\d:\\d\\d|:\\d\\d:\\d\\d)-\\d\\d:?\\d\\d)?\\)?");
  private static final Pattern RANGE_PATTERN =
      Pattern.compile(
          "(?:from |с |من )?((?:[^:]{6,}? )?(?:TIME)(?: ?(?:z|utc(?!-)|lt|l))?) ?(?:-|/|to|до|الي) ?((?:TIME)(?![\\d:.]).*)"
              .replace("TIME", TIME_REGEX));

  /** Matches a plain date such as "4 Mar 2027", whose year would otherwise be read as 20:27. */
  private static final Pattern DATE_PATTERN =
      Pattern.compile("(?:\\p{L}+,? )?(?:\\d+\\W*\\p{L}{3,}|\\p{L}{3,} \\d\\d?)\\W+\\d{4}");

  /** Parses a time, or throws {@link BadInput}. */
  static Clock parse(String text) {
    String folded = fold(text);
    Matcher clock = CLOCK_PATTERN.matcher(folded);
    if (!clock.matches() || DATE_PATTERN.matcher(folded).matches()) {
      throw new BadInput("spreadsheet.time");
    }
    String time = clock.group("time").replace('.', ':');
    time = Character.isDigit(time.charAt(1)) && time.length() > 3 ? time : "0" + time;
    int hour = Integer.parseInt(time.substring(0, 2));
    // Without a colon, a number such as 3500 is more likely a height in the wrong column.
    boolean isNextDay = hour >= 24 && hour < (time.contains(":") ? 48 : 30);
    int second =
        TypedTime.secondOfDay(
                isNextDay ? (hour - 24) / 10 + "" + (hour - 24) % 10 + time.substring(2) : time)
            .orElseThrow(() -> new BadInput("spreadsheet.time"));
    String zone = clock.group("zone");
    return new Clock(
        Objects.requireNonNullElse(clock.group("date"), ""),
        second + (isNextDay ? DAY_SECONDS : 0),
        zone == null ? "" : TimeZones.statementOf(zone));
  }

  /**
   * Parses a range such as {@code 0630-0720Z} into its start and end, or returns an empty list if
   * the text is not a range. A zone at either end applies to both.
   */
  static List<Clock> parseRange(String text) {
    Matcher range = RANGE_PATTERN.matcher(fold(text));
    if (!range.matches()) {
      return List.of();
    }
    // In "6:30-7:20 PM", the start could be in the morning or in the evening.
    if (range.group(2).matches(".*[ap]m.*") && !range.group(1).matches(".*[ap]m.*")) {
      throw new BadInput("spreadsheet.time");
    }
    Clock start = parse(range.group(1));
    Clock end = parse(range.group(2));
    return List.of(
        new Clock(start.date, start.second, start.zone.isEmpty() ? end.zone : start.zone),
        new Clock(end.date, end.second, end.zone.isEmpty() ? start.zone : end.zone));
  }

  private static String fold(String text) {
    if (text.length() > Typed.LENGTH_MAX) {
      throw new BadInput("input.too-long", Typed.LENGTH_MAX);
    }
    return Words.fold(text);
  }
}
