package hotline.line.body;

import static hotline.record.cbor.Codec.small;
import static hotline.record.cbor.Key.key;

import hotline.airspace.TimeInterval;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.text.Sentence;

/**
 * A period that recurs every UTC day and may span midnight.
 *
 * @param fromS the start, in seconds of the day, from 0 to 86,399
 * @param toS the end, in seconds of the day, from 1 to {@value #DAY_S}; on the next day if less
 *     than {@code fromS}
 */
public record DailyHours(int fromS, int toS) {
  /** The number of seconds in a day, ignoring leap seconds. */
  public static final int DAY_S = 86_400;

  static final Codec<DailyHours> CODEC =
      RecordCodec.of(
              key(0, "fromS", small(0, DAY_S), DailyHours::fromS),
              key(1, "toS", small(0, DAY_S), DailyHours::toS),
              DailyHours::new)
          .inArray();

  private static final long SECOND_US = 1_000_000;
  private static final long DAY_US = DAY_S * SECOND_US;

  /** Checks that both times are within their ranges and differ from each other. */
  public DailyHours {
    if (fromS < 0 || fromS >= DAY_S || toS < 1 || toS > DAY_S || fromS == toS) {
      throw new IllegalArgumentException(
          "daily hours must start between 0 and 86399 seconds after midnight and end between 1 and 86400 seconds after midnight, and the two times must differ");
    }
  }

  /** Returns whether the period covers the whole day. */
  public boolean isAllDay() {
    return toS - fromS == DAY_S;
  }

  /**
   * Returns whether the interval lies entirely within one occurrence of this period, both ends
   * included.
   */
  public boolean contains(TimeInterval times) {
    if (isAllDay()) {
      return true;
    }
    long lengthUs = Math.floorMod(toS - fromS, DAY_S) * SECOND_US;
    long startOffsetUs = Math.floorMod(times.startUs() - fromS * SECOND_US, DAY_US);
    return times.endUs() - times.startUs() <= lengthUs - startOffsetUs;
  }

  /** Returns a description such as {@code 22:00 to 06:00 UTC}. */
  public Sentence describe() {
    return Sentence.of("coverage.daily", formatTimeOfDay(fromS), formatTimeOfDay(toS));
  }

  private static String formatTimeOfDay(int secondOfDay) {
    String minutes = "%02d:%02d".formatted(secondOfDay / 3600, secondOfDay / 60 % 60);
    return secondOfDay % 60 == 0 ? minutes : minutes + ":%02d".formatted(secondOfDay % 60);
  }
}
