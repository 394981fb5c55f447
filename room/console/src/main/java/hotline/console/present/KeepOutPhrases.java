package hotline.console.present;

import hotline.api.input.FieldReader;
import hotline.api.input.KeepOutLimits;
import hotline.api.view.KeepOutViews.KeepOutArea;
import hotline.api.view.Understood;
import hotline.console.page.Format;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Presents the period of a keep-out, and its summary. */
public final class KeepOutPhrases {
  private KeepOutPhrases() {}

  /** Returns the period in a form that can be typed back. */
  public static String exactPeriod(KeepOutArea area) {
    Instant end = area.end();
    return FieldReader.formatShortTime(area.start())
        + " until "
        + (end == null ? KeepOutLimits.NO_END : FieldReader.formatShortTime(end));
  }

  /** Returns the period, rounded outward to minutes, as in {@code now until 13:00Z}. */
  public static Sentence period(KeepOutArea area, Instant now) {
    return Sentence.join(" ", List.of(start(area.start(), area.end(), now), end(area.end(), now)));
  }

  /** Returns the first half of {@link #period}. */
  public static Sentence start(Instant start, @Nullable Instant end, Instant now) {
    boolean isCurrent = !start.isAfter(now) && (end == null || end.isAfter(now));
    return isCurrent
        ? Sentence.of("field.now")
        : Sentence.of(
            start.isAfter(now) ? "keep-out.starts" : "keep-out.from",
            Format.timeToTheMinute(start, now));
  }

  /** Returns the second half of {@link #period}. */
  public static Sentence end(@Nullable Instant end, Instant now) {
    return end == null
        ? Sentence.of("keep-out.until-lifted")
        : Sentence.of("keep-out.until", Format.timeToTheMinute(end.plusSeconds(59), now));
  }

  /**
   * Returns what replaces the period of a keep-out that has been lifted or replaced, or else null.
   */
  public static @Nullable Sentence ending(Understood meaning) {
    Instant lifted = meaning.lifted();
    if (lifted != null) {
      return Sentence.of("keep-out.lifted-at", lifted);
    }
    return meaning.replacedBy() == null ? null : Sentence.of("keep-out.replaced");
  }

  /**
   * Returns the keep-out of a message on one line. One that has ended says so instead of its
   * period.
   */
  public static Sentence inOneLine(Understood meaning, Instant now) {
    KeepOutArea area = Objects.requireNonNull(meaning.keepOut());
    Sentence ending = ending(meaning);
    return ending == null
        ? inOneLine(area, now)
        : Sentence.join(" · ", List.of(area.label().where(), area.label().levels(), ending));
  }

  /** Returns the area, levels and period on one line. */
  public static Sentence inOneLine(KeepOutArea area, Instant now) {
    return Sentence.join(
        " · ", List.of(area.label().where(), area.label().levels(), period(area, now)));
  }
}
