package hotline.line.base;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/** Formats UTC times for messages. */
public final class UtcText {
  private static final DateTimeFormatter FORM =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

  private UtcText() {}

  /** Formats a time in UTC, truncated to seconds, such as {@code 2026-11-22 19:04:05Z}. */
  public static String of(long timeUs) {
    return FORM.format(instant(timeUs));
  }

  /** Converts microseconds since 1970 UTC to an instant, for use as a message argument. */
  public static Instant instant(long timeUs) {
    return Instant.EPOCH.plus(timeUs, ChronoUnit.MICROS);
  }
}
