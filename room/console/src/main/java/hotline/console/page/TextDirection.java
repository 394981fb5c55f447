package hotline.console.page;

import java.text.Bidi;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps values readable in a right-to-left language. Without isolation, a browser would display
 * {@code 47.5 N 8.3 E} as {@code N 8.3 E 47.5}, and {@code +20} as {@code 20+}.
 */
final class TextDirection {
  private static final String LATIN_WORD_REGEX = "[+−-]?\\w(?:[\\w.:,/°'–+-]*[\\w°'])?";

  /** Matches a run of Latin words and numbers. */
  private static final Pattern LATIN_RUN_PATTERN =
      Pattern.compile(LATIN_WORD_REGEX + "(?: " + LATIN_WORD_REGEX + "){0,30}");

  private TextDirection() {}

  static boolean hasRightToLeft(String text) {
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length());
  }

  private static boolean isRenderedRightToLeft(String text) {
    return Texts.language().isRightToLeft() && hasRightToLeft(text);
  }

  /**
   * Returns {@code rtl} if both the page's language and some of the text are right-to-left, and
   * otherwise {@code ltr}.
   */
  static String dirAttributeFor(String text) {
    return isRenderedRightToLeft(text) ? "rtl" : "ltr";
  }

  /**
   * Renders the text, isolating each Latin run that contains a digit so that it stays left to
   * right.
   */
  static Html renderWithIsolatedRuns(String text) {
    if (!isRenderedRightToLeft(text)) {
      return Html.text(text);
    }
    List<Html> pieces = new ArrayList<>();
    int end = 0;
    for (Matcher latin = LATIN_RUN_PATTERN.matcher(text); latin.find(); ) {
      if (latin.group().chars().anyMatch(Character::isDigit)) {
        pieces.add(Html.text(text.substring(end, latin.start())));
        pieces.add(Format.isolateWrappableValue(latin.group()));
        end = latin.end();
      }
    }
    pieces.add(Html.text(text.substring(end)));
    return Html.concat(pieces);
  }

  /**
   * Writes the escaped text with Unicode isolate marks around Latin runs, for contexts that cannot
   * contain elements.
   */
  static void writeWithIsolateMarks(String text, StringBuilder out) {
    int end = 0;
    for (Matcher latin = LATIN_RUN_PATTERN.matcher(text); latin.find(); end = latin.end()) {
      Html.text(text.substring(end, latin.start())).appendTo(out);
      Html.text(latin.group()).appendTo(out.append('\u2066'));
      out.append('\u2069');
    }
    Html.text(text.substring(end)).appendTo(out);
  }
}
