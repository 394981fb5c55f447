package hotline.console.page;

import static hotline.console.page.Html.text;

import hotline.node.api.Distances;
import hotline.node.api.Views;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How times, ages, distances and names are written: UTC with its Z, ages with their sign, every
 * number with its unit, and all of it left to right whatever the language round it.
 */
public final class Format {
  private static final DateTimeFormatter CLOCK = format("HH:mm:ss'Z'");
  private static final DateTimeFormatter MINUTE = format("HH:mm'Z'");
  private static final DateTimeFormatter BARE = format("HH:mm:ss");

  /** Within half a year a day and its month are of one year only. */
  private static final Duration HALF_A_YEAR = Duration.ofDays(182);

  private Format() {}

  private static DateTimeFormatter format(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC);
  }

  /** {@code 14:02:07Z}, with the day if it is not the one of {@code now}. */
  public static Html time(Instant at, Instant now) {
    return timeElement(at, sameDay(at, now) ? CLOCK.format(at) : onDay(at, now));
  }

  /** {@code 21 Nov 21:17:31Z}: to the second on any day, for past events. */
  public static Html second(Instant at, Instant now) {
    return timeElement(
        at, sameDay(at, now) ? CLOCK.format(at) : dayAndMonth(at) + " " + CLOCK.format(at));
  }

  /** {@code 14:02Z}, with the day if it is not the one of {@code now}. */
  public static String minute(Instant at, Instant now) {
    return sameDay(at, now) ? MINUTE.format(at) : onDay(at, now);
  }

  private static String onDay(Instant at, Instant now) {
    boolean near = Duration.between(at, now).abs().compareTo(HALF_A_YEAR) < 0;
    return (near ? dayAndMonth(at) : dayMonthAndYear(at)) + " " + MINUTE.format(at);
  }

  private static String dayAndMonth(Instant at) {
    return Texts.plain("format.day-month", day(at).getDayOfMonth(), month(at));
  }

  private static String dayMonthAndYear(Instant at) {
    return Texts.plain(
        "format.day-month-year", day(at).getDayOfMonth(), month(at), day(at).getYear());
  }

  private static String month(Instant at) {
    return Texts.language().columns("format.months").get(day(at).getMonth().getValue() - 1);
  }

  private static String withWeekday(Instant at, String date) {
    String weekday =
        Texts.language().columns("format.weekdays").get(day(at).getDayOfWeek().getValue() - 1);
    return Texts.plain("format.weekday-date", weekday, date);
  }

  /** {@code Wed 23 Dec 14:02Z}, with the year if it is far. */
  public static String weekdayTime(Instant at, Instant now) {
    return withWeekday(at, onDay(at, now));
  }

  /** {@code 14:02:07}, for the tracks. */
  static String bare(Instant at, Instant now) {
    return sameDay(at, now) ? BARE.format(at) : onDay(at, now);
  }

  public static String clock(Instant at) {
    return CLOCK.format(at);
  }

  public static String date(Instant at) {
    return withWeekday(at, dayMonthAndYear(at));
  }

  public static Html timeElement(Instant at, String shown) {
    return new Template(
        "inline/time", Map.of("at", at, "dir", textDirection(shown), "text", text(shown)));
  }

  /** {@code 14:20–14:50Z}. With days it may wrap: it can be wider than a telephone. */
  public static Html span(Instant start, Instant end, Instant now) {
    String text = range(minute(start, now), minute(end, now));
    return sameDay(start, now) && sameDay(end, now) ? ltr(text) : ltrLong(text);
  }

  /** {@code 14:20–14:50Z}, with the day once if both are on one day that is not today. */
  public static String interval(Instant from, Instant to, Instant now) {
    String end = sameDay(from, to) ? MINUTE.format(to) : minute(to, now);
    return range(minute(from, now), end);
  }

  /** Spaces keep the first time apart from the day of a right-to-left date. */
  private static String range(String start, String end) {
    return start.replaceFirst("Z$", "") + (TextDirection.hasRightToLeft(end) ? " – " : "–") + end;
  }

  private static boolean sameDay(Instant one, Instant other) {
    return day(one).equals(day(other));
  }

  private static java.time.LocalDate day(Instant at) {
    return ZonedDateTime.ofInstant(at, ZoneOffset.UTC).toLocalDate();
  }

  /** {@code 00:43}; from one hour up, words: {@code 3 h 38 min}. */
  public static String length(Duration length) {
    long seconds = Math.abs(length.toSeconds());
    if (seconds >= 86_400) {
      return Texts.plain("format.days", seconds / 86_400)
          + " "
          + Texts.plain("format.hours", seconds % 86_400 / 3_600);
    }
    if (seconds >= 3_600) {
      return Texts.plain("format.hours", seconds / 3_600)
          + " "
          + Texts.plain("format.minutes", seconds % 3_600 / 60);
    }
    return String.format(Locale.ROOT, "%02d:%02d", seconds / 60, seconds % 60);
  }

  /** Returns a short time in seconds, with one decimal and no unit. */
  public static String tenthsOfSeconds(long milliseconds) {
    return String.format(Locale.ROOT, "%.1f", milliseconds / 1e3);
  }

  /** {@code +00:43}: has waited; or {@code −04:17}: is left. */
  public static String waited(Instant since, Instant now) {
    return "+" + length(Duration.between(since, now));
  }

  public static String left(Instant until, Instant now) {
    return "−" + length(Duration.between(now, until));
  }

  /** When something starts, for a person: {@code in 7 min}, {@code running}. */
  public static String starts(Instant start, Instant end, Instant now) {
    if (!end.isAfter(now)) {
      return Texts.plain("format.over");
    }
    if (!start.isAfter(now)) {
      return Texts.plain("format.running");
    }
    long minutes = Duration.between(now, start).toMinutes();
    return Texts.plain(
        "format.in",
        minutes < 120
            ? Sentence.of("format.minutes", minutes)
            : length(Duration.between(now, start)));
  }

  /** Coordinates, levels, ids: never turned round by the language beside them. */
  public static Html ltr(CharSequence text) {
    return new Template(
        "inline/isolated", Map.of("text", content(text), "dir", textDirection(text)));
  }

  private static Html content(CharSequence text) {
    return text instanceof Sentence ? Texts.say(text) : TextDirection.html(text.toString());
  }

  private static String textDirection(CharSequence text) {
    return TextDirection.of(Texts.language().format(text));
  }

  /** The same where it may wrap. */
  public static Html ltrLong(CharSequence text) {
    return new Template(
        "inline/isolated",
        Map.of("text", content(text), "dir", textDirection(text), "css", "wrap-ok"));
  }

  /** A person's text: kept apart from its surroundings, in its own direction. */
  public static Html said(CharSequence text) {
    return text instanceof Sentence
        ? new Template("inline/sentence", Map.of("text", content(text)))
        : new Template(
            "inline/isolated",
            Map.of("text", text(text.toString()), "dir", "auto", "css", "wrap-ok said"));
  }

  /** A party's name as people write it. */
  public static String party(String name) {
    return name.isEmpty() ? "?" : name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
  }

  /**
   * A place as it is said over the line, by the nearest reference point of the terms where there is
   * one, and then its coordinates: two ways to the same place, to be read back against each other.
   */
  public static Html place(Views.Place place) {
    if (place.referencePoint() == null) {
      return ltr(place.text());
    }
    String at = position(place.latNanodegrees(), place.lngNanodegrees());
    return Html.all(byCompass(place), text(" ("), ltr(at), text(")"));
  }

  /** {@code 11.7 NM north-west of Zurich (320°)}; coordinates if the terms name no point. */
  public static Html byCompass(Views.Place place) {
    Long millidegrees = place.bearingMillidegrees();
    if (millidegrees == null || !place.text().key().equals("format.bearing-from")) {
      return ltr(place.text());
    }
    Object bearing = place.text().values().get(0);
    Object distance = place.text().values().get(1);
    Object point = place.text().values().get(2);
    String direction =
        Texts.language()
            .columns("format.directions")
            .get(Math.floorMod(Math.round(millidegrees / 45_000.0), 8));
    return Texts.text("format.direction-of", distance, direction, point, bearing);
  }

  /** {@code 47°30.0'N 008°20.0'E}, as the node writes positions. */
  public static String position(long latNanodegrees, long lngNanodegrees) {
    return minutes(latNanodegrees, 2, "N", "S") + " " + minutes(lngNanodegrees, 3, "E", "W");
  }

  /** {@code 008°20.0'E}: to a tenth of a minute. */
  private static String minutes(long nanodegrees, int digits, String plus, String minus) {
    long tenths = Math.round(Math.abs(nanodegrees) * 600 / 1e9);
    return String.format(
        Locale.ROOT,
        "%0" + digits + "d°%02d.%d'%s",
        tenths / 600,
        tenths / 10 % 60,
        tenths % 10,
        nanodegrees < 0 ? minus : plus);
  }

  /** How near two notices come, or that it is not known. */
  public static String closest(Views.Conflict conflict) {
    if (conflict.horizontalMm() == null || conflict.verticalFeet() == null) {
      return Texts.plain("format.closest-unknown");
    }
    return Texts.plain(
        "format.closest", Distances.apart(conflict.horizontalMm()), conflict.verticalFeet());
  }

  /** {@code 7a31c0de}: enough of a digest to compare on a screen; the whole stands in Record. */
  public static String brief(@Nullable String hex) {
    return hex == null ? "–" : hex.substring(0, Math.min(8, hex.length()));
  }
}
