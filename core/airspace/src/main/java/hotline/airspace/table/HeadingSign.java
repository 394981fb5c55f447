package hotline.airspace.table;

import hotline.text.Words;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a heading says about the sign of a coordinate whose cell has none.
 *
 * <p>The letters of the hemispheres also occur in datums, formats and names, and a wrong guess
 * mirrors every position of a file. A hemisphere therefore counts only if it is unmistakable.
 */
enum HeadingSign {
  /** A number without a sign lies in the north or the east. */
  USUAL,
  /** All values lie in the south or the west, as under "Lat (°S)". */
  NEGATIVE,
  /** The heading says that the south or the west is positive. */
  REVERSED,
  /** The heading has a letter or a word that may or may not mean the south or the west. */
  UNCLEAR;

  private static final int LENGTH_MAX = 500;
  private static final Pattern CAMEL_CASE = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");

  /** Matches a datum that agrees with WGS 84, and the hyphens that join it to its neighbours. */
  private static final Pattern DATUM =
      Pattern.compile(
          "(?:- ?)?(?<!\\p{L})(?:(?:w|wgs|вгс)[-_ ]?(?:19)?84|epsg[-_: ]*4326|etrs[-_ ]?89)(?!\\d)"
              + "(?: - |-(?=\\p{L}{2}))?");

  /** Matches a format, such as DDMMSS.S, D°M'S" or the Russian ГГММСС.С. */
  private static final Pattern FORMAT =
      Pattern.compile(
          "(?<!\\p{L})(?:h?<d>{1,3}(?:[.,]<d>+|~<m>+(?:[.,]<m>+)?(?:<seconds>)?)|ss[.,]s+)(?!\\p{L})"
              // A single S after "MM" and a space may be the hemisphere.
              .replace(
                  "<seconds>",
                  "(?:~<s>{2,}|<s>|~<s>(?=[.,]<s>|\"|'')|(?<!<m><m>)~<s>)(?:[.,]<s>+)?")
              .replace("<d>", "[dг]")
              .replace("<m>", "[mм]")
              .replace("<s>", "[sс]")
              .replace("~", "[ .,:/_°'-]{0,2}"));

  static final Pattern REVERSAL =
      Pattern.compile(
          "(\\+|positive)[ =]*(s|w|south|west)\\b|\\b(s|w|south|west)(\\+| (is )?positive)");

  /** Matches a remark on the sign, as in "Lon (-W)" or "Lon (negative = west)". */
  private static final Pattern REMARK =
      Pattern.compile(
          "(?<![\\p{L}\\d])-\\p{L}|(?<=\\p{L})-(?![\\p{L}\\d])|-\\W{0,2}(=|for)|[=:]\\W{0,2}-"
              + "|(?<!\\p{L})(neg(ative)?|minus)(?!\\p{L})|отриц");

  /** Matches a dash that is not a hyphen within a word, and so could be a minus sign. */
  private static final Pattern DASH = Pattern.compile("(?<!\\p{L})-");

  /** Matches a word in brackets, a word after the unit, or a Russian abbreviation. */
  private static final Pattern SET_APART =
      Pattern.compile(
          "(?<=[(\\[])\\p{L}+(?=[ ,;]*[)\\]])|(?<=° ?|\\bdeg |\\bdegrees )\\p{L}+(?![\\p{L}\\d])"
              + "|(?<!\\p{L})(?:ю\\.? ?ш|з\\.? ?д)(?!\\p{L})");

  /** In other languages than Turkish, these letters distinguish points or mean degrees. */
  private static final Set<String> TURKISH_LETTERS = Set.of("k", "g", "d", "b");

  /**
   * Reads the heading of a coordinate.
   *
   * @param otherHeading the heading of the other coordinate. A word that both have, as in "West
   *     latitude" and "West longitude", may name the place
   */
  static HeadingSign of(Axis axis, String heading, String otherHeading) {
    if (Math.max(heading.length(), otherHeading.length()) > LENGTH_MAX) {
      return UNCLEAR;
    }
    String text = withoutDatumAndFormat(heading);
    if (REVERSAL.matcher(text).find()) {
      return REVERSED;
    }
    List<String> words =
        Words.split(text).stream()
            .filter(it -> !it.equals("°") && !it.equals("or"))
            .filter(it ->
                !TURKISH_LETTERS.contains(it) || text.contains("enlem") || text.contains("boylam"))
            .toList();
    List<String> negative = words.stream().filter(it -> axis.signOf(it) < 0).toList();
    if (negative.isEmpty() || REMARK.matcher(text).find() || offersBoth(axis, words)) {
      return USUAL;
    }
    boolean isContradicted =
        words.stream().anyMatch(it -> axis.signOf(it) > 0)
            || DASH.matcher(text).find()
            || Words.split(withoutDatumAndFormat(otherHeading)).containsAll(negative);
    boolean isSetApart =
        SET_APART.matcher(text).results().anyMatch(it -> axis.signOf(Axis.toWord(it.group())) < 0);
    // Beside an unknown word, as in "West gate", a hemisphere may be a part of a name.
    boolean isSpelledOut =
        negative.stream().anyMatch(it -> it.length() > 1)
            && new CoordinateHeading(text).isUnderstood();
    return !isContradicted && (isSetApart || isSpelledOut) ? NEGATIVE : UNCLEAR;
  }

  private static String withoutDatumAndFormat(String heading) {
    String folded = Words.fold(CAMEL_CASE.matcher(heading).replaceAll(" "));
    return FORMAT.matcher(DATUM.matcher(folded).replaceAll(" ")).replaceAll(" ");
  }

  /** Returns whether the two hemispheres follow each other, as in "N/S". */
  private static boolean offersBoth(Axis axis, List<String> words) {
    for (int i = 1; i < words.size(); i++) {
      if (axis.signOf(words.get(i - 1)) * axis.signOf(words.get(i)) < 0) {
        return true;
      }
    }
    return false;
  }
}
