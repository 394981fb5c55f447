package hotline.airspace.typed;

import hotline.text.BadInput;
import java.util.Locale;
import java.util.Set;

/** Normalises the typographic variants that keyboards and word processors produce. */
final class TextNormaliser {
  private static final String TYPOGRAPHIC_MARKS = "′’‘´`″”“−–—‐‑º˚٫٬،؛";
  private static final String PLAIN_REPLACEMENTS = "'''''\"\"\"-----°°.',;";

  /**
   * Invisible characters that are removed from pasted text. The bidirectional override characters
   * are deliberately not listed, because they can make digits appear in reverse order.
   */
  private static final Set<Integer> INVISIBLE_CODE_POINTS =
      Set.of(
          0x61c, 0x200b, 0x200e, 0x200f, 0x202a, 0x202b, 0x202c, 0x2066, 0x2067, 0x2068, 0x2069,
          0xfeff);

  private TextNormaliser() {}

  /**
   * Normalises the text of one input field like {@link #normalise}, but rejects text that is too
   * long.
   */
  static String normaliseValue(String text) {
    if (text.length() > Typed.LENGTH_MAX) {
      throw new BadInput("input.too-long", Typed.LENGTH_MAX);
    }
    return normalise(text);
  }

  /** Converts the text to upper case, ASCII digits and punctuation, and single spaces. */
  static String normalise(String text) {
    StringBuilder plain = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isWhitespace(c) || Character.isSpaceChar(c)) {
        if (!plain.isEmpty() && plain.charAt(plain.length() - 1) != ' ') {
          plain.append(' ');
        }
      } else if (Character.isDigit(c)) {
        plain.append(Character.digit(c, 10));
      } else if (c < 0x80 || !INVISIBLE_CODE_POINTS.contains((int) c)) {
        int mark = TYPOGRAPHIC_MARKS.indexOf(c);
        plain.append(mark < 0 ? c : PLAIN_REPLACEMENTS.charAt(mark));
      }
    }
    return plain.toString().toUpperCase(Locale.ROOT).strip();
  }
}
