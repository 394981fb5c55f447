package hotline.alarms;

import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.text.Sentence;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts written levels into the words of a radio call. */
public final class SpokenLevels {
  private static final Pattern HEIGHT =
      Pattern.compile("(?i)FL ?0*(\\d+)|(-?[\\d.,]+) ?(ft|m) (AMSL|AGL|STD|W84)|(GND|UNL)");

  private static final double METRES_PER_FOOT = 0.3048;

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

  /** Works like {@link #of}, for a level that bounds others, as in "from flight level 260". */
  public static Sentence asLimit(String level) {
    Sentence words = of(level);
    return switch (words.key()) {
      case "say.height.level" -> Sentence.of("say.limit.level", words.values().getFirst());
      case "say.height.gnd" -> Sentence.of("say.limit.gnd");
      case "say.height.unl" -> Sentence.of("say.limit.unl");
      default -> words;
    };
  }

  /** Returns a flight level or an altitude in feet, as in the standard atmosphere. */
  public static Optional<Double> nominalFeetOf(String level) {
    Matcher height = HEIGHT.matcher(level.strip());
    if (!height.matches()) {
      return Optional.empty();
    }
    if (height.group(1) != null) {
      return Optional.of(100 * Double.parseDouble(height.group(1)));
    }
    return "AMSL".equalsIgnoreCase(height.group(4)) && height.group(2).matches("\\d+")
        ? Optional.of(
            Double.parseDouble(height.group(2))
                / (height.group(3).equalsIgnoreCase("m") ? METRES_PER_FOOT : 1))
        : Optional.empty();
  }

  /** Returns whether a phrase has an altitude, which a pilot can fly only with the QNH. */
  public static boolean needsQnh(Sentence phrase) {
    return phrase.key().equals("say.height.amsl")
        || phrase.values().stream().anyMatch(it -> it instanceof Sentence part && needsQnh(part));
  }

  /** Returns the instruction to stay out of a keep-out's area and levels. */
  public static Sentence stayClearOf(KeepOutLabel label) {
    String[] levels = label.levels().split("–", 2);
    return Sentence.of("say.keep-out", label.where(), of(levels[0]), of(levels[levels.length - 1]));
  }
}
