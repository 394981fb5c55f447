package hotline.formats.schedule;

import hotline.formats.regex.RegexTemplate;
import hotline.formats.schedule.Schedule.Rule;
import hotline.formats.schedule.Schedule.TimeOfDay;
import hotline.formats.schedule.Schedule.TimeOrigin;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the schedule in field D) of a NOTAM, such as {@code MON-FRI 0700-1500 EXC WED}. A schedule
 * is a sequence of groups, each with days, hours and excepted days. Ambiguity is resolved in favour
 * of more active time: a day that may be meant is included, and an unclear exception is ignored.
 */
final class ScheduleParser {
  private static final int SCHEDULE_CHARS_MAX = 1_000;
  private static final String MONTH_ABBREVIATION_REGEX =
      "JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC";
  private static final String WEEKDAY_ABBREVIATION_REGEX = "MON|TUE|WED|THU|FRI|SAT|SUN";
  private static final String DAY_OF_MONTH_REGEX = "(?:0?[1-9]|[12]\\d|3[01])\\b";

  /**
   * Matches a time such as {@code 0700}, {@code SR} (sunrise) or {@code SS PLUS30} (after sunset).
   */
  private static final String CLOCK_OR_SUN_TIME_REGEX =
      "(?:(?:[01]\\d|2[0-3])[0-5]\\d|2400"
          // A one-digit offset from sunrise or sunset matches only if MIN follows, because it could
          // otherwise be in hours.
          + "|S[RS](?: ?(?:MINUS|PLUS|[-+]) ?(?:\\d{1,3} ?MIN|\\d{2,3}(?!\\d)))?)";

  private static final Pattern SUN_OFFSET_IN_HOURS_PATTERN =
      Pattern.compile("(MINUS|PLUS|[-+]) ?0?(\\d) ?(?:HRS?|H|HOURS?)\\b");
  private static final String DAY_OR_TIME_RANGE_START_REGEX =
      "(?:(?:" + MONTH_ABBREVIATION_REGEX + ") )?\\w+(?: (?:" + MONTH_ABBREVIATION_REGEX + "))?";
  private static final Pattern TIME_RANGE_PATTERN =
      Pattern.compile("(" + CLOCK_OR_SUN_TIME_REGEX + ")-(" + CLOCK_OR_SUN_TIME_REGEX + ")\\b");

  /**
   * Matches weekdays such as {@code MON-FRI} (groups 1 and 2), dates such as {@code FEB 27-MAR 04}
   * (groups 3 to 6), {@code DAILY}, or {@code HOL} for holidays.
   */
  private static final Pattern DAY_OR_DAY_RANGE_PATTERN =
      RegexTemplate.compile(
          "({weekday})(?:-({weekday}))?\\b|(?:({month}) ?)?({day})(?:-(?:({month}) ?)?({day}))?|(DAILY|HOL)\\b",
          Map.of(
              "weekday",
              WEEKDAY_ABBREVIATION_REGEX,
              "month",
              MONTH_ABBREVIATION_REGEX,
              "day",
              DAY_OF_MONTH_REGEX));

  private static final String DAY_LIST_ENTRY_REGEX =
      "(?:(?:" + DAY_OR_DAY_RANGE_PATTERN.pattern() + ")[ ,]*+)";
  private static final String DAY_LIST_ENTRY_WITHOUT_COMMA_REGEX =
      "(?:(?:" + DAY_OR_DAY_RANGE_PATTERN.pattern() + ") *+)";
  private static final Pattern DAYS_HOURS_AND_EXCEPTIONS_PATTERN =
      Pattern.compile(
          "(?<days>"
              + DAY_LIST_ENTRY_REGEX
              + "*+)(?:EXC (?<before>"
              + DAY_LIST_ENTRY_REGEX
              + "++))?"
              + "(?<hours>(?:"
              + TIME_RANGE_PATTERN.pattern()
              + "[ ,]*+)++)"
              + "(?:EXC (?<after>"
              + DAY_LIST_ENTRY_REGEX
              + "++$|"
              + DAY_LIST_ENTRY_WITHOUT_COMMA_REGEX
              + "++,) *)?");
  private static final Pattern MONTH_NOT_FOLLOWED_BY_DAY_PATTERN =
      Pattern.compile("\\b(?:" + MONTH_ABBREVIATION_REGEX + ")\\b(?! " + DAY_OF_MONTH_REGEX + ")");
  private static final Pattern DAYS_BEFORE_MONTH_PATTERN =
      Pattern.compile(
          "\\b(\\d\\d?(?:[- ,]{1,2}\\d\\d?){0,30}) ?(" + MONTH_ABBREVIATION_REGEX + ")\\b");

  /** The month, from 1 to 12, that applies to a date written without one, or 0 if it is unknown. */
  private int currentMonth;

  private int previousDayOfMonth;

  private ScheduleParser() {}

  static Optional<Schedule> parse(String original) {
    if (original.length() > SCHEDULE_CHARS_MAX) {
      return Optional.empty();
    }
    String text = normalise(original);
    ScheduleParser parser = new ScheduleParser();
    List<Rule> rules = new ArrayList<>();
    Matcher group = DAYS_HOURS_AND_EXCEPTIONS_PATTERN.matcher(text);
    for (int from = 0; from < text.length(); from = group.end()) {
      if (!group.region(from, text.length()).lookingAt()
          // Reject a group that begins with EXC, as in "EXC SAT 0900-1000", because it is unclear
          // whether its hours apply to the excepted days.
          || text.startsWith("EXC", from)) {
        return Optional.empty();
      }
      Predicate<LocalDate> days =
          group.group("days").isEmpty()
              ? _ -> true
              : parser.parseDayList(group.group("days"), false);
      for (String name : List.of("before", "after")) {
        if (group.group(name) != null) {
          days = days.and(new ScheduleParser().parseDayList(group.group(name), true).negate());
        }
      }
      for (MatchResult hours :
          TIME_RANGE_PATTERN.matcher(group.group("hours")).results().toList()) {
        // 2359 is the customary spelling of the end of the day.
        rules.add(
            new Rule(
                days,
                parseTimeOfDay(hours.group(1)),
                parseTimeOfDay(hours.group(2).replace("2359", "2400"))));
      }
    }
    return rules.isEmpty() ? Optional.empty() : Optional.of(new Schedule(original, rules));
  }

  private static String normalise(String original) {
    String text =
        SUN_OFFSET_IN_HOURS_PATTERN
            .matcher(original)
            .replaceAll(offset -> "$1" + 60 * Integer.parseInt(offset.group(2)) + "MIN")
            .replaceAll("\\b(DLY|EVERY ?DAY)\\b", "DAILY")
            .replaceAll("\\bEXCEPT\\b", "EXC")
            .replaceAll("\\bSUNRISE\\b", "SR")
            .replaceAll("\\bSUNSET\\b", "SS")
            .replaceAll("\\bH24\\b", "0000-2400")
            .replaceAll("\\bHJ\\b", "SR-SS")
            .replaceAll("\\bHN\\b", "SS-SR")
            .replaceAll("\\b(\\d\\d):(\\d\\d)\\b", "$1$2")
            .replaceAll("\\bBTN (" + DAY_OR_TIME_RANGE_START_REGEX + ") AND ", "$1-")
            .replaceAll("\\b(AND|EVERY|UTC|HR|BTN)\\b|(?<=\\d)(Z|UTC)\\b|[:()]", " ")
            // A slash clearly separates list entries only after a time or in SAT/SUN. Any other
            // slash could also denote a range of days, so it remains and the schedule is rejected.
            .replaceAll("(?<=\\d{4} ?)/|(?<=SAT)/(?=SUN)", " ")
            .replaceAll("[.;]", ",")
            .replaceAll(" +", " ")
            .replaceAll(" ?(?:[-–]|\\b(?:TO|TILL?)\\b) ?", "-")
            .replaceAll("\\b(FM|FROM) (?=" + DAY_OR_TIME_RANGE_START_REGEX + "-)", "")
            .strip();
    return MONTH_NOT_FOLLOWED_BY_DAY_PATTERN.matcher(text).find()
        ? DAYS_BEFORE_MONTH_PATTERN.matcher(text).replaceAll("$2 $1")
        : text;
  }

  private Predicate<LocalDate> parseDayList(String dayList, boolean isException) {
    List<Predicate<LocalDate>> dayFilters = new ArrayList<>();
    for (MatchResult dayRange : DAY_OR_DAY_RANGE_PATTERN.matcher(dayList).results().toList()) {
      if (dayRange.group(1) != null) {
        int first = monthOrWeekdayNumber(WEEKDAY_ABBREVIATION_REGEX, dayRange.group(1));
        int last =
            dayRange.group(2) == null
                ? first
                : monthOrWeekdayNumber(WEEKDAY_ABBREVIATION_REGEX, dayRange.group(2));
        dayFilters.add(day -> isInCyclicRange(day.getDayOfWeek().getValue(), first, last));
      } else if (dayRange.group(4) != null) {
        dayFilters.add(parseDateRange(dayRange, isException));
      } else {
        // The term is HOL (holidays) or DAILY. The dates of holidays are unknown, so either term
        // includes every day, and excludes no day when it follows EXC.
        dayFilters.add(_ -> !isException);
      }
    }
    return day -> dayFilters.stream().anyMatch(filter -> filter.test(day));
  }

  private Predicate<LocalDate> parseDateRange(MatchResult dayRange, boolean isException) {
    int first = Integer.parseInt(dayRange.group(4));
    int last = dayRange.group(6) == null ? first : Integer.parseInt(dayRange.group(6));
    if (dayRange.group(3) != null) {
      currentMonth = monthOrWeekdayNumber(MONTH_ABBREVIATION_REGEX, dayRange.group(3));
    } else if (first < previousDayOfMonth) {
      currentMonth = 0;
    }
    int firstMonth = currentMonth;
    if (dayRange.group(5) != null) {
      currentMonth = monthOrWeekdayNumber(MONTH_ABBREVIATION_REGEX, dayRange.group(5));
    } else if (last < first) {
      currentMonth = 0;
    }
    int lastMonth = currentMonth;
    previousDayOfMonth = last;
    if (firstMonth == 0 || lastMonth == 0) {
      // An excepted date without a month is ignored, because it might otherwise remove the same day
      // of another month.
      boolean spansMonths = dayRange.group(5) != null && first <= last;
      return day ->
          !isException && (spansMonths || isInCyclicRange(day.getDayOfMonth(), first, last));
    }
    return day ->
        isInCyclicRange(
            100 * day.getMonthValue() + day.getDayOfMonth(),
            100 * firstMonth + first,
            100 * lastMonth + last);
  }

  /**
   * Returns the position, counted from 1, of a three-letter name in a list such as {@code
   * JAN|FEB|MAR}.
   */
  private static int monthOrWeekdayNumber(String abbreviationsRegex, String abbreviation) {
    return abbreviationsRegex.indexOf(abbreviation) / 4 + 1;
  }

  private static boolean isInCyclicRange(int value, int first, int last) {
    return first <= last ? value >= first && value <= last : value >= first || value <= last;
  }

  private static TimeOfDay parseTimeOfDay(String text) {
    int number = Integer.parseInt("0" + text.replaceAll("\\D", ""));
    if (!text.startsWith("S")) {
      return new TimeOfDay(TimeOrigin.MIDNIGHT, number / 100 * 60 + number % 100);
    }
    return new TimeOfDay(
        text.startsWith("SR") ? TimeOrigin.SUNRISE : TimeOrigin.SUNSET,
        text.contains("MINUS") || text.contains("-") ? -number : number);
  }
}
