package hotline.node.watch.feed;

import hotline.node.base.Micros;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the timestamps that loggers and databases write. One without a zone is taken as UTC. */
final class LoggedTime {
  private static final Pattern CLOCK_TIME =
      Pattern.compile(
          "(?:(\\d{4}[-/]\\d\\d[-/]\\d\\d)[T ,_])?(\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d{1,9})?) ?([-+]\\d\\d:?\\d\\d)?");

  /**
   * Matches the seconds, milliseconds, microseconds or nanoseconds since 1970. Any other number of
   * digits means something else, as in {@code 20231114221320}.
   */
  private static final Pattern EPOCH_TIME =
      Pattern.compile("(?<![\\d.])(\\d{10})(?=(?:\\d{3}){0,3}(?!\\d))[.,]?(\\d{0,6})");

  /** Matches a number with an exponent, as in {@code 1.78E9}, which databases print exactly. */
  private static final Pattern SCIENTIFIC =
      Pattern.compile("(?<![\\w.])\\d[.,]\\d{1,20}[eE]\\+?\\d\\d?(?!\\w)");

  /** Matches a number that a spreadsheet has rounded, and that can be wrong by hours. */
  private static final Pattern ROUNDED = Pattern.compile("\\d[.,]\\d{1,6}[eE]\\+\\d+");

  private LoggedTime() {}

  /** Returns the first time in a text in µs since 1970 UTC, or 0 if there is none. */
  static long findUs(String text) {
    Matcher epoch =
        EPOCH_TIME.matcher(SCIENTIFIC.matcher(text).replaceFirst(each -> toPlain(each.group())));
    if (epoch.find()) {
      return Long.parseLong(epoch.group(1) + (epoch.group(2) + "000000").substring(0, 6));
    }
    Matcher clock = CLOCK_TIME.matcher(text);
    if (!clock.find()) {
      return 0;
    }
    try {
      LocalTime time = LocalTime.parse(clock.group(2).replace(',', '.'));
      if (clock.group(1) == null) {
        return RecordedInput.UNDATED_ORIGIN_US + time.toNanoOfDay() / 1_000;
      }
      ZoneOffset zone = clock.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(clock.group(3));
      return Math.max(
          0,
          Micros.fromInstant(
              LocalDate.parse(clock.group(1).replace('/', '-')).atTime(time).toInstant(zone)));
    } catch (DateTimeException _) {
      return 0;
    }
  }

  private static String toPlain(String number) {
    return ROUNDED.matcher(number).matches()
        ? ""
        : new BigDecimal(number.replace(',', '.')).toPlainString();
  }
}
