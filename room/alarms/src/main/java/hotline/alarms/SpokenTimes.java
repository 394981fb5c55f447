package hotline.alarms;

import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Puts times into the four digits of a radio call. */
public final class SpokenTimes {
  private static final DateTimeFormatter DIGITS =
      DateTimeFormatter.ofPattern("HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** A pilot takes a time without a date for the nearest one. */
  private static final Duration UNAMBIGUOUS_MAX = Duration.ofHours(12);

  private SpokenTimes() {}

  /** Returns the minute that begins at or before a time. */
  public static TitleNames.Identifier minuteOf(Instant at) {
    return new TitleNames.Identifier(DIGITS.format(at));
  }

  /** Works like {@link #minuteOf}, and adds the date of a time that is far from the present. */
  public static Object of(Instant at, Instant now) {
    return Duration.between(now, at).abs().compareTo(UNAMBIGUOUS_MAX) < 0
        ? minuteOf(at)
        : Sentence.of(
            "say.time.date",
            minuteOf(at),
            new TitleNames.Identifier(LocalDate.ofInstant(at, ZoneOffset.UTC).toString()));
  }
}
