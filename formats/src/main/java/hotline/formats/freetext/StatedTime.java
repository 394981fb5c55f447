package hotline.formats.freetext;

import hotline.airspace.TimeInterval;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A date, weekday or time of day that is mentioned in an imported item's text. It is used only to
 * warn if it lies outside the item's validity period, and never changes that period.
 */
public record StatedTime(String text, ValidityCheck coverage) {
  /** Decides whether a validity period includes the time that the text mentions. */
  public interface ValidityCheck {
    boolean isCoveredBy(TimeInterval validity, long nowUs);
  }

  private static final long MINUTE_US = 60_000_000;
  private static final long DAY_US = 1_440 * MINUTE_US;
  private static final String MONTHS = "JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC";
  private static final String WEEKDAYS = "MON|TUE|WED|THU|FRI|SAT|SUN";
  private static final String MONTH =
      "(" + MONTHS + ")(?:R?UARY|CH|IL|E|Y|UST|T|T?EMBER|OBER)?\\b(?! (?:BE|NOT)\\b)";
  private static final String DAY = "(?:[12]\\d|3[01]|0?[1-9])(?!\\d)(?:ST|ND|RD|TH)?";
  private static final String DAYS = "(" + DAY + "(?:(?:[-, ]{1,3}| AND | TO )" + DAY + "){0,30})";
  private static final String YEAR =
      "(?:,? (20[1-9]\\d|\\d\\d)\\b(?![-:.]\\d| (?:" + MONTHS + ")))?";
  private static final Pattern DAY_FIRST_PATTERN =
      Pattern.compile("(?<![\\w./])" + DAYS + "\\.? ?" + MONTH + YEAR);
  private static final Pattern UNSPACED_DATE_PATTERN =
      Pattern.compile("(?<![\\w./])(" + DAY + ")-?(" + MONTHS + ")-?(20\\d\\d|\\d\\d)\\b");
  private static final Pattern MONTH_FIRST_PATTERN =
      Pattern.compile("\\b" + MONTH + " " + DAYS + "\\b" + YEAR);
  private static final Pattern ISO_DATE_PATTERN =
      Pattern.compile("(?<![\\w/])(20\\d\\d)[-/](\\d\\d)[-/](\\d\\d)(?:T|\\b)");
  private static final Pattern NUMERIC_DATE_PATTERN =
      Pattern.compile(
          "(?<![\\w./])(\\d\\d?)[./](\\d\\d?)[./]"
              + "(20\\d\\d|(?<=\\d\\d.\\d\\d.)\\d\\d(?![./]\\d))\\b");
  private static final Pattern NOTAM_DATE_PATTERN =
      Pattern.compile(
          "(?:\\b(?:FM|FROM|TO|TILL?|UNTIL|WEF|[BC]\\)) ?|\\b(?=\\d{10}-\\d{10})|(?<=\\d{10})-)"
              + "([2-9]\\d)([01]\\d)([0-3]\\d)(?=\\d{4}(?!\\d))");
  private static final String CLOCK =
      "((?:[01]\\d|2[0-4])\\.?[0-5]\\d|(?:[01]?\\d|2[0-4])[:H][0-5]\\d)(?::\\d\\d)?+"
          + "(?![\\d/]|[.,]\\d| ?(?:FT|FEET|M|KM|NM|[KM]HZ|A?MSL|AGL|[NSEW])\\b)";
  private static final String UTC = "(?: ?(?:Z|UTC|GMT|HRS?|H)\\b)";
  private static final String LOCAL = "( ?\\(?(?:L|LT|LCL|LOCAL|[CEW]ES?T|BST|MSK|[AP]M)\\b)";
  private static final Pattern HOURS_PATTERN =
      Pattern.compile(
          "(?<![-/\\d.+])CLOCK~?(?: ?[-–] ?| (?:TO|TILL?|UNTIL|AND) )CLOCK(?!-\\d)~?LOCAL?"
              .replace("LOCAL", LOCAL)
              .replace("CLOCK", CLOCK)
              .replace("~", UTC));
  private static final Pattern CLOCK_PATTERN =
      Pattern.compile(
          ("(?:\\b(?:UNTIL|TILL?|FROM|FM|AT|AFTER|BEFORE|EXTENDED TO)[ ,]{1,3}"
                  + "|(?<![-/\\w.+])(?=[\\d:]{4,5} ?(?:Z|UTC|LT|LOCAL)\\b))"
                  + "CLOCK(?! ?(?:-|TO) ?\\d)~?%?")
              .replace("CLOCK", CLOCK)
              .replace("~", UTC)
              .replace("%", LOCAL));

  /**
   * Matches times that cannot be converted to UTC from the text alone, such as {@code SUNSET},
   * {@code 6 PM} or {@code BACKUP DAY}.
   */
  private static final Pattern VAGUE_HOURS_PATTERN =
      Pattern.compile(
          "\\b(?:SR ?-|(?:-|TO|TILL?|UNTIL) ?SS\\b|(?:HJ|HN|SUNRISE|SUNSET|MIDNIGHT|OVERNIGHT)\\b"
              + "|\\d\\d?(?::\\d\\d)? ?[AP]M\\b|[0-2]?\\dH? ?- ?[0-2]?\\d ?(?:H|UHR|UTC|LT|Z)\\b"
              + "|(?:NEXT|FOLLOWING|FLW|BACK-?UP|RESERVE|ALTERNATE|ALTN|RAIN) (?:DAY|DATE)S?\\b"
              // Skip phrases that precede an explicit date. findAll has already extracted that
              // date, and has replaced it with AT.
              + "(?![: ]*AT ))");

  /**
   * Matches a weekday. An abbreviation matches only in a context such as {@code ON SUN} or {@code
   * MON-FRI}, because it may also be part of a name, as in SUN VALLEY.
   */
  private static final Pattern WEEKDAY_PATTERN =
      Pattern.compile(
          ("\\b(?:(?=\\w{3,6}DAYS?\\b|WD(?: ?- ?WD\\b|:? \\d))|(?<=\\b(?:ON|ALSO|AND|EVERY|UNTIL|TIL) )"
                  + "(?=WD\\b)|(?<=WD ?- ?))(WD)\\w*")
              .replace("WD", "(?:" + WEEKDAYS + ")"));

  private static final Pattern NO_END_PATTERN =
      Pattern.compile("\\b(?:UFN|(?:UNTIL|TILL?) FURTHER (?:NOTICE|ADVICE))\\b");
  private static final Pattern NUMBER_PATTERN = Pattern.compile("\\d+");

  /** Returns the dates and times in a text, which must be in upper case with single spaces. */
  public static List<StatedTime> findAll(String text) {
    List<StatedTime> found = new ArrayList<>();
    String rest = text;
    for (Pattern pattern : List.of(UNSPACED_DATE_PATTERN, DAY_FIRST_PATTERN)) {
      rest = extract(pattern, rest, date -> addNamedDates(date, 1, 2, found), " AT ");
    }
    rest = extract(MONTH_FIRST_PATTERN, rest, date -> addNamedDates(date, 2, 1, found), " AT ");
    for (Pattern pattern : List.of(ISO_DATE_PATTERN, NOTAM_DATE_PATTERN)) {
      rest = extract(pattern, rest, date -> found.add(yearFirstDate(date)), " AT ");
    }
    rest = extract(NUMERIC_DATE_PATTERN, rest, date -> found.add(yearLastDate(date)), " AT ");
    rest = extract(HOURS_PATTERN, rest, hours -> addHours(hours, 2, found), " ");
    rest = extract(CLOCK_PATTERN, rest, clock -> addHours(clock, 1, found), " ");
    VAGUE_HOURS_PATTERN
        .matcher(rest)
        .results()
        .forEach(each ->
            found.add(new StatedTime(each.group(), (validity, _) -> lastsAtLeastOneDay(validity))));
    WEEKDAY_PATTERN.matcher(text).results().map(StatedTime::weekday).forEach(found::add);
    NO_END_PATTERN
        .matcher(rest)
        .results()
        .forEach(each ->
            found.add(
                new StatedTime(
                    each.group(), (validity, _) -> validity.endUs() == TimeInterval.MAX_US)));
    return found;
  }

  private static String extract(
      Pattern pattern, String text, Consumer<MatchResult> action, String replacement) {
    return pattern
        .matcher(text)
        .replaceAll(match -> {
          action.accept(match);
          return replacement;
        });
  }

  private static void addNamedDates(
      MatchResult match, int daysGroup, int monthGroup, List<StatedTime> found) {
    int month = MONTHS.indexOf(match.group(monthGroup)) / 4 + 1;
    int year = match.group(3) == null ? 0 : yearOf(match.group(3));
    for (MatchResult number : NUMBER_PATTERN.matcher(match.group(daysGroup)).results().toList()) {
      int day = Integer.parseInt(number.group());
      found.add(
          year == 0
              ? new StatedTime(
                  match.group(), (validity, nowUs) -> coversDayOfYear(validity, nowUs, month, day))
              : date(match.group(), dayStartUs(year, month, day).toList()));
    }
  }

  private static StatedTime yearFirstDate(MatchResult match) {
    return date(
        match.group(),
        dayStartUs(
                yearOf(match.group(1)),
                Integer.parseInt(match.group(2)),
                Integer.parseInt(match.group(3)))
            .toList());
  }

  /**
   * Parses a numeric date that ends with the year. With dots, the day comes first. With slashes,
   * the day and the month may be in either order.
   */
  private static StatedTime yearLastDate(MatchResult match) {
    int first = Integer.parseInt(match.group(1));
    int second = Integer.parseInt(match.group(2));
    int year = yearOf(match.group(3));
    return date(
        match.group(),
        Stream.concat(
                dayStartUs(year, second, first),
                match.group().contains(".") ? Stream.empty() : dayStartUs(year, first, second))
            .toList());
  }

  private static int yearOf(String digits) {
    return 2_000 + Integer.parseInt(digits) % 100;
  }

  /** Returns the start of a day, or nothing if there is no such date. */
  private static Stream<Long> dayStartUs(int year, int month, int day) {
    try {
      return Stream.of(LocalDate.of(year, month, day).toEpochDay() * DAY_US);
    } catch (DateTimeException e) {
      return Stream.empty();
    }
  }

  private static StatedTime date(String text, List<Long> readingsUs) {
    return new StatedTime(text, (validity, nowUs) -> coversDate(validity, nowUs, readingsUs));
  }

  /**
   * Returns whether any interpretation of a date overlaps the validity period. A date in the past,
   * such as a publication date, counts as covered because it cannot extend the flight.
   */
  private static boolean coversDate(TimeInterval validity, long nowUs, List<Long> readingsUs) {
    return readingsUs.stream().allMatch(us -> us + DAY_US <= nowUs)
        || readingsUs.stream()
            .anyMatch(us -> us < validity.endUs() && us + DAY_US > validity.startUs());
  }

  private static boolean coversDayOfYear(TimeInterval validity, long nowUs, int month, int day) {
    int year = LocalDate.ofEpochDay(validity.startUs() / DAY_US).getYear();
    return coversDate(
        validity,
        nowUs,
        IntStream.rangeClosed(year - 1, year + 1)
            .boxed()
            .flatMap(each -> dayStartUs(each, month, day))
            .min(Comparator.comparingLong(us -> Math.abs(us - validity.startUs())))
            .stream()
            .toList());
  }

  private static StatedTime weekday(MatchResult match) {
    int index = WEEKDAYS.indexOf(match.group(1)) / 4;
    return new StatedTime(
        match.group(),
        (validity, _) ->
            LongStream.rangeClosed(validity.startUs() / DAY_US, (validity.endUs() - 1) / DAY_US)
                .limit(7)
                .anyMatch(day -> LocalDate.ofEpochDay(day).getDayOfWeek().getValue() == index + 1));
  }

  /**
   * Adds a range of hours, or a single time of day.
   *
   * @param endGroup the capturing group that holds the end: 2 for a range, or 1 for a single time
   */
  private static void addHours(MatchResult match, int endGroup, List<StatedTime> found) {
    long fromUs = clockUs(match.group(1));
    long lengthUs = Math.floorMod(clockUs(match.group(endGroup)) - fromUs, DAY_US);
    // A one-minute range, such as 2030-2031, is assumed to be a span of years.
    if (lengthUs != MINUTE_US) {
      found.add(
          new StatedTime(
              match.group().strip(),
              match.group(endGroup + 1) != null || (endGroup == 2 && lengthUs == 0)
                  ? (validity, _) -> lastsAtLeastOneDay(validity)
                  : (validity, nowUs) -> coversHours(validity, nowUs, fromUs, lengthUs)));
    }
  }

  private static long clockUs(String clock) {
    int number = Integer.parseInt(clock.replaceAll("\\D", ""));
    return (number / 100 * 60L + number % 100) * MINUTE_US;
  }

  private static boolean lastsAtLeastOneDay(TimeInterval validity) {
    return validity.startUs() + DAY_US <= validity.endUs() + MINUTE_US;
  }

  /**
   * Returns whether a daily range of hours occurs within the validity period, and is not cut short
   * by the start or the end of that period. A difference of one minute is tolerated, because NOTAMs
   * customarily write midnight as 2359.
   */
  private static boolean coversHours(
      TimeInterval validity, long nowUs, long fromUs, long lengthUs) {
    long sinceAtStartUs = Math.floorMod(validity.startUs() - fromUs, DAY_US);
    long sinceAtEndUs = Math.floorMod(validity.endUs() - fromUs, DAY_US);
    boolean startsWithin = sinceAtStartUs < lengthUs;
    boolean cutsStart = startsWithin && sinceAtStartUs > MINUTE_US && validity.startUs() > nowUs;
    boolean cutsEnd =
        validity.endUs() != TimeInterval.MAX_US
            && sinceAtEndUs > 0
            && sinceAtEndUs < lengthUs - MINUTE_US;
    long nextUs = validity.startUs() + (DAY_US - sinceAtStartUs) % DAY_US;
    return !cutsStart
        && !cutsEnd
        && (startsWithin || nextUs + lengthUs <= validity.endUs() + MINUTE_US);
  }
}
