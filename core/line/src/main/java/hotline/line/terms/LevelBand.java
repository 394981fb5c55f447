package hotline.line.terms;

import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A range of flight levels in a {@link LevelAllocation}. Both limits belong to it.
 *
 * @param lowest the lowest flight level, in hundreds of feet
 * @param highest the highest flight level, which may be the same
 */
public record LevelBand(int lowest, int highest) {
  /** The highest flight level that three digits can express. */
  public static final int LEVEL_MAX = 999;

  private static final long FEET_PER_LEVEL = 100;

  private static final Pattern TYPED =
      Pattern.compile(
          "\\G[ ,;]*FL ?([0-9]{1,3})(?: ?(?:[-–—]|TO) ?(?:FL ?)?([0-9]{1,3}))?(?=[ ,;]|$)");

  public LevelBand {
    if (lowest < 0 || lowest > highest || highest > LEVEL_MAX) {
      throw new BadInput("levels.error.band", "FL" + lowest + "-" + highest);
    }
  }

  /** Returns the same levels as ascending bands that do not overlap. */
  public static List<LevelBand> merged(Collection<LevelBand> bands) {
    List<LevelBand> merged = new ArrayList<>();
    for (LevelBand next :
        bands.stream().sorted(Comparator.comparingInt(LevelBand::lowest)).toList()) {
      if (!merged.isEmpty() && next.lowest <= merged.getLast().highest) {
        LevelBand last = merged.removeLast();
        merged.add(new LevelBand(last.lowest, Math.max(last.highest, next.highest)));
      } else {
        merged.add(next);
      }
    }
    return List.copyOf(merged);
  }

  /** Parses what a user has entered, such as {@code FL300-310, FL360 to FL370}. */
  public static List<LevelBand> parseAll(String text) {
    String plain = text.strip().toUpperCase(Locale.ROOT);
    Matcher typed = TYPED.matcher(plain);
    List<LevelBand> bands = new ArrayList<>();
    int end = 0;
    for (; typed.find(); end = typed.end()) {
      int lowest = Integer.parseInt(typed.group(1));
      bands.add(
          new LevelBand(
              lowest, typed.group(2) == null ? lowest : Integer.parseInt(typed.group(2))));
    }
    if (bands.isEmpty() || end < plain.length()) {
      throw new BadInput("levels.error.band", text);
    }
    return merged(bands);
  }

  /** Formats bands as {@code FL300-310 FL360}. */
  public static String format(List<LevelBand> bands) {
    return bands.stream().map(LevelBand::toString).collect(Collectors.joining(" "));
  }

  public long floorFt() {
    return lowest * FEET_PER_LEVEL;
  }

  public long ceilingFt() {
    return highest * FEET_PER_LEVEL;
  }

  /** Returns how far a pressure altitude is above or below this band, or 0 if it is inside. */
  public long distanceFt(long pressureFt) {
    return Math.max(0, Math.max(floorFt() - pressureFt, pressureFt - ceilingFt()));
  }

  /** Returns the band as {@code FL300-310}, or as {@code FL300} if it has a single level. */
  @Override
  public String toString() {
    return String.format(Locale.ROOT, "FL%03d", lowest)
        + (lowest == highest ? "" : String.format(Locale.ROOT, "-%03d", highest));
  }
}
