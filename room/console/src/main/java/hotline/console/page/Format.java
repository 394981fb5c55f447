package hotline.console.page;

import static hotline.console.page.Html.text;

import hotline.alarms.TitleNames;
import hotline.api.input.Distances;
import hotline.api.view.FlightViews;
import hotline.text.Sentence;
import java.text.Bidi;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Formats times, durations, positions and names for the pages. Times are in UTC, elapsed times have
 * a plus sign, and quantities have their unit. Such values keep their left-to-right order in
 * right-to-left languages.
 */
public final class Format {
  private static final DateTimeFormatter TIME_WITH_SECONDS = utcFormatter("HH:mm:ss'Z'");
  private static final DateTimeFormatter TIME_WITHOUT_SECONDS = utcFormatter("HH:mm'Z'");
  private static final DateTimeFormatter TIME_WITHOUT_ZONE = utcFormatter("HH:mm:ss");

  /** Within half a year of now, a day and month are unambiguous without the year. */
  private static final Duration HALF_A_YEAR = Duration.ofDays(182);

  private Format() {}

  private static DateTimeFormatter utcFormatter(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC);
  }

  /**
   * Formats a time as {@code 14:02:07Z}, or with its date and without seconds if it is not today.
   */
  public static Html time(Instant at, Instant now) {
    return timeElement(
        at, isSameUtcDay(at, now) ? TIME_WITH_SECONDS.format(at) : dateAndTime(at, now));
  }

  /** Formats a time to the second on any day, as in {@code 21 Nov 21:17:31Z}, for past events. */
  public static Html timeToTheSecond(Instant at, Instant now) {
    return timeElement(
        at,
        isSameUtcDay(at, now)
            ? TIME_WITH_SECONDS.format(at)
            : dayAndMonth(at) + " " + TIME_WITH_SECONDS.format(at));
  }

  /** Formats a time as {@code 14:02Z}, with its date if it is not today. */
  public static String timeToTheMinute(Instant at, Instant now) {
    return isSameUtcDay(at, now) ? TIME_WITHOUT_SECONDS.format(at) : dateAndTime(at, now);
  }

  private static String dateAndTime(Instant at, Instant now) {
    boolean near = Duration.between(at, now).abs().compareTo(HALF_A_YEAR) < 0;
    return (near ? dayAndMonth(at) : dayMonthAndYear(at)) + " " + TIME_WITHOUT_SECONDS.format(at);
  }

  private static String dayAndMonth(Instant at) {
    return Texts.plainText("format.day-month", utcDate(at).getDayOfMonth(), monthName(at));
  }

  private static String dayMonthAndYear(Instant at) {
    return Texts.plainText(
        "format.day-month-year", utcDate(at).getDayOfMonth(), monthName(at), utcDate(at).getYear());
  }

  private static String monthName(Instant at) {
    return Texts.language().textAsList("format.months").get(utcDate(at).getMonth().getValue() - 1);
  }

  private static String withWeekday(Instant at, String date) {
    String weekday =
        Texts.language()
            .textAsList("format.weekdays")
            .get(utcDate(at).getDayOfWeek().getValue() - 1);
    return Texts.plainText("format.weekday-date", weekday, date);
  }

  /**
   * Formats a time as {@code Wed 23 Dec 14:02Z}, with the year if it is half a year or more away.
   */
  public static String weekdayTime(Instant at, Instant now) {
    return withWeekday(at, dateAndTime(at, now));
  }

  /** Formats a time as {@code 14:02:07}, for the steps of a delivery. */
  static String timeWithoutZone(Instant at, Instant now) {
    return isSameUtcDay(at, now) ? TIME_WITHOUT_ZONE.format(at) : dateAndTime(at, now);
  }

  public static String clockTime(Instant at) {
    return TIME_WITH_SECONDS.format(at);
  }

  public static String date(Instant at) {
    return withWeekday(at, dayMonthAndYear(at));
  }

  public static Html timeElement(Instant at, String shown) {
    return new Template(
        "inline/time", Map.of("at", at, "dir", textDirection(shown), "text", text(shown)));
  }

  /**
   * Formats a period as {@code 14:20–14:50Z}. A period with dates may wrap, because it can be wider
   * than a phone's screen.
   */
  public static Html periodHtml(Instant start, Instant end, Instant now) {
    String text = joinTimes(timeToTheMinute(start, now), timeToTheMinute(end, now));
    return isSameUtcDay(start, now) && isSameUtcDay(end, now)
        ? isolateValue(text)
        : isolateWrappableValue(text);
  }

  /**
   * Formats a period as {@code 14:20–14:50Z}. If both ends are on the same day other than today,
   * the date appears once.
   */
  public static String periodText(Instant from, Instant to, Instant now) {
    String end =
        isSameUtcDay(from, to) ? TIME_WITHOUT_SECONDS.format(to) : timeToTheMinute(to, now);
    return joinTimes(timeToTheMinute(from, now), end);
  }

  /** Joins two times. Spaces separate the first time from the day of a right-to-left date. */
  private static String joinTimes(String start, String end) {
    return start.replaceFirst("Z$", "") + (TextDirection.hasRightToLeft(end) ? " – " : "–") + end;
  }

  private static boolean isSameUtcDay(Instant one, Instant other) {
    return utcDate(one).equals(utcDate(other));
  }

  private static java.time.LocalDate utcDate(Instant at) {
    return ZonedDateTime.ofInstant(at, ZoneOffset.UTC).toLocalDate();
  }

  /** Formats a duration as {@code 00:43} or, from one hour up, as {@code 3 h 38 min}. */
  public static String duration(Duration elapsed) {
    long seconds = Math.abs(elapsed.toSeconds());
    if (seconds >= 86_400) {
      return Texts.plainText("format.days", seconds / 86_400)
          + " "
          + Texts.plainText("format.hours", seconds % 86_400 / 3_600);
    }
    if (seconds >= 3_600) {
      return Texts.plainText("format.hours", seconds / 3_600)
          + " "
          + Texts.plainText("format.minutes", seconds % 3_600 / 60);
    }
    return String.format(Locale.ROOT, "%02d:%02d", seconds / 60, seconds % 60);
  }

  /** Returns a short time in seconds, with one decimal and no unit. */
  public static String tenthsOfSeconds(long milliseconds) {
    return String.format(Locale.ROOT, "%.1f", milliseconds / 1e3);
  }

  /**
   * Formats the elapsed time, as in {@code +43 s}. The sign is left of its number in any script.
   */
  public static String elapsedTimer(Instant since, Instant now) {
    String text = "+" + timerText(Duration.between(since, now));
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length())
        ? text.replaceFirst("^\\+\\d+", "\u2066$0\u2069")
        : text;
  }

  /** Formats the remaining time, as in {@code 4 min}. */
  public static String countdownTimer(Instant until, Instant now) {
    return timerText(Duration.between(now, until));
  }

  /**
   * Formats a duration with its unit, so that it cannot be read as a time of day. The script
   * node-clock.js has the same rule.
   */
  private static String timerText(Duration length) {
    long seconds = Math.abs(length.toSeconds());
    if (seconds >= 3_600) {
      return duration(length);
    }
    return seconds < 120
        ? Texts.plainText("format.seconds", seconds)
        : Texts.plainText("format.minutes", seconds / 60);
  }

  /**
   * Describes when something starts, as in {@code in 7 min}, or that it is running or has ended.
   */
  public static String describeStart(Instant start, Instant end, Instant now) {
    if (!end.isAfter(now)) {
      return Texts.plainText("format.over");
    }
    if (!start.isAfter(now)) {
      return Texts.plainText("format.running");
    }
    Duration remaining = Duration.between(now, start);
    long minutes = remaining.toMinutes();
    if (minutes == 0) {
      return Texts.plainText("format.in", Sentence.of("format.seconds", remaining.toSeconds()));
    }
    return Texts.plainText(
        "format.in", minutes < 120 ? Sentence.of("format.minutes", minutes) : duration(remaining));
  }

  /**
   * Isolates a value such as a position, a level or an id, so that the surrounding text cannot
   * reverse it.
   */
  public static Html isolateValue(CharSequence text) {
    return new Template(
        "inline/isolated", Map.of("text", toHtml(text), "dir", textDirection(text)));
  }

  private static Html toHtml(CharSequence text) {
    return text instanceof Sentence
        ? Texts.localise(text)
        : TextDirection.renderWithIsolatedRuns(text.toString());
  }

  private static String textDirection(CharSequence text) {
    return TextDirection.dirAttributeFor(Texts.language().format(text));
  }

  /** Isolates a value like {@link #isolateValue}, but allows it to wrap. */
  public static Html isolateWrappableValue(CharSequence text) {
    return new Template(
        "inline/isolated",
        Map.of("text", toHtml(text), "dir", textDirection(text), "css", "wrap-ok"));
  }

  /** Renders a user's text in its own writing direction, isolated from the surrounding text. */
  public static Html userText(CharSequence text) {
    return text instanceof Sentence
        ? new Template("inline/sentence", Map.of("text", toHtml(text)))
        : new Template(
            "inline/isolated",
            Map.of("text", text(text.toString()), "dir", "auto", "css", "wrap-ok said"));
  }

  /** Returns the {@code tel:} URL of a telephone number as a party has written it. */
  public static String telephoneUrl(String number) {
    return "tel:" + number.replace("(0)", "").replaceAll("[^+0-9]", "");
  }

  /** Returns a party's name with a capital first letter. */
  public static String party(String name) {
    return TitleNames.party(name);
  }

  /** Formats a position as the node does, as in {@code 47°30.0'N 008°20.0'E}. */
  public static String position(long latNanodegrees, long lngNanodegrees) {
    return degreesAndMinutes(latNanodegrees, 2, "N", "S")
        + " "
        + degreesAndMinutes(lngNanodegrees, 3, "E", "W");
  }

  /** Formats a coordinate to a tenth of a minute, as in {@code 008°20.0'E}. */
  private static String degreesAndMinutes(long nanodegrees, int digits, String plus, String minus) {
    long tenths = Math.round(Math.abs(nanodegrees) * 600 / 1e9);
    return String.format(
        Locale.ROOT,
        "%0" + digits + "d°%02d.%d'%s",
        tenths / 600,
        tenths / 10 % 60,
        tenths % 10,
        nanodegrees < 0 ? minus : plus);
  }

  /** Describes the closest approach of two notices, or reports that it is unknown. */
  public static String describeClosestApproach(FlightViews.Conflict conflict) {
    if (conflict.horizontalMm() == null || conflict.verticalFeet() == null) {
      return Texts.plainText("format.closest-unknown");
    }
    return Texts.plainText(
        "format.closest",
        Distances.formatSeparation(conflict.horizontalMm()),
        conflict.verticalFeet());
  }

  /**
   * Abbreviates a digest to eight digits for comparison on screen. The Record page shows it in
   * full.
   */
  public static String abbreviateDigest(@Nullable String hex) {
    return hex == null ? "–" : hex.substring(0, Math.min(8, hex.length()));
  }
}
