package hotline.formats.schedule;

import hotline.formats.schedule.Schedule.Origin;
import hotline.formats.schedule.Schedule.Rule;
import hotline.formats.schedule.Schedule.TimeOfDay;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the schedule in field D) of a NOTAM, as a sequence of groups that each have days, hours
 * and exceptions. An ambiguous text is resolved towards more active time: a doubtful day is
 * included, and a doubtful exception is ignored.
 */
final class ScheduleParser {
  private static final int TEXT_LENGTH_MAX = 1_000;
  private static final String MONTHS = "JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC";
  private static final String WEEKDAYS = "MON|TUE|WED|THU|FRI|SAT|SUN";
  private static final String DATE = "(?:0?[1-9]|[12]\\d|3[01])\\b";
  private static final String TIME =
      "(?:(?:[01]\\d|2[0-3])[0-5]\\d|2400"
          // An offset of one digit needs its unit, because it may be in hours.
          + "|S[RS](?: ?(?:MINUS|PLUS|[-+]) ?(?:\\d{1,3} ?MIN|\\d{2,3}(?!\\d)))?)";
  private static final Pattern OFFSET_IN_HOURS_PATTERN =
      Pattern.compile("(MINUS|PLUS|[-+]) ?0?(\\d) ?(?:HRS?|H|HOURS?)\\b");
  private static final String RANGE_START = "(?:(?:" + MONTHS + ") )?\\w+(?: (?:" + MONTHS + "))?";
  private static final Pattern HOURS_PATTERN = Pattern.compile("(" + TIME + ")-(" + TIME + ")\\b");
  private static final Pattern DAYS_PATTERN =
      Pattern.compile(
          "(WD)(?:-(WD))?\\b|(?:(MO) ?)?(DT)(?:-(?:(MO) ?)?(DT))?|(DAILY|HOL)\\b"
              .replace("WD", WEEKDAYS)
              .replace("MO)", MONTHS + ")")
              .replace("DT", DATE));
  private static final String DAY_LIST = "(?:(?:" + DAYS_PATTERN.pattern() + ")[ ,]*+)";
  private static final String EXCEPTED_LIST = "(?:(?:" + DAYS_PATTERN.pattern() + ") *+)";
  private static final Pattern GROUP_PATTERN =
      Pattern.compile(
          "(?<days>"
              + DAY_LIST
              + "*+)(?:EXC (?<before>"
              + DAY_LIST
              + "++))?"
              + "(?<hours>(?:"
              + HOURS_PATTERN.pattern()
              + "[ ,]*+)++)"
              + "(?:EXC (?<after>"
              + DAY_LIST
              + "++$|"
              + EXCEPTED_LIST
              + "++,) *)?");
  private static final Pattern MONTH_WITHOUT_DATE_PATTERN =
      Pattern.compile("\\b(?:" + MONTHS + ")\\b(?! " + DATE + ")");
  private static final Pattern DATES_BEFORE_MONTH_PATTERN =
      Pattern.compile("\\b(\\d\\d?(?:[- ,]{1,2}\\d\\d?){0,30}) ?(" + MONTHS + ")\\b");

  /**
   * The most recently parsed month, from 1 to 12, or 0 if the month of the next date is unknown.
   */
  private int month;

  private int previousDate;

  private ScheduleParser() {}

  static Optional<Schedule> parse(String original) {
    if (original.length() > TEXT_LENGTH_MAX) {
      return Optional.empty();
    }
    String text = normalise(original);
    ScheduleParser parser = new ScheduleParser();
    List<Rule> rules = new ArrayList<>();
    Matcher group = GROUP_PATTERN.matcher(text);
    for (int from = 0; from < text.length(); from = group.end()) {
      if (!group.region(from, text.length()).lookingAt()
          // Reject hours that follow an exception, because they may or may not apply to the
          // excepted days.
          || text.startsWith("EXC", from)) {
        return Optional.empty();
      }
      Predicate<LocalDate> days =
          group.group("days").isEmpty() ? _ -> true : parser.readDays(group.group("days"), false);
      for (String name : List.of("before", "after")) {
        if (group.group(name) != null) {
          days = days.and(new ScheduleParser().readDays(group.group(name), true).negate());
        }
      }
      for (MatchResult hours : HOURS_PATTERN.matcher(group.group("hours")).results().toList()) {
        // 2359 is the customary spelling of the end of the day.
        rules.add(
            new Rule(
                days, readTime(hours.group(1)), readTime(hours.group(2).replace("2359", "2400"))));
      }
    }
    return rules.isEmpty() ? Optional.empty() : Optional.of(new Schedule(rules));
  }

  private static String normalise(String original) {
    String text =
        OFFSET_IN_HOURS_PATTERN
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
            .replaceAll("\\bBTN (" + RANGE_START + ") AND ", "$1-")
            .replaceAll("\\b(AND|EVERY|UTC|HR|BTN)\\b|(?<=\\d)(Z|UTC)\\b|[:()]", " ")
            // Only these slashes clearly separate list entries. Any other slash could also denote a
            // range of days, so it remains and the schedule is rejected.
            .replaceAll("(?<=\\d{4} ?)/|(?<=SAT)/(?=SUN)", " ")
            .replaceAll("[.;]", ",")
            .replaceAll(" +", " ")
            .replaceAll(" ?(?:[-–]|\\b(?:TO|TILL?)\\b) ?", "-")
            .replaceAll("\\b(FM|FROM) (?=" + RANGE_START + "-)", "")
            .strip();
    return MONTH_WITHOUT_DATE_PATTERN.matcher(text).find()
        ? DATES_BEFORE_MONTH_PATTERN.matcher(text).replaceAll("$2 $1")
        : text;
  }

  private Predicate<LocalDate> readDays(String list, boolean isException) {
    List<Predicate<LocalDate>> terms = new ArrayList<>();
    for (MatchResult term : DAYS_PATTERN.matcher(list).results().toList()) {
      if (term.group(1) != null) {
        int first = ordinalOf(WEEKDAYS, term.group(1));
        int last = term.group(2) == null ? first : ordinalOf(WEEKDAYS, term.group(2));
        terms.add(day -> isInCyclicRange(day.getDayOfWeek().getValue(), first, last));
      } else if (term.group(4) != null) {
        terms.add(readDates(term, isException));
      } else {
        // Holidays are unknown, so HOL includes every day, and EXC HOL excludes none. DAILY is
        // treated in the same way.
        terms.add(_ -> !isException);
      }
    }
    return day -> terms.stream().anyMatch(term -> term.test(day));
  }

  private Predicate<LocalDate> readDates(MatchResult term, boolean isException) {
    int first = Integer.parseInt(term.group(4));
    int last = term.group(6) == null ? first : Integer.parseInt(term.group(6));
    if (term.group(3) != null) {
      month = ordinalOf(MONTHS, term.group(3));
    } else if (first < previousDate) {
      month = 0;
    }
    int firstMonth = month;
    if (term.group(5) != null) {
      month = ordinalOf(MONTHS, term.group(5));
    } else if (last < first) {
      month = 0;
    }
    int lastMonth = month;
    previousDate = last;
    if (firstMonth == 0 || lastMonth == 0) {
      // An exception without a month is ignored, because it might remove a day of another month.
      boolean spansMonths = term.group(5) != null && first <= last;
      return day ->
          !isException && (spansMonths || isInCyclicRange(day.getDayOfMonth(), first, last));
    }
    return day ->
        isInCyclicRange(
            100 * day.getMonthValue() + day.getDayOfMonth(),
            100 * firstMonth + first,
            100 * lastMonth + last);
  }

  private static int ordinalOf(String names, String name) {
    return names.indexOf(name) / 4 + 1;
  }

  private static boolean isInCyclicRange(int value, int first, int last) {
    return first <= last ? value >= first && value <= last : value >= first || value <= last;
  }

  private static TimeOfDay readTime(String text) {
    int number = Integer.parseInt("0" + text.replaceAll("\\D", ""));
    if (!text.startsWith("S")) {
      return new TimeOfDay(Origin.MIDNIGHT, number / 100 * 60 + number % 100);
    }
    return new TimeOfDay(
        text.startsWith("SR") ? Origin.SUNRISE : Origin.SUNSET,
        text.contains("MINUS") || text.contains("-") ? -number : number);
  }
}
