package hotline.text;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reduces the text of cells to a form in which spellings can be compared. */
public final class Words {
  private static final String VARIANTS = "ıةى–—−‑’′´”″º˚";
  private static final String REPLACEMENTS = "iهي----'''\"\"°°";
  private static final Pattern CAMEL_CASE_PATTERN = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
  private static final Pattern WORD_PATTERN = Pattern.compile("\\p{L}+|\\d+|''|[°'\"#№]");
  private static final Pattern NAME_WITH_DIGITS_PATTERN =
      Pattern.compile("(?<=utc|gmt) ?[-+] ?[\\d:.]+|(?<=\\bw|wgs)[- ]?84|(?<=\\p{L})'(?=\\p{L})");

  private Words() {}

  /** Returns a text in lower case, without accents, and with ASCII digits and punctuation. */
  public static String fold(String text) {
    String lower = Normalizer.normalize(text.toLowerCase(Locale.ROOT), Normalizer.Form.NFD);
    StringBuilder folded = new StringBuilder(lower.length());
    for (int i = 0; i < lower.length(); i++) {
      char c = lower.charAt(i);
      int type = Character.getType(c);
      int variant = c < 0x80 ? -1 : VARIANTS.indexOf(c);
      if (variant >= 0) {
        folded.append(REPLACEMENTS.charAt(variant));
      } else if (Character.isDigit(c)) {
        folded.append(Character.digit(c, 10));
      } else if (Character.isWhitespace(c)) {
        folded.append(folded.isEmpty() || folded.charAt(folded.length() - 1) == ' ' ? "" : " ");
      } else if (type != Character.NON_SPACING_MARK && type != Character.FORMAT && c != 'ـ') {
        folded.append(c);
      }
    }
    return folded.toString().stripTrailing();
  }

  /**
   * Returns the folded words, numbers and signs of a text. UTC offsets and the Arabic article are
   * omitted.
   */
  public static List<String> split(String text) {
    String folded = fold(CAMEL_CASE_PATTERN.matcher(text).replaceAll(" "));
    return WORD_PATTERN
        .matcher(NAME_WITH_DIGITS_PATTERN.matcher(folded).replaceAll(""))
        .results()
        .map(MatchResult::group)
        .map(word -> word.length() > 3 && word.startsWith("ال") ? word.substring(2) : word)
        .toList();
  }
}
