package hotline.text;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the words with which an imported file declares a flight exact or broad, in English,
 * Russian, Turkish and Arabic. The patterns match texts in lower case and without accents.
 */
public final class DisclosureWords {
  private static final String BROAD_REGEX =
      "broad(?:ly)?|обобщен\\p{L}{0,5}|genis(?:tir|ce)?|(?:ال)?عامه";
  private static final String EXACT_REGEX = "exact(?:ly)?|точн(?:ыи|ая|ое|ые)|kesin|(?:ال)?دقيقه?";

  /** The Arabic masculine form also means "year", so it counts only as a whole value. */
  private static final Pattern BROAD_PATTERN = Pattern.compile(BROAD_REGEX + "|عام");

  private static final Pattern EXACT_PATTERN = Pattern.compile(EXACT_REGEX);
  private static final Pattern BROAD_MENTION_PATTERN =
      Pattern.compile(
          "(?<!\\p{L})(?:"
              + BROAD_REGEX
              + "|(?:not|non|never|in|не|غير)[- ]?(?:"
              + EXACT_REGEX
              + ")|kesin degil)(?!\\p{L})|^عام$");
  private static final Pattern NAME_PATTERN =
      Pattern.compile(
          "(?:disclosure|раскрытие|ifsa|(?:ال)?(?:كشف|افصاح))(?: ?(?:level|mode|type))?"
              + "|(?:%1$s) (?:or |или |veya |او )?(?:%2$s)|(?:%2$s) (?:or |или |veya |او )?(?:%1$s)"
                  .formatted(EXACT_REGEX, BROAD_REGEX));
  private static final Pattern DENIAL_PATTERN =
      Pattern.compile("no?|false|0|нет|ложь|hayir|yanlis|لا");
  private static final Pattern MARK_PATTERN = Pattern.compile("[\\p{Mn}\\p{Cf}ـ]");
  private static final Pattern SEPARATOR_PATTERN = Pattern.compile("[^\\p{L}\\p{N}]++");

  private DisclosureWords() {}

  /** Returns true if a whole value means "broad", false if it means "exact", and otherwise null. */
  public static @Nullable Boolean isBroad(String value) {
    String words = fold(value);
    if (BROAD_PATTERN.matcher(words).matches()) {
      return true;
    }
    return EXACT_PATTERN.matcher(words).matches() ? false : null;
  }

  /** Returns whether a heading or the name of a property announces the choice. */
  public static boolean namesChoice(String name) {
    return NAME_PATTERN.matcher(fold(name.replaceFirst("\\(.*", ""))).matches();
  }

  /** Returns whether a text contains the word "broad", or says "not exact". */
  public static boolean mentionsBroad(String text) {
    return BROAD_MENTION_PATTERN.matcher(fold(text)).find();
  }

  /**
   * Returns whether a named value may ask for a broad flight. Besides a value that mentions it,
   * this includes "yes" under the name "Broad", and "no" under the name "Exact".
   */
  public static boolean mayAskForBroad(String name, String value) {
    if (value.isBlank()) {
      return false;
    }
    return DENIAL_PATTERN.matcher(fold(value)).matches()
        ? Boolean.FALSE.equals(isBroad(name))
        : mentionsBroad(value) || (mentionsBroad(name) && isBroad(value) == null);
  }

  /** Returns the words of a text in lower case and without accents, separated by single spaces. */
  private static String fold(String text) {
    String decomposed = Normalizer.normalize(text.toLowerCase(Locale.ROOT), Normalizer.Form.NFKD);
    String plain =
        MARK_PATTERN.matcher(decomposed).replaceAll("").replace('ı', 'i').replace('ة', 'ه');
    return SEPARATOR_PATTERN.matcher(plain).replaceAll(" ").strip();
  }
}
