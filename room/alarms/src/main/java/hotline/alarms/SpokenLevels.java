package hotline.alarms;

import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.text.Sentence;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts written levels into the words of a radio call. */
public final class SpokenLevels {
  private static final Pattern HEIGHT =
      Pattern.compile("(?i)FL ?0*(\\d+)|(-?[\\d.,]+) ?(ft|m) (AMSL|AGL|STD|W84)|(GND|UNL)");

  private SpokenLevels() {}

  /**
   * Returns a level such as {@code FL150} in words. One that is not understood is left as it is.
   */
  public static Sentence of(String level) {
    Matcher height = HEIGHT.matcher(level.strip());
    if (!height.matches()) {
      return Sentence.verbatim(level);
    }
    if (height.group(1) != null) {
      return Sentence.of("say.height.level", height.group(1));
    }
    return height.group(5) != null
        ? Sentence.displayNameOf("say.height", height.group(5))
        : Sentence.of(
            "say.height." + height.group(4).toLowerCase(Locale.ROOT),
            Sentence.of(
                height.group(3).equalsIgnoreCase("m") ? "say.metres" : "say.feet",
                height.group(2)));
  }

  /** Returns the instruction to stay out of a keep-out's area and levels. */
  public static Sentence stayClearOf(KeepOutLabel label) {
    String[] levels = label.levels().split("–", 2);
    return Sentence.of("say.keep-out", label.where(), of(levels[0]), of(levels[levels.length - 1]));
  }
}
