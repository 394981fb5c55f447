package hotline.spreadsheet;

import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedTime;
import hotline.spreadsheet.layout.Weekdays;
import hotline.text.BadInput;
import hotline.text.Words;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses dates in English, Russian, Turkish and Arabic, and finds them in titles. */
final class Dates {
  /** The statement of a title that concerns the date, but does not give a single one. */
  static final String UNCLEAR = "?";

  private static final long DAY_US = 86_400_000_000L;

  /** The folded names of the months, from January. */
  private static final List<String> MONTHS =
      List.of(
          "jan(?:uary)?|янв(?:ар[ья])?|ocak?|يناير|كانون الثاني",
          "feb(?:ruary)?|фев(?:р|рал[ья])?|sub(?:at)?|فبراير|شباط",
          "mar(?:ch|t)?|мар(?:та?)?|مارس|اذار",
          "apr(?:il)?|апр(?:ел[ья])?|nis(?:an)?|ابريل|نيسان",
          "may(?:is)?|ма[ия]|مايو|ايار",
          "june?|июн[ья]?|haz(?:iran)?|يونيو|حزيران",
          "july?|июл[ья]?|tem(?:muz)?|يوليو|تموز",
          "aug(?:ust)?|авг(?:уста?)?|agu(?:stos)?|اغسطس|اب",
          "sep(?:t|tember)?|сен(?:т|тябр[ья])?|eyl(?:ul)?|سبتمبر|ايلول",
          "oct(?:ober)?|окт(?:ябр[ья])?|ekim?|اكتوبر|تشرين الاول",
          "nov(?:ember)?|ноя(?:б|бр[ья])?|kas(?:im)?|نوفمبر|تشرين الثاني",
          "dec(?:ember)?|дек(?:абр[ья])?|ara(?:lik)?|ديسمبر|كانون الاول");

  private static final Pattern MONTH_PATTERN = anyWordOf(MONTHS);
  private static final Pattern WEEKDAY_PATTERN = anyWordOf(Weekdays.NAMES);
  private static final Pattern DECORATION_PATTERN =
      Pattern.compile("(?<=\\d)(?:st|nd|rd|th)(?: of)?\\b|(?<=\\d) ?(?:года|г\\.?)(?!\\p{L})|[«»]");
  private static final Pattern TIME_AFTER_DATE_PATTERN =
      Pattern.compile("[t ]+(\\d\\d?:\\d\\d[\\d:.+]* ?(?:z|[ap]m)?)$");
  private static final Pattern NUMERIC_PATTERN =
      Pattern.compile("(\\d\\d?)([-/.])(\\d\\d?)\\2(\\d\\d|\\d{4})");
  private static final Pattern SHORT_YEAR_PATTERN =
      Pattern.compile("^(\\d\\d?[- ]?[A-Z]{3}[- ]?)(\\d\\d)$");
  private static final Pattern IN_TITLE_PATTERN =
      Pattern.compile(
          "(?<![\\d.:])(?:\\d{4}[-/.]\\d\\d?[-/.]\\d\\d?|\\d\\d?([-/.])\\d\\d?\\1(?:20)?\\d\\d"
              + "|\\d\\d?\\.?[- ]?[A-Z]{3}\\.?(?:,?[- ]?(?:20)?\\d\\d(?![\\d:]))?"
              + "|[A-Z]{3}\\.? \\d\\d?,? 20\\d\\d)(?!\\d)");

  /** Matches the end of the text before a date that is not the date of the flights. */
  private static final Pattern OTHER_DATE_PATTERN =
      Pattern.compile(
          "(?:issued?|print|updat|creat|prepar|revis|version|approved|signed|generated|amended|dated"
              + "|as of|as at|утвержд|составл|обновл|(?<!\\p{L})от |yayin|guncel|hazirla|صدر|اصدار|تحديث)"
              + "[^\\d]{0,25}$");

  /** Matches a title that covers several days, or that names a day without its date. */
  private static final Pattern SEVERAL_DAYS_PATTERN =
      Pattern.compile(
          "week|недел|hafta|اسبوع|(?<![\\d.:/-])\\d\\d? ?(?:-|/|&|to|and|по|и) ?\\d\\d?(?: ?[A-Z]{3}|\\.\\d\\d\\.)"
              + "|(?:\\d|[A-Z]{3}) ?(?: - |to|until|по) ?\\d\\d?(?: ?[A-Z]{3}|\\d\\d-|[./]\\d)");

  private static final Pattern UNDATED_DAY_PATTERN =
      Pattern.compile(
          "tomorrow|next day|following day|after midnight|\\bday \\d|\\bd ?\\+ ?\\d|завтра|yarin|غدا"
              + "|(?<![\\d.])[0-3]?\\d[./][01]?\\d\\.?$|[A-Z]{3} \\d\\d?\\b");

  private Dates() {}

  private static Pattern anyWordOf(List<String> alternatives) {
    return Pattern.compile(
        alternatives.stream()
            .collect(Collectors.joining(")|(", "(?<!\\p{L})(?:(", "))(?!\\p{L})")));
  }

  private static int matchedGroup(MatchResult match) {
    int group = 1;
    while (match.group(group) == null) {
      group++;
    }
    return group;
  }

  /** Folds a text, and replaces each month by its English abbreviation in capitals. */
  private static String normalise(String text) {
    return MONTH_PATTERN
        .matcher(DECORATION_PATTERN.matcher(Words.fold(text)).replaceAll(""))
        .replaceAll(each -> Month.of(matchedGroup(each)).name().substring(0, 3));
  }

  /** Returns the time of day that follows the date in a text, or the empty string. */
  static String timeAfterDate(String text) {
    Matcher time = TIME_AFTER_DATE_PATTERN.matcher(Words.fold(text));
    return time.find() ? time.group(1) : "";
  }

  /**
   * Parses a date, and calls {@code order} only if the order of its parts is ambiguous.
   *
   * @throws BadInput if the text is not a date, or names another day of the week
   */
  static LocalDate parse(String text, long nowUs, Supplier<String> order) {
    if (text.length() > Typed.LENGTH_MAX) {
      throw new BadInput("input.too-long", Typed.LENGTH_MAX);
    }
    String date = TIME_AFTER_DATE_PATTERN.matcher(normalise(text)).replaceFirst("");
    Matcher weekday = WEEKDAY_PATTERN.matcher(date);
    DayOfWeek named = weekday.find() ? DayOfWeek.of(matchedGroup(weekday)) : null;
    date = weekday.replaceFirst("").replaceAll("^[ ,.،]+|[ ,،()]+$", "");
    date = SHORT_YEAR_PATTERN.matcher(resolveOrder(date, order)).replaceFirst("$120$2");
    // Reject relative dates such as "tomorrow", which would change meaning at a later import.
    Long us =
        TypedTime.read(date.toUpperCase(Locale.ROOT) + " 00:00", nowUs).asOptional().orElse(null);
    if (us == null || !date.matches(".*\\d.*") || us % DAY_US != 0) {
      throw new BadInput("spreadsheet.date");
    }
    LocalDate day = LocalDate.ofEpochDay(us / DAY_US);
    if (named != null && named != day.getDayOfWeek()) {
      throw new BadInput("spreadsheet.weekday");
    }
    return day;
  }

  private static String resolveOrder(String date, Supplier<String> order) {
    Matcher numeric = NUMERIC_PATTERN.matcher(date);
    if (!numeric.matches()) {
      return date;
    }
    String first = numeric.group(1);
    String second = numeric.group(3);
    String last = numeric.group(4);
    int a = Integer.parseInt(first);
    int b = Integer.parseInt(second);
    boolean isShortYear = last.length() == 2;
    if (!isShortYear && (a == b || a > 12 || b > 12 || numeric.group(2).equals("."))) {
      return date;
    }
    String year = isShortYear ? "20" + last : last;
    return switch (order.get()) {
      case "DMY" -> year + "-" + second + "-" + first;
      case "MDY" -> year + "-" + first + "-" + second;
      default -> "20" + first + "-" + second + "-" + last;
    };
  }

  /**
   * Returns the dates that a title may give for its flights, in ISO notation, or {@link #UNCLEAR}.
   * An ambiguous date is returned in each of its meanings.
   *
   * @param order the order of day, month and year; empty if it is not known
   */
  static Set<String> statedInTitle(String title, long nowUs, String order) {
    String text = normalise(title);
    if (SEVERAL_DAYS_PATTERN.matcher(text).find()) {
      return Set.of(UNCLEAR);
    }
    Set<String> dates = new LinkedHashSet<>();
    List<DayOfWeek> weekdays =
        WEEKDAY_PATTERN
            .matcher(text)
            .results()
            .map(each -> DayOfWeek.of(matchedGroup(each)))
            .toList();
    boolean hasDate = false;
    Matcher found = IN_TITLE_PATTERN.matcher(text);
    while (found.find()) {
      hasDate = true;
      if (!OTHER_DATE_PATTERN.matcher(text.substring(0, found.start())).find()) {
        List<String> meanings =
            (order.isEmpty() ? List.of("DMY", "MDY") : List.of(order))
                .stream()
                    .flatMap(each ->
                        Typed.of(() -> parse(found.group(), nowUs, () -> each))
                            .asOptional()
                            .stream())
                    .filter(day -> weekdays.isEmpty() || weekdays.contains(day.getDayOfWeek()))
                    .map(LocalDate::toString)
                    .toList();
        dates.addAll(meanings.isEmpty() ? List.of(UNCLEAR) : meanings);
      }
    }
    boolean namesDay = !weekdays.isEmpty() || UNDATED_DAY_PATTERN.matcher(text).find();
    return !hasDate && namesDay ? Set.of(UNCLEAR) : dates;
  }
}
