package hotline.api.input;

import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDuration;
import hotline.airspace.typed.TypedTime;
import hotline.text.BadInput;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The two limits of a keep-out's levels or period, without words such as "below" and "until". A
 * limit that was not given is empty.
 */
public record KeepOutLimits(String from, String to) {
  /** The end of a period that lasts until the keep-out is lifted. */
  public static final String NO_END = "lifted";

  private static final Pattern BELOW_PATTERN =
      Pattern.compile(
          "(?iu)^(?:(?:at or )?(?:below|blw)|under|up to|ниже|до|تحت|حتى) | (?:(?:and|or) (?:below|blw)|altı)$");
  private static final Pattern ABOVE_PATTERN =
      Pattern.compile(
          "(?iu)^(?:(?:at or )?(?:above|abv)|выше|فوق) | (?:(?:and|or) (?:above|abv)|üstü)$");
  private static final Pattern UNTIL_PATTERN =
      Pattern.compile("(?iu)^(?:(?:until|till?|to|до|إلى|حتى) |(?=(?:for|на|لمدة) ))");
  private static final Pattern NO_END_PATTERN =
      Pattern.compile(
          "(?iu)(?:it is )?lifted|further (?:notice|advice)|UFN|PERM|отмены|kaldırılana kadar|الرفع");
  private static final Pattern SCHEDULE_PATTERN =
      Pattern.compile("(?i)\\b(?:daily|dly|every|mon-fri|sr-ss)\\b");

  /** Reads levels. If only one is given, "below" or "above" decides which limit it is. */
  public static KeepOutLimits ofLevels(@Nullable String floor, @Nullable String ceiling) {
    String low = tidy(floor);
    String high = tidy(ceiling);
    if (high.isEmpty() && BELOW_PATTERN.matcher(low).find()) {
      return new KeepOutLimits("GND", without(BELOW_PATTERN, low));
    }
    return new KeepOutLimits(
        without(ABOVE_PATTERN, low),
        high.isEmpty() && ABOVE_PATTERN.matcher(low).find() ? "UNL" : without(BELOW_PATTERN, high));
  }

  /** Reads a period. A single value is its end if it is a duration or begins with "until". */
  public static KeepOutLimits ofPeriod(@Nullable String start, @Nullable String end) {
    String from = tidy(start).replaceFirst("(?i)^(?:from|starts) ", "");
    String to = tidy(end);
    if (SCHEDULE_PATTERN.matcher(from + " " + to).find()) {
      throw new BadInput("keep-out.refused.schedule");
    }
    return to.isEmpty() && (UNTIL_PATTERN.matcher(from).find() || !readEnd(from).equals(from))
        ? new KeepOutLimits("", readEnd(from))
        : new KeepOutLimits(from, readEnd(to));
  }

  private static String readEnd(String text) {
    String end = without(UNTIL_PATTERN, text);
    if (NO_END_PATTERN.matcher(end).matches()) {
      return NO_END;
    }
    // "14h30" is a time of day, and "until 14 h" is no duration.
    boolean isDuration =
        Typed.of(() -> TypedDuration.us(text)).asOptional().isPresent()
            && TypedTime.readFrom(text, 0).asOptional().isEmpty();
    return isDuration ? "for " + text : end;
  }

  public boolean isEmpty() {
    return from.isEmpty() && to.isEmpty();
  }

  private static String without(Pattern words, String text) {
    return words.matcher(text).replaceFirst("");
  }

  private static String tidy(@Nullable String text) {
    return Objects.toString(text, "").replaceAll("[\\s\\h]+", " ").strip();
  }
}
