package hotline.line.base;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/** Formats UTC times for messages. */
public final class UtcText {
  private static final DateTimeFormatter UTC_SECONDS_FORMATTER =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

  private UtcText() {}

  /** Formats a time in UTC, truncated to seconds, such as {@code 2026-11-22 19:04:05Z}. */
  public static String format(long timeUs) {
    return UTC_SECONDS_FORMATTER.format(toInstant(timeUs));
  }

  /** Converts microseconds since 1970 UTC to an instant, for use as a message argument. */
  public static Instant toInstant(long timeUs) {
    return Instant.EPOCH.plus(timeUs, ChronoUnit.MICROS);
  }
}
