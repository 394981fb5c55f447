package hotline.airspace.typed;

import static hotline.airspace.typed.TypedDuration.DAY_US;
import static hotline.airspace.typed.TypedDuration.SECOND_US;

import hotline.airspace.TimeInterval;
import hotline.text.BadInput;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats times, in µs since 1970 UTC. The input is a date with a time of day, a time of
 * day alone, or an offset from now. A time without a zone is UTC. docs/reference/input.md lists the
 * forms.
 */
public final class TypedTime {
  private static final Pattern DATE_TIME_GROUP_PATTERN =
      Pattern.compile("^(\\d{2}) ?(\\d{4}) ?Z ?([A-Z]{3}) ?(?:20)?(\\d{2})$");

  /**
   * Matches the YYMMDDhhmm time of a NOTAM. Ten digits that begin with 1 are excluded, because they
   * could be seconds since 1970.
   */
  private static final Pattern NOTAM_TIME_PATTERN =
      Pattern.compile("^(?:20(\\d{6})|([2-9]\\d{5}))(\\d{4})(?!\\d)");

  private static final Pattern TIME_OF_DAY_PATTERN =
      Pattern.compile(
          "[ ,]*(?<t>T|AT )?(?<h>\\d{2}|\\d(?=[:.H]))(?<mark>[:.H]?)(?<m>\\d{2})"
              + "(?:(?<colon>:?)(?<s>\\d{2})(?:[.,](?<f>\\d{1,9}))?)? ?(?<half>[AP]M)?"
              + " ?(?<zone>Z|UTC|GMT|ZULU)? ?(?<offset>[-+](?:\\d{1,2}|\\d{2}:?\\d{2}))?[ ,]*");
  private static final Pattern FUTURE_OFFSET_PATTERN =
      Pattern.compile("(?:NOW ?)?\\+ ?(.+)|(?:IN|ЧЕРЕЗ|بعد) (.+)");
  private static final Pattern PAST_OFFSET_PATTERN =
      Pattern.compile("(?:NOW ?)?- ?(.+)|(.+) (?:AGO|НАЗАД)");
  private static final Set<String> WORDS_FOR_NOW = Set.of("NOW", "СЕЙЧАС", "ŞIMDI", "الآن");

  private TypedTime() {}

  /** Parses a time. A time without a date is its occurrence nearest to {@code nowUs}. */
  public static Typed<Long> read(String text, long nowUs) {
    return Typed.of(() -> InputReader.at(nowUs).nearestUs(text));
  }

  /** Parses a time. A time without a date is its first occurrence at or after {@code fromUs}. */
  public static Typed<Long> readFrom(String text, long fromUs) {
    return Typed.of(() -> parseEpochUs(text, fromUs, fromUs));
  }

  /**
   * Parses a time. A time without a date is its first occurrence at or after {@code earliestUs}.
   */
  static long parseEpochUs(String text, long nowUs, long earliestUs) {
    String plain = TextNormaliser.normaliseValue(text);
    Matcher ahead = FUTURE_OFFSET_PATTERN.matcher(plain);
    Matcher back = PAST_OFFSET_PATTERN.matcher(plain);
    if (WORDS_FOR_NOW.contains(plain)) {
      return nowUs;
    }
    if (ahead.matches()) {
      return requireInRange(nowUs + parseOffsetUs(ahead));
    }
    if (back.matches()) {
      return requireInRange(nowUs - parseOffsetUs(back));
    }
    plain = DATE_TIME_GROUP_PATTERN.matcher(plain).replaceFirst("$1 $3 20$4 $2");
    plain = NOTAM_TIME_PATTERN.matcher(plain).replaceFirst("20$1$2 $3");
    try {
      var date = TypedDate.find(plain, LocalDate.ofEpochDay(Math.floorDiv(nowUs, DAY_US)));
      return requireInRange(
          date.isPresent()
              ? date.get().day().toEpochDay() * DAY_US
                  + parseTimeOfDayUs(date.get().remainingText(), true)
              : earliestUs + Math.floorMod(parseTimeOfDayUs(plain, false) - earliestUs, DAY_US));
    } catch (DateTimeException e) {
      throw new BadInput("input.time");
    }
  }

  /**
   * Parses a UTC time of day, up to 24:00, into seconds. Returns empty for any other text,
   * including a time with an offset.
   */
  public static OptionalInt secondOfDay(String text) {
    try {
      String plain = TextNormaliser.normaliseValue(text);
      long us = parseTimeOfDayUs(plain, false);
      return plain.matches(".*[-+].*") || us % SECOND_US != 0
          ? OptionalInt.empty()
          : OptionalInt.of((int) (us / SECOND_US));
    } catch (BadInput | DateTimeException e) {
      return OptionalInt.empty();
    }
  }

  /**
   * Parses a relative time. A bare number after a sign means minutes; +0100 is rejected, because it
   * could be a zone or an hour.
   */
  private static long parseOffsetUs(Matcher relative) {
    String signed = relative.group(1);
    return signed == null
        ? TypedDuration.us(relative.group(2))
        : TypedDuration.us(signed.matches("\\d{1,3}") ? signed + " MIN" : signed);
  }

  /**
   * Parses a time of day into µs since midnight UTC. A zone offset can move the result into another
   * day.
   */
  private static long parseTimeOfDayUs(String text, boolean hasDate) {
    Matcher clock = TIME_OF_DAY_PATTERN.matcher(text);
    // Without a date, text such as 23.12 is rejected, because it could itself be a date.
    if (!clock.matches() || (!hasDate && text.matches("\\d+\\.(0[1-9]|1[0-2])"))) {
      throw new BadInput("input.time");
    }
    // Text such as 221402Z is ambiguous: it could be a day and a time, or a time with seconds.
    if ("".equals(clock.group("colon")) && !(hasDate && clock.group("mark").isEmpty())) {
      throw new BadInput("input.time");
    }
    int hour = parseIntOrZero(clock.group("h"));
    if (clock.group("half") != null) {
      if (hour < 1 || hour > 12) {
        throw new BadInput("input.time");
      }
      hour = hour % 12 + (clock.group("half").equals("PM") ? 12 : 0);
    }
    int seconds =
        LocalTime.of(0, parseIntOrZero(clock.group("m")), parseIntOrZero(clock.group("s")))
            .toSecondOfDay();
    String fraction = Objects.requireNonNullElse(clock.group("f"), "") + "000000";
    long us = (hour * 3_600L + seconds) * SECOND_US + parseIntOrZero(fraction.substring(0, 6));
    if (us > DAY_US) {
      throw new BadInput("input.time");
    }
    return us - zoneOffsetSeconds(clock, hasDate) * SECOND_US;
  }

  private static int zoneOffsetSeconds(Matcher clock, boolean hasDate) {
    String offset = clock.group("offset");
    if (offset == null) {
      return 0;
    }
    // An offset can be ambiguous: 10:00-11:00 could be an interval, and 10:00 +15 could mean 15
    // minutes later.
    boolean iso = hasDate && ("T".equals(clock.group("t")) || clock.group("s") != null);
    String zone = clock.group("zone");
    boolean unambiguous =
        zone == null ? iso || offset.matches("\\+(00|.{4,5})") : !zone.startsWith("Z");
    if (!unambiguous) {
      throw new BadInput("input.time");
    }
    return ZoneOffset.of(offset).getTotalSeconds();
  }

  static long requireInRange(long us) {
    if (us < 0 || us > TimeInterval.MAX_US) {
      throw new BadInput("input.time-range");
    }
    return us;
  }

  private static int parseIntOrZero(@Nullable String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  /** Formats a time so that it parses back to exactly the same value. */
  public static String write(long us) {
    return Instant.ofEpochSecond(
            Math.floorDiv(us, SECOND_US), Math.floorMod(us, SECOND_US) * 1_000L)
        .toString();
  }
}
